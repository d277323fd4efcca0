"""The same scenarios for both packaged clients. tests/client/run installs them and starts this."""
import asyncio
import base64
import contextlib
import hmac
import importlib.metadata
import inspect
import json
import os
import subprocess
import sys
import threading
import time
import unittest
import uuid
from collections import Counter
from decimal import Decimal
from unittest import mock

import tekil
from harness import PATIENCE_SECONDS, Process, Request, Response, Server, Site, send, until

site = Site()
CHECKOUT = {"returnUrl": "https://shop.example/back"}
BANK_EFFECTS = Counter(booked=2, checkouts=1, authorizations=1, captures=1, cancellations=1, refunds=2, withdrawals=1)
BANK_CALLS = 8  # the capture also counts as booked


def setUpModule():
    unittest.enterModuleContext(site).start()


def tearDownModule():
    site.tekild("verify")


def new():
    return str(uuid.uuid4())


def money(amount, **more):
    return {"amount": amount, "currency": "TRY", **more}


def card(amount="100.00", token="tok_visa", **more):
    return money(amount, invoiceId=new(), paymentMethod={"token": token}, **more)


def withdrawal(amount):
    return money(amount, reference=new(), destination={"token": "ba_1"})


def json_response(status, body, headers={}):
    return Response(status, json.dumps(body).encode(), headers)


def problem(status, name, headers={}):
    return json_response(status, {"type": f"/problems/{name}", "status": status, "retry": "same-key"}, headers)


OUTAGE = problem(503, "provider-unavailable", {"Retry-After": "3600"})


def drop(request):
    site.forward(request)


