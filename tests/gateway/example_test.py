"""Follows docs/own-bank.md with its own commands, and certifies the example gateway and defective variants of it."""
import json
import os
import re
import shlex
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor

from lab import BIN, ROOT, Lab, Request, send, until

GATEWAY = (ROOT / "docs/examples/gateway.py").read_text()
CLAIM = """if not sql("insert into operation values (?, '', '') on conflict do nothing returning id", operation):
        return look_up(operation)"""
STORE = """sql("insert into operation values (?, '', '') on conflict do nothing", operation)"""
# The gap between the check and the claim lasts until a second request is in it, or else for two seconds.
GAP = """
GATES: dict = {}


def gap(operation):
    try:
        GATES.setdefault(operation, threading.Barrier(2)).wait(2)
    except threading.BrokenBarrierError:
        pass


class NotReached"""
KURUS = "int(Decimal(amount) * 100)"


def race(path):
    return [("\nclass NotReached", GAP),
            (CLAIM, f"""if sql("select 1 from operation where id = ?", operation):
        return look_up(operation)
    if path == "{path}":
        gap(operation)
    {STORE}""")]


# The check that must fail, and the replacements that make the defect.
DEFECTS = {
    "drops-kurus": ("charge", [(KURUS, "int(Decimal(amount)) * 100")]),
    "float-charges": ("charge", [(KURUS, "int(float(amount) * 100)")]),
    "float-refunds": ("refund", [(KURUS, f'{KURUS} if path == "/sale" else int(float(amount) * 100)')]),
    "hides-float": ("amounts", [(KURUS, "int(float(amount) * 100)"), ('"amount": booked, ', "")]),
    "hides-float-refunds": ("amounts", [(KURUS, f'{KURUS} if path == "/sale" else int(float(amount) * 100)'),
                                        ('"amount": booked, ', "")]),
    "ignores-keys": ("repeated-key", [(CLAIM, STORE)]),
    "charge-race": ("simultaneous-key", race("/charges")),
    "refund-race": ("simultaneous-key", race("/refunds")),
    "declines-repeats": ("repeated-key", [("        return look_up(operation)\n", """\
        return 200, result_of(request, {"code": "94", "text": "Duplicate"}, "")\n""")]),
    "one-reference": ("references", [('reply["rrn"]', '"000000000000"')]),
    "ignores-send-before": ("send-before", [("datetime.now(timezone.utc) >=", "False and")]),
    "forgets-results": ("inquiry", [('look_up(self.path.rpartition("/")[2])', 'look_up("")')]),
    "accepts-any-secret": ("wrong-secret", [("return hmac.compare_digest", "return True or hmac.compare_digest")]),
}


