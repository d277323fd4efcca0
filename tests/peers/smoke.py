"""Checks that every part of the comparison still makes payments. It reports and asserts no speed."""
import json
import signal
import unittest
from http.client import HTTPConnection
from pathlib import Path
from urllib.parse import urlsplit

from services import (BATCH_SIZE, PLAIN_CLIENTS, Service, apply_load, batched_sql_rate, create_peer_database,
                      plain_sql_rate, require_stored, run_bank, run_node, run_tekil, verify_tekil)
from testbed import Testbed, open_testbed

LOAD_ATTEMPTS = 30


def pay(service: Service, amount: int) -> tuple[int, object]:
    """Pays invoice 1 under a fixed key, and returns the status and the body."""
    body = {"invoiceId": 1, "amount": amount, "currency": "TRY", "accountId": service.first_account}
    headers = {"Authorization": f"Bearer {service.api_key}", "Content-Type": "application/json",
               "Idempotency-Key": "smoke-1"}
    connection = HTTPConnection(urlsplit(service.url).netloc, timeout=60)
    try:
        connection.request("POST", "/payments", json.dumps(body), headers)
        response = connection.getresponse()
        return response.status, json.loads(response.read() or "null")
    finally:
        connection.close()


class SmokeTest(unittest.TestCase):
    def check_service(self, testbed: Testbed, service: Service) -> None:
        first = pay(service, 10)
        self.assertEqual(first[0], 201, first)
        self.assertEqual(pay(service, 10), first)
        self.assertEqual(pay(service, 11)[0], 422)
        self.assertEqual(testbed.sql(service.database, service.completed_query), "1")

        # A busy machine may complete nothing within one second.
        for _ in range(LOAD_ATTEMPTS):
            load = apply_load(testbed, service, connections=2, seconds=1)
            if load.payments:
                break
        require_stored(testbed, service, load.payments)
        self.assertGreater(load.wal_bytes_per_payment, 0)

    def check_baseline(self, testbed: Testbed, schema: str, completed: str, payments: int) -> None:
        stored = testbed.sql("peer", f"SELECT count(*) FROM {schema}.payment WHERE status = {completed}")
        self.assertEqual(int(stored), payments)
        entries = testbed.sql("peer", f"SELECT count(*), sum(entry.amount)::bigint FROM {schema}.ledger_entry entry "
                                      f"JOIN {schema}.payment USING (operation_id)")
        self.assertEqual(entries, f"{2 * payments}|0")

    def test_every_peer_completes_payments(self) -> None:
        with open_testbed(Path("/var/tmp")) as testbed, run_bank(testbed) as bank:
            with run_tekil(testbed, bank, payers=20) as tekil:
                self.check_service(testbed, tekil)
            verify_tekil(testbed)
            create_peer_database(testbed)
            with run_node(testbed, bank) as node:
                self.check_service(testbed, node)
            plain_sql_rate(testbed, "--transactions=1")
            self.check_baseline(testbed, "public", "'Completed'", PLAIN_CLIENTS)
            batched_sql_rate(testbed, "--transactions=1")
            self.check_baseline(testbed, "batched", "2", BATCH_SIZE)


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # unwinds, which stops the servers
    unittest.main()