class Scenarios:
    """Each test has a merchant of its own."""

    @classmethod
    def setUpClass(cls):
        cls.driver = cls.enterClassContext(Process(*cls.program("driver")))

    def setUp(self):
        self.merchant = f"shop-{new()[:8]}"
        self.api_key = self.admin("add --provider bank")["apiKey"]
        self.admin("refunds --on")
        self.admin("withdrawals --on")
        self.proxy = self.enterContext(Server(site.forward))
        self.addCleanup(site.release)

    def admin(self, words):
        return site.tekild(f"admin merchant {words} --name {self.merchant}")

    def begin(self, driver, name, *arguments, wait=PATIENCE_SECONDS, timeout=PATIENCE_SECONDS, api_key=None):
        call = [self.proxy.url, api_key or self.api_key, {"waitSeconds": wait, "timeoutSeconds": timeout}]
        print(json.dumps([*call, name, arguments]), file=driver.stdin, flush=True)
        return driver

    def call(self, *call, **options):
        return self.begin(self.driver, *call, **options).read()

    def spawn(self, *call):
        return self.begin(self.enterContext(Process(*self.program("driver"))), *call)

    def expect(self, outcome, *call, **options):
        """Returns the result's object."""
        result = self.call(*call, **options)
        self.assertEqual(result.get("outcome"), outcome, (call, result))
        return result.get({"conflict": "existing", "rejected": "problem", "pending": "latest"}.get(outcome, "data"))

    def paid(self, amount="100.00", **more):
        return self.expect("succeeded", "pay", new(), card(amount, **more))["operationId"]

    def held(self):
        return self.expect("authorized", "pay", new(), card(capture="manual"))["operationId"]

    def transfer_request(self, amount):
        """From the collection account, which must have been paid into, to a new wallet."""
        wallet = self.expect("succeeded", "openWallet", new(), {"currency": "TRY"})["accountId"]
        collection = self.call("list", "/balances")[0]["accountId"]
        return money(amount, reference=new(), fromAccountId=collection, toAccountId=wallet)

    def expire_keys(self):
        """Makes tombstones of the live keys, and deletes the earlier tombstones."""
        site.sql("update tekil.idempotency_record set expires_at = now() - interval '1 ms' where merchant_id ="
                 f" (select merchant_id from tekil.merchant where name = '{self.merchant}');"
                 "select tekil.expire_keys(1000)")

    def play(self, *steps, then=site.forward):
        """The proxy gives its next requests to these functions or responses, one each."""
        remaining = iter(steps)
        self.proxy.respond = lambda request: step(request) if callable(step := next(remaining, then)) else step
        self.proxy.requests.clear()

    def effects(self):
        """What the bank has done, the merchant's ledger entries by amount, and its number of accounts."""
        counts, accounts = site.bank("/ledger/counts"), self.call("list", "/accounts")
        entries = [entry for account in accounts
                   for entry in self.call("list", f"/accounts/{account['accountId']}/entries")]
        return (Counter({name: counts[name] for name in BANK_EFFECTS}, accounts=len(accounts))
                + Counter(Decimal(entry["amount"]) for entry in entries))

    @contextlib.contextmanager
    def every_kind(self):
        """Yields a call of each kind and its outcome, and checks afterwards that each has taken effect once."""
        calls = [("pay", new(), money("1.00", invoiceId=new(), checkout=CHECKOUT)),
                 ("pay", new(), card("2.00", capture="manual")),
                 ("pay", new(), card("3.00")),
                 ("capture", new(), self.held(), {"amount": "4.00"}),
                 ("cancel", new(), self.held()),
                 ("refund", new(), self.paid(), {"amount": "5.00"}),
                 ("refundAll", new(), self.paid("6.00")),
                 ("withdraw", new(), withdrawal("7.00")),
                 ("transfer", new(), self.transfer_request("8.00")),
                 ("openWallet", new(), {"currency": "TRY"})]
        before = self.effects()
        yield calls, ["awaitingCustomer", "authorized"] + 8 * ["succeeded"]
        self.play()
        self.assertEqual(self.effects() - before, BANK_EFFECTS + Counter([3, 4, -5, -6, -7, -8, 8, "accounts"]))

    def stall(self, calls):
        """Returns a process for each call, once all have taken effect and none has had a response."""
        answered = set()
        site.script({"do": "capture", "hold": "after"})
        self.play(then=lambda request: site.forward(request) and answered.add(request.path))
        drivers = [self.spawn(*call) for call in calls]
        until(lambda: site.bank("/ledger/counts")["held"] >= BANK_CALLS)
        until(lambda: {"/accounts", "/transfers"} <= answered)
        return drivers

    def test_every_kind_takes_effect_once_although_responses_are_lost(self):
        def cut(request):
            response = site.forward(request)
            return response._replace(body=response.body[:40])

        with self.every_kind() as (calls, outcomes):
            for call, outcome in zip(calls, outcomes):
                self.play(drop, cut)
                self.expect(outcome, *call)
                sends = [(r.headers["Idempotency-Key"], r.body) for r in self.proxy.requests if r.method == "POST"]
                self.assertEqual(sends[:3], 3 * [(f'"{call[1]}"', sends[0][1])])

    def test_every_kind_takes_effect_once_although_the_engine_is_killed(self):
        with self.every_kind() as (calls, outcomes):
            drivers = self.stall(calls)
            site.kill_engine()
            site.release()
            self.play()
            site.start_engine()
            self.assertEqual([driver.read()["outcome"] for driver in drivers], outcomes)

    def test_every_kind_takes_effect_once_although_the_client_is_killed(self):
        with self.every_kind() as (calls, outcomes):
            for driver in self.stall(calls):
                driver.kill()
                driver.wait()
            self.play()
            drivers = [self.spawn(*call) for call in calls]
            until(lambda: len({r.path for r in self.proxy.requests if r.path.startswith("/operations")}) >= BANK_CALLS)
            site.release()
            self.assertEqual([driver.read()["outcome"] for driver in drivers], outcomes)

    def test_every_kind_keeps_its_result_after_its_key_expires(self):
        with self.every_kind() as (calls, outcomes):
            self.assertEqual([self.call(*call)["outcome"] for call in calls], outcomes)
            for stage in "tombstone", "deleted":
                self.expire_keys()
                self.assertEqual([self.call(*call)["outcome"] for call in calls], outcomes, stage)
                self.expect("conflict", *calls[5][:3], {"amount": "5.01"})
                self.expect("conflict", *calls[5][:2], calls[3][2], {"amount": "5.00"})

    def test_the_expired_key_of_a_part_is_no_success_for_the_whole(self):
        refund, capture = (new(), self.paid()), (new(), self.held())
        self.expect("succeeded", "refund", *refund, {"amount": "5.00"})
        self.expect("succeeded", "capture", *capture, {"amount": "80.00"})
        self.expect("succeeded", "refund", new(), capture[1], {"amount": "5.00"})
        wholes = ("refundAll", new(), capture[1]), ("capture", new(), self.held())
        for stage in "live", "tombstone", "deleted":
            calls = ("refundAll", *refund), ("capture", *capture), *wholes
            self.assertEqual([self.call(*call)["outcome"] for call in calls],
                             ["conflict", "conflict", "succeeded", "succeeded"], stage)
            self.expire_keys()

    def test_https_needs_a_trusted_certificate(self):
        self.proxy = self.enterContext(Server(site.forward, site.certificate))
        call = "pay", new(), card()
        self.expect("pending", *call, wait=0)
        self.assertEqual(self.proxy.requests, [])
        trust = {**os.environ, "SSL_CERT_FILE": site.certificate, "NODE_EXTRA_CA_CERTS": site.certificate}
        self.driver = self.enterContext(Process(*self.program("driver"), env=trust))
        self.expect("succeeded", *call)

    def test_network_trouble_and_the_responses_of_a_proxy_are_pending(self):
        call, ended = ("pay", new(), card()), threading.Event()
        self.addCleanup(ended.set)
        for response in (None, Response(502, b"<h1>Bad gateway</h1>"), Response(403, b"\xff"), Response(201, b"null"),
                         json_response(402, {"status": "Failed"}), json_response(200, {"status": "Completed"}),
                         json_response(400, {"type": "about:blank", "status": 400}), problem(500, "internal")):
            self.play(response)
            self.expect("pending", *call, wait=0)
        self.play(lambda _: ended.wait() and None)
        self.expect("pending", *call, wait=0, timeout=0.1)

    def test_a_redirect_is_not_followed(self):
        elsewhere = self.enterContext(Server(site.forward))
        for status in 302, 307:
            self.play(then=Response(status, headers={"Location": f"{elsewhere.url}/payments"}))
            self.expect("pending", "pay", new(), card(), wait=0)
            self.assertEqual(self.call("get", "/payments", wait=0)["thrown"], "TekilError")
        self.assertEqual(elsewhere.requests, [])

    def test_no_retry_comes_before_retry_after(self):
        self.play(problem(429, "rate-limited", {"Retry-After": "3600"}))
        self.expect("pending", "pay", new(), card())
        self.assertEqual(len(self.proxy.requests), 1)

    def test_an_unknown_payment_is_pending_until_the_bank_decides(self):
        site.script({"do": "late_capture", "hold": "capture"})
        call = "pay", new(), card()
        until(lambda: (self.expect("pending", *call, wait=0) or self.call("find", call[1]))["status"] == "Unknown")
        site.release()
        self.expect("succeeded", *call)

    def test_a_request_is_rejected_only_if_its_key_is_shown_to_be_unused(self):
        call = "refund", new(), self.paid(), {"amount": "100.01"}
        for lookup in problem(404, "not-found"), json_response(200, {"ok": True}), None:
            self.play(problem(409, "refund-exceeds"), lookup)
            self.expect("pending", *call, wait=0)
        self.expect("pending", *call, api_key="tk_wrong")
        self.assertEqual(self.expect("rejected", *call)["type"], "/problems/refund-exceeds")
        self.assertRegex(self.expect("rejected", *call)["requestId"], "^req_")
        self.assertIsNone(self.call("find", call[1]))
        self.expect("succeeded", *call[:3], {"amount": "40.00"})
        self.assertEqual(self.expect("succeeded", "refundAll", new(), call[2])["amount"], "60.00")
        self.expect("rejected", "refundAll", new(), call[2])

    def test_every_call_to_a_disabled_provider_is_rejected_and_keeps_its_key(self):
        with self.every_kind() as (calls, outcomes):
            site.tekild("admin provider disable --name bank")
            try:
                for call in *calls[:3], calls[7]:
                    self.assertEqual(self.expect("rejected", *call, wait=30)["type"], "/problems/provider-unavailable")
            finally:
                site.tekild("admin provider enable --name bank")
            for call, outcome in zip(calls, outcomes):
                self.play(OUTAGE)
                self.expect("rejected", *call)
                self.expect(outcome, *call)

    def test_only_a_provider_outage_among_the_server_errors_is_rejected(self):
        for name in "overloaded", "database-unavailable", "draining", "outgoing-paused", "of-a-later-release":
            self.play(problem(503, name))
            self.expect("pending", "pay", new(), card(), wait=0)

    def test_an_outage_is_retried_before_it_is_rejected(self):
        self.play(problem(503, "provider-unavailable"))
        self.paid()
        self.play(problem(503, "provider-unavailable"), problem(429, "rate-limited"), OUTAGE)
        self.expect("rejected", "pay", new(), card())
        self.play(problem(503, "provider-unavailable"))
        self.expect("rejected", "pay", new(), card("0"))

    def test_an_outage_is_pending_if_any_send_may_have_used_the_key(self):
        unused = json_response(200, {"operations": []})
        accepted = json_response(202, {"operationId": new(), "status": "Processing"})
        for earlier in ([None], [Response(503)], [problem(500, "internal")], [problem(503, "overloaded")],
                        [problem(503, "database-unavailable")], [problem(503, "outgoing-paused")], [accepted, unused],
                        *([problem(409, name), unused] for name in ("key-in-flight", "key-expired")),
                        [problem(422, "payload-mismatch"), unused]):
            call = "pay", new(), card()
            self.play(*earlier, OUTAGE)
            self.expect("pending", *call)
            self.play(OUTAGE)
            self.expect("pending", *call)  # the client remembers its earlier call
            self.play()
            self.expect("succeeded", *call)

    def test_an_outage_is_pending_unless_the_lookup_shows_an_unused_key(self):
        for lookup in None, problem(404, "not-found"), problem(503, "database-unavailable"), json_response(200, {}):
            self.play(OUTAGE, lookup)
            self.expect("pending", "pay", new(), card())
        self.play(lambda request: site.forward(request) and OUTAGE)  # a proxy that tried two engines
        self.expect("pending", "pay", new(), card())

    def test_a_refusal_is_not_final_while_an_earlier_send_can_arrive(self):
        def deliver_first(request):
            site.forward(self.proxy.requests[0])
            return site.forward(request)

        payment = self.paid()
        for lookups_before_arrival in [], [site.forward]:
            self.play(None, problem(403, "forbidden"), *lookups_before_arrival, deliver_first)
            self.expect("succeeded", "refund", new(), payment, {"amount": "40.00"})
        self.assertEqual(self.call("get", f"/payments/{payment}")["refundedAmount"], "80.00")

    def test_a_used_key_with_another_request_is_a_conflict(self):
        key, payment = new(), self.paid()
        refund = self.expect("succeeded", "refund", key, payment, {"amount": "40.00"})
        for call in (("refund", key, payment, {"amount": "40.00", "reason": "added"}), ("refundAll", key, payment),
                     ("refund", key, payment, {"amount": "forty"}), ("pay", key, card())):
            self.assertEqual(self.expect("conflict", *call)["refundId"], refund["refundId"])
        read_only = self.admin("rotate-key --read-only")["apiKey"]
        self.expect("pending", "refund", key, payment, {"amount": "40.00"}, api_key=read_only)

    def test_a_duplicate_is_a_conflict_even_with_the_same_amount(self):
        self.paid()
        order = card()
        payment = self.expect("succeeded", "pay", new(), order)["operationId"]
        self.expect("succeeded", "refundAll", new(), payment)
        self.assertEqual(self.expect("conflict", "pay", new(), order)["refundedAmount"], "100.00")
        for name, request in ("pay", card()), ("transfer", self.transfer_request("10")), ("withdraw", withdrawal("10")):
            first = self.expect("succeeded", name, new(), request)
            for change in {}, {"amount": "11"}:
                self.assertEqual(self.expect("conflict", name, new(), request | change)["amount"], first["amount"])

    def test_an_erased_key_does_not_confirm_another_request(self):
        opening = "openWallet", new(), {"currency": "TRY", "customerId": "C-1"}
        wallet = self.expect("succeeded", *opening)["accountId"]
        top_up = "pay", new(), card("9000000000000.10", creditAccountId=wallet)
        payout = "withdraw", new(), withdrawal("1.00") | {"accountId": wallet}
        for call in top_up, payout:
            self.expect("succeeded", *call)
        other = self.expect("succeeded", "openWallet", new(), {"currency": "TRY"})["accountId"]
        site.tekild(f"admin customer erase --merchant {self.merchant} --customer C-1")
        self.expect("succeeded", *top_up[:2], top_up[2] | {"amount": "900000000000010e-2"})
        for call, change in ((top_up, {"creditAccountId": other}), (top_up, {"creditAccountId": None}),
                             (payout, {"destination": {"token": "ba_2"}}), (opening, {"customerId": "C-2"})):
            self.expect("conflict", *call[:2], call[2] | change)

    def test_a_refused_capture_or_cancellation_fails_and_leaves_the_hold(self):
        for name in "capture", "cancel":
            call = name, new(), self.held()
            site.script({"do": "decline", "hold": "after"})
            self.expect("pending", *call, wait=0)
            self.play(site.forward, lambda request: site.release() or site.forward(request))
            until(lambda: site.bank("/ledger/counts")["held"])
            payment = self.expect("failed", *call)
            self.assertEqual((payment["status"], payment["declineCode"]), ("Authorized", "do_not_honor"))
            self.expect("succeeded", name, new(), call[2])
            self.expect("conflict", *call)

    def test_a_replay_gives_the_current_state(self):
        hold = "pay", new(), card(capture="manual")
        self.expect("succeeded", "cancel", new(), self.expect("authorized", *hold)["operationId"])
        self.assertEqual(self.expect("failed", *hold)["status"], "Canceled")

        checkout = "pay", new(), money("9.00", invoiceId=new(), checkout=CHECKOUT)
        page = self.call(*checkout)["redirectUrl"].removeprefix(site.bank_url)
        send(site.bank_url, Request("POST", page, "action=approve"))
        until(lambda: self.call(*checkout)["outcome"] == "succeeded")

        key, request = new(), withdrawal("5.00")
        path = f"/withdrawals/{self.expect('succeeded', 'withdraw', key, request)['withdrawalId']}"
        site.bank(f"{path}/return", {})
        until(lambda: self.call("get", path)["status"] == "Returned")
        self.expect("failed", "withdraw", key, request)
        self.expect("conflict", "withdraw", new(), request)

    def test_a_correction_a_reversal_and_a_future_status_override_a_replay(self):
        # The proxy adds the members to the object that the client reads.
        def corrected(outcome):
            return {"correction": {"outcome": outcome, "amount": "100.00"}}

        for first, call, members, second in (
                ("failed", ("pay", new(), card(token="tok_declined")), corrected("Completed"), "succeeded"),
                ("succeeded", ("pay", new(), card()), corrected("Failed"), "failed"),
                ("succeeded", ("cancel", new(), self.held()), corrected("Completed"), "failed"),
                ("succeeded", ("refundAll", new(), self.paid()), {"reversedAt": "2026-03-05T14:07:09Z"}, "failed"),
                ("succeeded", ("pay", new(), card()), {"status": "Frozen"}, "pending"),
                ("succeeded", ("capture", new(), self.held()), {"status": "Frozen"}, "pending")):
            data = self.expect(first, *call)
            self.play(site.forward, json_response(200, data | members))
            self.expect(second, *call, wait=0 if second == "pending" else PATIENCE_SECONDS)

    def test_a_write_ends_on_an_engine_without_the_lookup(self):
        def old_engine(request):
            if request.path.startswith("/operations"):
                return site.release() or problem(404, "not-found")
            return site.forward(request._replace(headers=request.headers | {"Prefer": "respond-async"}))

        site.script({"do": "capture", "hold": "after"})
        self.play(then=old_engine)
        self.expect("succeeded", "pay", new(), card())

    def test_any_valid_key_arrives_unchanged(self):
        keys = "a", '"a"', " a ", "a+b", "a b", "\\,;&=%41#?/", 255 * '"'
        wallets = [self.expect("succeeded", "openWallet", key, {"currency": "TRY"})["accountId"] for key in keys]
        self.assertEqual(len(set(wallets)), len(keys))
        self.assertEqual([self.call("find", key)["data"]["accountId"] for key in keys], wallets)

    def test_an_invalid_argument_throws_before_any_request(self):
        for call in (*(("pay", key, card()) for key in ("", "ş", "a\n", 256 * "a")), ("refund", new(), new(), {}),
                     ("get", "payments"), ("list", "/payments", {"customerId": None}), ("verifyWebhook", "", {}, "")):
            self.assertEqual(self.call(*call, wait=0), {"thrown": "InvalidArgument"}, call)
        self.assertEqual(self.proxy.requests, [])

    def test_a_list_continues_after_a_lost_page_and_an_empty_one(self):
        def empty(request):
            return json_response(200, json.loads(site.forward(request).body) | {"payments": []})

        wanted = [self.paid(metadata={"order": "ç +&"}) for _ in range(5)][::-1]
        self.paid()
        self.play(site.forward, drop, empty)
        listed = self.call("list", "/payments", {"metadata.order": "ç +&", "limit": 2})
        self.assertEqual([payment["operationId"] for payment in listed], wanted[:2] + wanted[4:])
        self.assertEqual(self.call("list", "/payments", {"colour": "red"})["problem"], "request-invalid")

    def test_events_resume_after_a_stored_cursor(self):
        self.admin("set --events on")
        payments = [self.paid() for _ in range(5)]
        until(lambda: len(self.call("events")) == 5)
        self.play(site.forward, drop)
        events = self.call("events", None, {"limit": 2})
        self.assertCountEqual([event["data"]["operationId"] for event in events], payments)
        self.assertEqual(self.call("events", events[1]["cursor"], {"limit": 2}), events[2:])
        self.assertEqual(self.call("events", events[4]["cursor"]), [])
        self.play(problem(410, "cursor-expired"))
        self.assertEqual(self.call("events", events[0]["cursor"])["problem"], "cursor-expired")

    def test_only_a_fresh_signed_webhook_is_accepted(self):
        endpoint = site.enter_context(Server(lambda _: Response(200)))
        secrets = [self.admin(f"webhook {words}")["secret"]
                   for words in (f"--url {endpoint.url} --allow-private", "--rotate")]
        payment = self.paid(metadata={"name": "Çay"})
        request = until(lambda: endpoint.requests)[0]
        headers, body = request.headers, request.body.decode()
        for secret in secrets:
            event = self.call("verifyWebhook", secret, headers, body)
            self.assertEqual((event["id"], event["data"]["operationId"]), (headers["Webhook-Id"], payment))

        def signed(age_seconds):
            at = str(int(time.time()) - age_seconds)
            digest = hmac.digest(base64.b64decode(secret[6:]), f"1.{at}.{body}".encode(), "sha256")
            signature = f"v1,{base64.b64encode(digest).decode()}"
            return {"webhook-id": "1", "webhook-timestamp": at, "webhook-signature": signature}

        self.assertEqual(self.call("verifyWebhook", secret, signed(100), body)["id"], "1")
        changed = [headers | {f"Webhook-{name}": "é"} for name in ("Id", "Timestamp", "Signature")]
        for arguments in (("whsec_AAAA", headers, body), (secret, headers, body + " "),
                          *((secret, wrong, body) for wrong in ({}, signed(400), signed(-400), *changed))):
            self.assertEqual(self.call("verifyWebhook", *arguments), {"thrown": "InvalidWebhook"}, arguments)

    def test_the_example_of_the_guide_pays_once(self):
        self.play(drop)
        environment = os.environ | {"TEKIL_URL": self.proxy.url, "TEKIL_API_KEY": self.api_key}
        printed = [subprocess.check_output(self.program("example"), env=environment, text=True) for _ in range(2)]
        self.assertEqual(printed, 2 * [f"Paid: {one['operationId']}\n" for one in self.call("list", "/payments")])


