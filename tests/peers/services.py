"""The compared services and SQL baselines, and the load that each gets."""
import json
import re
import time
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass

from testbed import HERE, PROGRAMS, ROOT, Failure, Testbed

PAYERS = 9900
PLAIN_CLIENTS = 8
BATCH_SIZE = 200  # as in tests/peers/sql/batched_payments.sql
DRAIN_LIMIT_SECONDS = 30


@dataclass(frozen=True)
class Service:
    name: str
    url: str
    api_key: str
    first_account: int
    payers: int
    database: str
    completed_query: str
    backlog_query: str | None = None


@dataclass(frozen=True)
class Load:
    """The result of one wrk run. `seconds` includes the time to drain the outbox."""
    payments: int
    refused: int
    seconds: float
    p50_ms: float
    p99_ms: float
    wal_bytes_per_payment: int

    @property
    def rate(self) -> float:
        return self.payments / self.seconds


def run_bank(testbed: Testbed) -> AbstractContextManager[str]:
    return testbed.serve(PROGRAMS / "tekil-bank", "--listen", "127.0.0.1:0")


@contextmanager
def run_tekil(testbed: Testbed, bank: str, payers: int = PAYERS) -> Iterator[Service]:
    """An engine with every role, on a new database."""
    def as_owner(*words: str) -> dict[str, object]:
        output = testbed.run(PROGRAMS / "tekild", *words, "--dsn", "dbname=tekil user=tekil_owner", "--json")
        result: dict[str, object] = json.loads(output.splitlines()[-1])
        return result

    testbed.sql("postgres", (ROOT / "sql/bootstrap/roles.sql").read_text())
    testbed.sql("postgres", "CREATE DATABASE tekil OWNER tekil_owner")
    as_owner("migrate")
    account = as_owner("admin", "account", "open", "--currency", "TRY")["accountId"]
    as_owner("admin", "provider", "add", "--name", "bank", "--url", bank, "--capability", "idempotent,inquiry")
    merchant = as_owner("admin", "merchant", "add", "--name", "shop", "--default-account", str(account),
                        "--provider", "bank")
    first_account = int(testbed.sql_file("tekil", "tekil_payers.sql", payers=payers))
    with testbed.serve(PROGRAMS / "tekild", "run", "--dsn", "dbname=tekil user=tekil_engine",
                       "--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0") as url:
        yield Service("Tekil", url, str(merchant["apiKey"]), first_account, payers, "tekil",
                      completed_query="SELECT count(*) FROM tekil.payment WHERE status = 'Completed'",
                      backlog_query="SELECT 1 FROM tekil.outbox_message WHERE state = 'pending' LIMIT 1")


def verify_tekil(testbed: Testbed) -> None:
    testbed.run(PROGRAMS / "tekild", "verify", "--dsn", "dbname=tekil")


def create_peer_database(testbed: Testbed) -> None:
    # Without Tekil's database, its autovacuum cannot slow the peers down.
    testbed.sql("postgres", "DROP DATABASE tekil; CREATE DATABASE peer")
    testbed.sql_file("peer", "plain_schema.sql")
    testbed.sql_file("peer", "batched_schema.sql")


@contextmanager
def run_node(testbed: Testbed, bank: str) -> Iterator[Service]:
    # tests/oracles/install puts the service next to its packages.
    with testbed.serve("node", ROOT / "build/peers/service.js", env={"BANK": bank, "PGDATABASE": "peer"}) as url:
        yield Service("Node", url, api_key="", first_account=100, payers=PAYERS, database="peer",
                      completed_query="SELECT count(*) FROM payment WHERE status = 'Completed'")


def drain(testbed: Testbed, service: Service) -> float:
    """Seconds until the outbox is empty. Work that is left behind counts against the rate."""
    if not service.backlog_query:
        return 0
    start = time.monotonic()
    while testbed.sql(service.database, service.backlog_query):
        if time.monotonic() - start > DRAIN_LIMIT_SECONDS:
            raise Failure(f"{service.name}'s outbox is not empty after {DRAIN_LIMIT_SECONDS} s")
        time.sleep(0.1)
    return time.monotonic() - start


def apply_load(testbed: Testbed, service: Service, connections: int, seconds: int) -> Load:
    last_invoice = int(time.time()) % 100_000 * 10**7  # a new range every second
    wal_start = testbed.sql("postgres", "CHECKPOINT; SELECT pg_current_wal_lsn()")
    output = testbed.run("wrk", "-t1", f"-c{connections}", f"-d{seconds}s", "--timeout", "9s",
                         "-s", HERE / "payments.lua", service.url,
                         "--", service.api_key, str(last_invoice), str(service.first_account), str(service.payers))
    elapsed = seconds + drain(testbed, service)
    wal_bytes = int(testbed.sql("postgres", f"SELECT pg_current_wal_lsn() - '{wal_start}'"))
    summary = json.loads(output.splitlines()[-1])
    payments = summary["responses"] - summary["refused"]
    return Load(payments, summary["refused"], elapsed, p50_ms=summary["p50"] / 1000, p99_ms=summary["p99"] / 1000,
                wal_bytes_per_payment=wal_bytes // max(payments, 1))


def require_stored(testbed: Testbed, service: Service, confirmed: int) -> None:
    """The database may have more, because wrk does not wait for its last requests."""
    stored = int(testbed.sql(service.database, service.completed_query))
    if not 0 < confirmed <= stored:
        raise Failure(f"{service.name} confirmed {confirmed} payments and stored {stored} as Completed")


def pgbench(testbed: Testbed, script: str, *options: str, env: dict[str, str] | None = None) -> float:
    output = testbed.run(testbed.postgres / "pgbench", "-n", "-M", "prepared", "-f", HERE / "sql" / script, *options,
                         "peer", env=env)
    rate = re.search(r"tps = ([\d.]+)", output)
    if not rate:
        raise Failure(f"pgbench printed no rate:\n{output}")
    return float(rate[1])


def plain_sql_rate(testbed: Testbed, length: str) -> float:
    """Payments a second. `length` is pgbench's --time or --transactions option."""
    testbed.sql("peer", "TRUNCATE payment")  # a random invoice number could repeat one of the Node service's
    return pgbench(testbed, "plain_payment.sql", f"--client={PLAIN_CLIENTS}", length)


def batched_sql_rate(testbed: Testbed, length: str) -> float:
    return BATCH_SIZE * pgbench(testbed, "batched_payments.sql", "--client=1", length,
                                env={"PGOPTIONS": "-c search_path=batched"})