class Example(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.lab = cls.enterClassContext(Lab())
        cls.lab.start_engine()

    @classmethod
    def serve(cls, script, **environment):
        """Returns the server's host and port."""
        process = subprocess.Popen([sys.executable, "-BS", script], env={**environment, "PORT": "0"}, cwd=ROOT,
                                   stdout=subprocess.PIPE, stderr=cls.lab.log, text=True)
        for cleanup in (process.stdout.close, process.wait, process.terminate):
            cls.addClassCleanup(cleanup)
        return process.stdout.readline().strip().rpartition("/")[2]

    def certify(self, name, source, bank):
        gateway = self.serve(self.lab.file(source), GATEWAY_SECRET="secret", BANK=bank, RETRY_SECONDS="0.1",
                             DATABASE=str(self.lab.folder / f"{name}.db"))
        self.lab.tekild(f"admin provider add --name {name} --url http://{gateway} --capability idempotent,inquiry",
                        "--timeout", "60s", "--secret-file", self.lab.file("secret"))
        done = self.lab.run(f"admin provider certify --name {name} --yes --token tok_visa --wait 1ms")
        checks = json.loads(done.stdout)["checks"]
        return done.returncode, {check["check"]: check["result"] for check in checks}, checks

    def test_the_example_passes_and_each_defect_fails_its_check(self):
        bank = self.serve("docs/examples/mock_pos.py", SETTLE_AT_ONCE="1")
        status, results, checks = self.certify("correct", GATEWAY, bank)
        self.assertEqual(status, 0, checks)
        for check, _ in DEFECTS.values():
            self.assertEqual(results[check], "held", checks)

        def certify_variant(name):
            source = GATEWAY
            for old, new in DEFECTS[name][1]:
                self.assertEqual(source.count(old), 1, old)
                source = source.replace(old, new)
            return self.certify(name, source, bank)

        with ThreadPoolExecutor(3) as pool:
            for name, (status, results, checks) in zip(DEFECTS, pool.map(certify_variant, DEFECTS)):
                with self.subTest(name):
                    self.assertEqual((status, results[DEFECTS[name][0]]), (1, "failed"), checks)

    def test_a_refund_that_waits_for_the_end_of_day_is_not_checked(self):
        bank = self.serve("docs/examples/mock_pos.py")
        status, results, checks = self.certify("slow", GATEWAY, bank)
        self.assertEqual((status, results["refund"], results["cleanup"]), (0, "not_checked", "not_checked"), checks)

        booked = []
        until(lambda: booked.extend(send(f"http://{bank}", Request("POST", "/end-of-day")).body.decode().splitlines())
              or sum((1 if ";Satış;" in row else -1) * int(row.split(";")[5].replace(",", ""))
                     for row in booked if row[0].isdigit()) == 0)
        self.assertTrue(any(";İade;" in row for row in booked))

    def test_the_tutorial_ends_with_a_reconciled_day(self):
        guide = (ROOT / "docs/own-bank.md").read_text().replace("/var/tmp/", f"{self.lab.folder}/")
        servers, *steps = re.findall(r"```sh\n(.*?)```", guide, re.S)
        addresses = {"127.0.0.1:8080": self.lab.url.removeprefix("http://")}
        for line in servers.splitlines()[:2]:
            *settings, _, script = shlex.split(line)
            environment = dict(setting.split("=") for setting in settings)
            environment["BANK"] = addresses.get(environment.get("BANK"), "")
            addresses[f"127.0.0.1:{environment['PORT']}"] = self.serve(script, **environment)
        script = re.sub(r"127\.0\.0\.1:\d+", lambda found: addresses[found[0]], "".join(steps))
        # A busy machine may need longer than a reader's, so these wait for their results.
        script = script.replace("Prefer: wait=3", "Prefer: wait=$wait").replace("\npay A-3", "\nwait=0 pay A-3")
        script = script.replace("--name pos --url", "--name pos --timeout 60s --url")
        unknown = 'until curl -s "$url/payments?status=Unknown" -H "Authorization: Bearer $key" | grep A-3; do :; done'
        script = script.replace("tok_timeout\n", f"tok_timeout\n{unknown}\n")
        done = subprocess.run(["bash", "-e", "-o", "pipefail", "-c", script], capture_output=True, text=True,
                              timeout=600, env={"PATH": f"{BIN}:{os.environ['PATH']}", "wait": "60",
                                                "url": self.lab.url, "no_proxy": "127.0.0.1"})
        self.assertEqual(done.returncode, 0, done)

        self.assertEqual(self.lab.cases("pos"), [], done)
        self.assertEqual(self.lab.sql("select invoice_id, status, refunded_minor, provider_reference is null"
                                      " from tekil.payment order by 1").split(),
                         ["A-1|Completed|3000|f", "A-2|Completed|1999|f", "A-3|Completed|0|t"], done)
        self.assertEqual(self.lab.sql("select l.kind, l.amount_minor from tekil.settlement_match"
                                      " join tekil.settlement_line l using (line_id) order by line_id").split(),
                         ["sale|10000", "sale|1999", "void|-1999", "sale|25000", "refund|-3000"], done)
        self.assertIn("bank_no_response", self.lab.sql("select why from tekil.provider_attempt"))
        self.assertNotEqual(self.lab.sql("select count(*) from tekil.settlement_consequence"
                                         " where outcome = 'other_traffic'"), "0")


if __name__ == "__main__":
    unittest.main()