class Python(Scenarios, unittest.TestCase):
    @staticmethod
    def program(name):
        return sys.executable, "-S", f"{name}.py"

    def client(self, kind=tekil.Tekil, wait=PATIENCE_SECONDS):
        client = kind(self.proxy.url, self.api_key, wait_seconds=wait, timeout_seconds=PATIENCE_SECONDS)
        self.addCleanup(self.proxy.hang_up)
        return client

    def test_every_amount_can_be_a_decimal(self):
        client, amount = self.client(), Decimal("19.99")
        paid = client.pay(new(), card(Decimal("1E+2"))).data
        self.assertEqual(paid["amount"], "100.00")
        self.assertEqual(client.capture(new(), self.held(), {"amount": amount}).data["chargedAmount"], "19.99")
        for result in (client.refund(new(), paid["operationId"], {"amount": amount}),
                       client.withdraw(new(), withdrawal(amount)),
                       client.transfer(new(), self.transfer_request(amount))):
            self.assertEqual((type(result), result.data["amount"]), (tekil.Succeeded, "19.99"))
        self.play()
        client.pay(new(), money(amount, invoiceId=1, checkout=CHECKOUT | {"items": [{"name": "Mug", "price": amount}]}))
        self.assertIn(b'"price": "19.99"', self.proxy.requests[0].body)
        self.assertRaises(ValueError, client.pay, new(), card(Decimal("NaN")))
        self.assertRaises(TypeError, client.pay, new(), card(object()))

    def test_a_connection_is_kept_until_it_is_closed_or_the_process_forks(self):
        self.proxy.mode, client = "keep-alive", self.client(wait=0)
        for connections, end in enumerate((self.proxy.hang_up, client.close, lambda: None), 1):
            for _ in range(3):
                self.assertIsInstance(client.open_wallet(new(), {"currency": "TRY"}), tekil.Succeeded)
            self.assertEqual(len(self.proxy.peers), connections)
            end()
        with mock.patch("os.getpid", return_value=0):
            client.find(new())
        self.assertEqual(len(self.proxy.peers), 4)

    def test_a_kept_connection_that_breaks_may_have_delivered_the_write(self):
        self.proxy.mode, client = "keep-alive", self.client()
        for refusal in OUTAGE, problem(400, "request-invalid"):
            self.play(site.forward, None, refusal, then=lambda r: OUTAGE if r.method == "POST" else site.forward(r))
            client.find(new())
            self.assertIsInstance(client.pay(new(), card()), tekil.Pending)

    def test_a_read_survives_a_kept_connection_that_breaks(self):
        self.proxy.mode, client = "keep-alive", self.client(wait=0)
        self.play(site.forward, None)
        self.assertEqual([client.find(new()), client.find(new())], [None, None])

    def test_an_outage_is_pending_while_another_thread_sends_the_key(self):
        client, call, results = self.client(), (new(), card()), []
        self.play(lambda request: results.append(client.pay(*call)) or site.forward(request), OUTAGE)
        results.append(client.pay(*call))
        self.assertEqual([type(result) for result in results], [tekil.Pending, tekil.Succeeded])

    def test_async_calls_run_side_by_side(self):
        async def pay_all():
            async with self.client(tekil.AsyncTekil) as client:
                return await asyncio.gather(*(client.pay(new(), card()) for _ in range(together.parties)))

        together = threading.Barrier(40, timeout=PATIENCE_SECONDS)  # more than asyncio's own executor runs
        self.play(*together.parties * [lambda request: together.wait() >= 0 and site.forward(request)])
        self.assertEqual({type(result) for result in asyncio.run(pay_all())}, {tekil.Succeeded})
        self.assertFalse(together.broken)

    def test_a_canceled_async_call_is_not_sent_again(self):
        async def cancel():
            async with self.client(tekil.AsyncTekil) as client:
                call = asyncio.create_task(client.pay(new(), card()))
                await asyncio.to_thread(until, lambda: self.proxy.requests)
                call.cancel()
                await asyncio.wait([call])
                canceled.set()

        canceled = threading.Event()
        self.play(lambda _: canceled.wait(PATIENCE_SECONDS) and None)
        asyncio.run(cancel())
        self.assertEqual(len(self.proxy.requests), 1)

    def test_both_forms_have_the_same_calls(self):
        def calls(kind):
            return {name: inspect.signature(call).parameters for name, call in vars(kind).items() if name[0] != "_"}

        self.assertEqual(calls(tekil.AsyncTekil), calls(tekil.Tekil))

    def test_a_parsed_or_decoded_webhook_body_is_named(self):
        for body in "{}", {}, [], None:
            self.assertRaisesRegex(TypeError, "Pass the raw body", tekil.verify_webhook, "whsec_AAAA", {}, body)

    def test_the_package_is_under_the_mit_licence(self):
        package = importlib.metadata.distribution("tekil")
        self.assertEqual(package.metadata["License"], "MIT")
        self.assertRegex(next(file for file in package.files if file.name == "LICENSE").read_text(), "^MIT License")

    def test_no_result_has_a_truth_value(self):
        for result in tekil.PaymentResult.__args__:
            self.assertRaises(TypeError, bool, result(*result.__match_args__))


class AsyncPython(Scenarios, unittest.TestCase):
    @staticmethod
    def program(name):
        return sys.executable, "-S", *(["driver.py", "--async"] if name == "driver" else [f"{name}.py"])


class TypeScript(Scenarios, unittest.TestCase):
    @staticmethod
    def program(name):
        return "node", f"out/{name}.js"


if __name__ == "__main__":
    unittest.main(verbosity=2)
