"""Brings the example up in one folder: the servers, Tekil's database with a demo merchant, and the engines."""
import base64
import json
import os
import secrets
import shutil
import socket
import subprocess
import uuid
from collections.abc import Iterable
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from string import Template
from typing import Any

from processes import Failure, Service, stop, stop_orphaned_postgres, wait_until
from settings import ENGINES, HERE, HOST, NODES, choose_values, of_member

# PostgreSQL refuses to run as root.
DATABASE_USER = "postgres" if os.geteuid() == 0 else None
OPERATORS = {"operations1": "operations", "finance1": "finance"}


def responds(address: str, path: str) -> bool:
    connection = HTTPConnection(address, timeout=5)
    try:
        connection.request("GET", path)
        return connection.getresponse().status == 200
    except (OSError, HTTPException):
        return False
    finally:
        connection.close()


def listens(port: str) -> bool:
    with socket.socket() as probe:
        return probe.connect_ex((HOST, int(port))) == 0


class Cluster:
    def __init__(self, folder: Path, programs: dict[str, str]) -> None:
        self.folder, self.programs = folder, programs
        self.values = choose_values(programs)
        # In starting order. They stop in reverse, one tier at a time.
        self.tiers: list[list[Service]] = []

    def services(self) -> list[Service]:
        return [service for tier in self.tiers for service in tier]

    def dsn(self, login: str, database: str = "tekil", nodes: Iterable[int] = NODES) -> str:
        hosts = ",".join(self.values[f"postgres{n}"] for n in nodes)
        return f"postgresql://{login}@{hosts}/{database}?passfile={self.folder}/pgpass"

    def nodes(self, role: str) -> list[int]:
        return [n for n in NODES if responds(self.values[f"patroni{n}"], f"/{role}")]

    def make_folder(self, name: str, *files: str, number: int = 1, user: str | None = None) -> Path:
        folder = self.folder / name
        folder.mkdir()
        values = of_member(self.values, number) | {"folder": str(folder)}
        for file in files:
            (folder / file).write_text(Template((HERE / file).read_text()).substitute(values))
        if user:
            for path in (folder, *folder.iterdir()):
                shutil.chown(path, user, user)
        return folder

    def start_tier(self, *services: Service) -> None:
        self.tiers.append(list(services))
        for service in services:
            service.start()

    def tekild(self, *arguments: str) -> str:
        done = subprocess.run([self.programs["tekild"], "--json", *arguments], capture_output=True, text=True,
                              env={"PATH": os.environ["PATH"]})
        if done.returncode != 0:
            raise Failure(f"tekild {' '.join(arguments[:3])} failed: {done.stdout}{done.stderr}")
        return done.stdout

    def start_rabbitmq(self) -> None:
        port = self.values["epmd_port"]
        self.start_tier(Service(self.make_folder("epmd"), [self.programs["epmd"], "-address", HOST, "-port", port]))
        folder = self.make_folder("rabbitmq", "rabbitmq.conf", "rabbitmq-definitions.json")
        (folder / "plugins").write_text("[rabbitmq_management].\n")
        options = {"NODENAME": "tekil@localhost", "DIST_PORT": self.values["erlang_port"], "LOGS": "-",
                   "CONF_ENV_FILE": "/dev/null", "ADVANCED_CONFIG_FILE": f"{folder}/advanced.config",
                   "CONFIG_FILE": f"{folder}/rabbitmq.conf", "ENABLED_PLUGINS_FILE": f"{folder}/plugins",
                   "LOG_BASE": f"{folder}/log", "MNESIA_BASE": f"{folder}/data", "PID_FILE": f"{folder}/erlang.pid",
                   "SERVER_ADDITIONAL_ERL_ARGS": "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}"}
        environment = {f"RABBITMQ_{name}": value for name, value in options.items()} | {"ERL_EPMD_PORT": port}
        environment["RUNNING_UNDER_SYSTEMD"] = "true"  # The script then becomes the server, instead of its parent.
        self.start_tier(Service(folder, [self.programs["rabbitmq-server"]], environment=environment))

    def start_postgres(self) -> None:
        self.start_tier(*(Service(self.make_folder(f"etcd{n}", "etcd.yml", number=n),
                                  [self.programs["etcd"], "--config-file", "etcd.yml"]) for n in NODES))
        wait_until(lambda: all(responds(self.values[f"etcd{n}"], "/health") for n in NODES), "etcd", self.services())
        self.start_tier(*(Service(self.make_folder(f"node{n}", "patroni.yml", number=n, user=DATABASE_USER),
                                  [self.programs["patroni"], "patroni.yml"], DATABASE_USER) for n in NODES))
        wait_until(lambda: [len(self.nodes(role)) for role in ("primary", "replica", "synchronous")] == [1, 2, 1],
                   "a primary and two standbys", self.services())

    def start_bank(self) -> None:
        folder = self.make_folder("bank")
        # This bank ignores idempotency keys, so a second send would show as a second charge.
        (folder / "script.json").write_text('{"idempotent": false, "inquiry": true}\n')
        self.start_tier(Service(folder, [self.programs["tekil-bank"], "--listen", self.values["bank"],
                                         "--script", "script.json", "--books", "books"]))

    def create_database(self) -> None:
        logins = {"postgres": "postgres", "tekil_owner": "owner", "tekil_engine": "engine"}
        (self.folder / "pgpass").write_text(
            "".join(f"*:*:*:{login}:{self.values[f'{name}_password']}\n" for login, name in logins.items()))
        options = []
        for name in ("owner", "engine"):
            (self.folder / f"{name}.password").write_text(self.values[f"{name}_password"] + "\n")
            options += [f"--{name}-password-file", f"{self.folder}/{name}.password"]
        self.tekild("server", "init", "--dsn", self.dsn("postgres", "postgres", self.nodes("primary")), *options)

    def add_demo_merchant(self) -> str:
        """Returns the merchant's API key. The operators' passwords go into the password file."""
        owner = self.dsn("tekil_owner", nodes=self.nodes("primary"))

        def admin(*arguments: str) -> Any:
            return json.loads(self.tekild("admin", *arguments, "--dsn", owner))

        account = str(admin("account", "open", "--currency", "TRY", "--owner", "Demo payer")["accountId"])
        admin("account", "credit", "--account", account, "--amount", "1000000.00", "--id", str(uuid.uuid4()))
        admin("provider", "add", "--name", "bank", "--url", f"http://{self.values['bank']}", "--capability", "inquiry",
              "--inquiry-grace", "2s", "--not-found-final")
        for login, role in OPERATORS.items():
            password = admin("operator", "add", "--login", login, "--role", role)["password"]
            with open(self.folder / "pgpass", "a") as file:
                file.write(f"*:*:*:{login}:{password}\n")
        merchant = admin("merchant", "add", "--name", "shop", "--default-account", account, "--provider", "bank")
        return str(merchant["apiKey"])

    def has_replayed_setup(self, node: int) -> bool:
        """libpq gives up at a standby that lacks the database or the login, instead of trying the next host."""
        psql = [f"{self.values['postgres_programs']}/psql", "-XAtw", "-d", self.dsn("tekil_owner", nodes=[node]),
                "-c", "select name from tekil.merchant"]
        return subprocess.run(psql, capture_output=True, env={"LANG": "C.UTF-8"}).stdout.strip() == b"shop"

    def start_engines(self) -> None:
        self.tekild("audit", "key", "--make", f"{self.folder}/audit.key")
        secrets_key = base64.b64encode(secrets.token_bytes(32)) + b"\n"
        engines = []
        for n in ENGINES:
            folder = self.make_folder(f"engine{n}", "tekild.toml", number=n)
            shutil.copy(self.folder / "audit.key", folder)
            (folder / "secrets.key").write_bytes(secrets_key)
            (folder / "pgpass").write_text(f"*:*:tekil:tekil_engine:{self.values['engine_password']}\n")
            engines.append(Service(folder, [self.programs["tekild"], "run", "--config", "tekild.toml"]))
        self.start_tier(*engines)
        wait_until(lambda: all(responds(self.values[f"engine_admin{n}"], "/readyz") for n in ENGINES), "the engines",
                   self.services())

    def start(self) -> str:
        """Returns the demo merchant's API key once payments can be sent."""
        self.start_rabbitmq()
        self.start_bank()
        self.start_postgres()
        self.create_database()
        api_key = self.add_demo_merchant()
        wait_until(lambda: all(map(self.has_replayed_setup, NODES)), "the standbys to catch up", self.services())
        wait_until(lambda: listens(self.values["rabbitmq_port"]), "RabbitMQ", self.services())
        self.start_engines()
        self.start_tier(Service(self.make_folder("haproxy", "haproxy.cfg"),
                                [self.programs["haproxy"], "-f", "haproxy.cfg"]))
        wait_until(lambda: responds(self.values["api"], "/openapi.json"), "HAProxy", self.services())
        return api_key

    def stop(self) -> None:
        for tier in reversed(self.tiers):
            stop(tier)
        for n in NODES:
            stop_orphaned_postgres(self.folder / f"node{n}" / "data")
