"""The provider protocol, between an engine and a gateway whose responses a test chooses."""
import hashlib
import hmac
import json
import random
import time
import unittest
import uuid
from datetime import datetime, timedelta, timezone

from lab import ROOT, Lab, Request, Response, Server, send, until

DESCRIPTION = json.loads((ROOT / "resources/provider-openapi.json").read_text())
SUCCESS = {"charges": "captured", "refunds": "refunded", "authorizations": "authorized", "captures": "captured",
           "cancellations": "canceled", "checkouts": "awaiting_customer", "withdrawals": "paid"}
CARD = {"paymentMethod": {"token": "tok_private", "customer": "cus_private"}}
TEXTS = {"customerId": "C-1", "paymentType": "rent", "description": "Çay \"siyah\"", "metadata": {"b": "1", "a": "2"}}
BUYER = {"buyer": {"email": "private@example.com", "ip": "192.0.2.1"}}
OPTIONS = {"locale": "tr", "email": "private@example.com", "customer": "cus_private",
           "cancelUrl": "https://shop.example/private", "expiresIn": 1800, "instalments": [1, 3],
           "items": [{"id": "private", "name": "private", "category": "private", "quantity": 2, "price": "25.00",
                      "physical": True}],
           "shippingAddress": {"contactName": "private", "address": "private", "city": "private", "country": "private"}}
PAGE = {"returnUrl": "https://shop.example/back"}
EVENT_SECRET = "the-secret-of-the-gateway"
references = random.Random(1)


def rrn():
    return f"{references.randrange(10**12):012}"


def undescribed(value, schema):
    """The members that the schema lacks, and the required ones that the value lacks."""
    if "$ref" in schema:
        schema = DESCRIPTION["components"]["schemas"][schema["$ref"].rpartition("/")[2]]
    if not isinstance(value, {"object": dict, "array": list, "string": str, "integer": int, "boolean": bool}[
            schema["type"]]):
        return [value]
    if isinstance(value, list):
        return [name for item in value for name in undescribed(item, schema["items"])]
    if not isinstance(value, dict):
        return []
    found = [name for name in schema.get("required", []) if name not in value]
    for name, member in value.items():
        described = schema.get("properties", {}).get(name, schema.get("additionalProperties"))
        found += undescribed(member, described) if described else [name]
    return found


class Shop:
    """A merchant with a gateway of its own. `script` may return a response, or members to add to the result."""

    def __init__(self, lab, *options):
        self.lab, self.name, self.results, self.script = lab, f"s{uuid.uuid4().hex[:8]}", {}, lambda request: {}
        self.gateway, self.profile = lab.enter_context(Server(self.respond)), "tr-pos"
        lab.tekild(f"admin provider add --name {self.name} --url {self.gateway.url} --capability idempotent",
                   "--features", "authorize,checkout,withdraw", "--timeout", "60s", *options)
        lab.sql("update tekil.provider set breaker_failures = 1000, breaker_min_calls = 1000"
                f" where name = '{self.name}'")
        self.account = lab.tekild("admin account open --currency TRY")["accountId"]
        lab.tekild(f"admin account credit --account {self.account} --amount 9000.00 --id {uuid.uuid4()}")
        self.key = lab.tekild(f"admin merchant add --name {self.name} --provider {self.name}",
                              "--default-account", str(self.account))["apiKey"]
        lab.tekild(f"admin merchant refunds --name {self.name} --on")

    def respond(self, request):
        body = json.loads(request.body)
        more = self.script(body)
        if not isinstance(more, dict):
            return more
        result = {name: body[name] for name in ("operationId", "amount", "currency")}
        result.update(status=SUCCESS[request.path[1:]], providerReference=rrn(), redirectUrl="https://bank.example/")
        return Response(201, json.dumps(self.results.setdefault(body["operationId"], {**result, **more})).encode())

    def call(self, path, body=None, key=None, wait=60):
        headers = {"Authorization": f"Bearer {self.key}", "Idempotency-Key": key or uuid.uuid4().hex,
                   "Content-Type": "application/json", "Prefer": f"wait={wait}"}
        response = send(self.lab.url, Request("GET", path, None, headers) if body is None
                        else Request("POST", path, json.dumps(body), headers))
        self.status, self.raw = response.status, response.body
        return json.loads(response.body)

    def pay(self, amount="50.00", key=None, wait=60, **members):
        return self.call("/payments", {"invoiceId": key or uuid.uuid4().hex, "amount": amount, "currency": "TRY",
                                       **members}, key, wait)

    def reaches(self, operation, *statuses):
        path = "".join(f"/{noun}s/{operation[name]}" for noun, name in (
            ("payment", "operationId"), ("refund", "refundId"), ("withdrawal", "withdrawalId")) if name in operation)
        return until(lambda: (found := self.call(path))["status"] in statuses and found)

    def sent(self, operation):
        return [request.body for request in self.gateway.requests if request.headers["Idempotency-Key"] == operation]

    def last(self):
        return json.loads(self.gateway.requests[-1].body)

    def send_event(self, event):
        self.lab.tekild(f"admin provider events --name {self.name} --secret-file", self.lab.file(EVENT_SECRET))
        body, now = json.dumps(event), int(time.time())
        signature = hmac.new(EVENT_SECRET.encode(), f"{now}.{body}".encode(), hashlib.sha256).hexdigest()
        headers = {"Content-Type": "application/json", "Tekil-Signature": f"t={now},v1={signature}"}
        assert send(self.lab.url, Request("POST", f"/providers/{self.name}/events", body, headers)).status == 200

    def import_extract(self, rows, days_later=0):
        """Each row has a type, an amount and some of the columns order, provider, rrn and code."""
        at = datetime.now(timezone(timedelta(hours=3))) + timedelta(days=days_later)
        text = "İşlem Tarihi;İşlem Tipi;Tutar;Sipariş No;İşlem No;RRN;Provizyon No;İşlem Durumu\n" + "".join(
            f"{at:%d.%m.%Y %H:%M:%S};{kind};{amount.replace('.', ',')};{names.get('order', rrn())};"
            f"{names.get('provider', '')};{names.get('rrn', '')};{names.get('code', rrn()[:6])};Başarılı\n"
            for kind, amount, names in rows)
        self.lab.tekild(f"settlement import --provider {self.name} --profile", self.profile, self.lab.file(text))

    def read_more_kinds(self):
        """Adds the kinds of line that the shipped profile has no word for."""
        kinds = "".join(f'{kind} = "{kind}"\n' for kind in (
            "withdrawal", "withdrawal_return", "refund_reversal", "chargeback_reversal"))
        shipped = (ROOT / "resources/settlement/tr-pos.toml").read_text()
        self.profile = self.lab.file(shipped.replace("[kinds]\n", "[kinds]\n" + kinds), ".toml")

    def withdraw(self, wait=60):
        return self.call("/withdrawals", {"reference": uuid.uuid4().hex, "amount": "7.00", "currency": "TRY",
                                          "accountId": self.account, "destination": {"token": "ba_1"}}, wait=wait)

    def is_matched(self, operation):
        return self.lab.sql(f"select count(*) from tekil.settlement_match where leg_id = '{operation}'") == "1"


class Protocol(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.lab = cls.enterClassContext(Lab())
        cls.lab.start_engine()

    def tearDown(self):
        self.assertEqual(self.lab.run("verify").returncode, 0)

    def send_every_kind(self, shop, options):
        self.lab.tekild(f"admin merchant set --name {shop.name} --withdrawals --no-settled-only --approve-above none")
        payments = [shop.pay(wait=0, **members) for members in (
            TEXTS, {**CARD, **TEXTS, **BUYER}, {**CARD, **BUYER, "capture": "manual"}, {**CARD, "capture": "manual"})]
        page = shop.pay(checkout={**PAGE, **options}, **TEXTS, **BUYER)
        ids = [shop.reaches(payment, "Completed", "Authorized")["operationId"] for payment in payments]
        later = [shop.call(f"/payments/{ids[1]}/refunds", {"amount": "5.00"}, wait=0),
                 shop.call("/withdrawals", {"reference": "W-1", "amount": "1.00", "currency": "TRY", "description": "x",
                                            "accountId": shop.account, "destination": {"token": "ba_1"}}, wait=0)]
        shop.call(f"/payments/{ids[2]}/capture", {}, wait=0)
        shop.call(f"/payments/{ids[3]}/cancel", {}, wait=0)
        for operation in (*later, *payments):
            shop.reaches(operation, "Completed", "Canceled")
        self.assertEqual(page["status"], "AwaitingCustomer", page)
        self.assertEqual({request.path[1:] for request in shop.gateway.requests}, set(SUCCESS))
        return [json.loads(shop.sent(operation)[0]) for operation in (*ids, page["operationId"], later[0]["refundId"])]

    def test_a_gateway_gets_the_whole_request_and_a_re_send_has_the_same_bytes(self):
        for dispatch in ("queue", "inline"):
            self.lab.stop_engine()
            self.lab.start_engine("--dispatch", dispatch)
            shop = Shop(self.lab)
            shop.script = lambda body: {} if len(shop.sent(body["operationId"])) > 1 else None
            account, card, _, _, page, refund = self.send_every_kind(shop, OPTIONS)
            for body, members in ((account, {**TEXTS, "accountId": shop.account}), (card, {**CARD, **TEXTS, **BUYER}),
                                  (page, {**PAGE, **OPTIONS, **TEXTS, **BUYER}),
                                  (refund, {"originalOrderNumber": card["orderNumber"], "originalReference":
                                            shop.results[card["operationId"]]["providerReference"]})):
                self.assertEqual({name: body.get(name) for name in members}, members)
            self.assertNotIn("accountId", card)
            for request in shop.gateway.requests:
                body = json.loads(request.body)
                self.assertEqual(shop.sent(body["operationId"]), [request.body] * 2)
                self.assertEqual(body["merchant"], shop.name)
                self.assertRegex(body["orderNumber"], "^[0-9A-Z]{20}$")
                content = DESCRIPTION["paths"][request.path]["post"]["requestBody"]["content"]
                self.assertEqual(undescribed(body, content["application/json"]["schema"]), [])
        self.assertNotIn("private", self.lab.sql("select request_body from tekil.stored_attempt"))

    def test_an_account_payments_request_is_derived_and_re_sent_with_the_same_bytes(self):
        shop = Shop(self.lab)
        shop.gateway.mode = "keep-alive"
        odd = {"customerId": "\\ç/", "description": "a\u2028 \"b\" 😀", "metadata": {"ş": "\\\"\n"}}
        for members in ({}, TEXTS, odd, *({name: value} for name, value in TEXTS.items())):
            shop.script = lambda body: {}
            shop.pay(**CARD)  # leaves a connection ready, so that the accept opens the attempt
            shop.script = lambda body: {} if len(shop.sent(body["operationId"])) > 1 else None
            payment = shop.reaches(shop.pay(wait=0, **members), "Completed")["operationId"]
            first, second = shop.sent(payment)
            self.assertEqual(first, second)
            self.assertEqual(self.lab.sql(
                f"select count(request_body), tekil.sent_order_number('{payment}') from tekil.provider_attempt"
                f" where operation_id = '{payment}'"), f"0|{json.loads(first)['orderNumber']}", members)
        shown = ("select count(*) from tekil.attempt_request join tekil.payment using (operation_id) join"
                 f" tekil.merchant using (merchant_id) where name = '{shop.name}' and request_body ~ 'C-1'")
        self.assertEqual(self.lab.sql(shown), "4")
        self.lab.tekild(f"admin customer erase --merchant {shop.name} --customer C-1")
        self.assertEqual(self.lab.sql(shown), "0")

    def test_version_1_has_the_members_of_earlier_releases(self):
        shop = Shop(self.lab, "--protocol", "1")
        self.send_every_kind(shop, {})
        follow_up = "originalOperationId amount currency"
        self.assertEqual({(request.path, " ".join(list(json.loads(request.body))[1:]))
                          for request in shop.gateway.requests},
                         {("/charges", "merchantReference amount currency"),
                          ("/charges", "merchantReference amount currency paymentMethod"),
                          ("/authorizations", "merchantReference amount currency paymentMethod"),
                          ("/checkouts", "merchantReference returnUrl saveMethod capture amount currency"),
                          ("/withdrawals", "merchantReference destination amount currency"),
                          ("/refunds", follow_up), ("/captures", follow_up), ("/cancellations", follow_up)})
        self.assertIn("checkout.instalments", shop.pay(checkout={**PAGE, "instalments": [1, 3]})["detail"])

    def test_a_switch_applies_to_new_operations_only(self):
        for before, after in ("12", "21"):
            shop = Shop(self.lab, "--protocol", before)
            shop.script = lambda body: None
            payments = [shop.reaches(shop.pay(wait=0, **members), "Unknown") for members in ({}, {**CARD, **BUYER})]
            self.lab.tekild(f"admin provider set --name {shop.name} --protocol {after}")
            shop.script = lambda body: {}
            self.assertEqual(b"orderNumber" in shop.sent(shop.pay(**CARD)["operationId"])[0], after == "2")
            for payment in payments:
                shop.reaches(payment, "Completed")
                self.assertEqual(len(set(shop.sent(payment["operationId"]))), 1)
                self.assertEqual(b"orderNumber" in shop.sent(payment["operationId"])[-1], before == "2")

    def test_only_a_bank_that_was_not_reached_counts_as_not_sent(self):
        shop = Shop(self.lab, "--definite-refusals", "422")
        self.lab.tekild(f"admin provider set --name {shop.name} --capability none")
        for status, problem, state, why in (
                (503, "bank-not-reached", "not_sent", "bank_not_reached"),
                (502, "bank-not-reached", "not_sent", "bank_not_reached"),
                (504, "bank-not-reached", "answered", "http_504"), (503, "other", "answered", "http_503"),
                *((status, "bank-no-response", "answered", "bank_no_response") for status in (504, 409, 422, 429))):
            error = Response(status, json.dumps({"type": f"/problems/{problem}"}).encode())
            shop.script = lambda body: {} if len(shop.sent(body["operationId"])) > 1 else error
            payment = shop.reaches(shop.pay(wait=0, **CARD), "Completed", "Unknown", "Failed")
            first = self.lab.sql("select state, why from tekil.provider_attempt"
                                 f" where operation_id = '{payment['operationId']}' and attempt = 1")
            self.assertEqual((first, payment["status"]),
                             (f"{state}|{why}", "Completed" if state == "not_sent" else "Unknown"))

    def test_the_merchant_gets_the_authorization_code_and_the_message(self):
        shop = Shop(self.lab)
        message = {"status": "declined", "declineCode": "51", "message": "No funds, private@example.com"}
        for version in "12":
            self.lab.tekild(f"admin merchant set --name {shop.name} --api-version {version}")
            for result, member, value in (({"authorizationCode": "A1"}, "authorizationCode", "A1"),
                                          (message, "providerError", {"message": "No funds, ***"})):
                for members in ({}, {**CARD, **BUYER}, {**CARD, "capture": "manual"}):
                    shop.script, key = lambda body: result, uuid.uuid4().hex
                    first, raw = shop.pay(key=key, **members), shop.raw
                    shop.pay(key=key, **members)
                    self.assertEqual(shop.raw, raw)
                    for shown in (first, shop.call(f"/payments/{first['operationId']}")):
                        self.assertEqual(shown.get(member), value if version == "2" else None, shown)
                    self.assertLessEqual(shop.raw.count(member.encode()), 1)

    def test_a_surcharge_counts_only_where_instalments_were_offered(self):
        shop = Shop(self.lab)
        for offered, amount, surcharge, status in (
                ([1, 3], "54.00", "4.00", "Completed"), ([1, 3], "50.00", "4.00", "Completed"),
                ([1, 3], "54.00", "3.00", "Unknown"), ([1, 3], "54.00", None, "Unknown"),
                ([1], "54.00", "4.00", "Unknown"), ([1], "50.00", "4.00", "Unknown")):
            page = shop.pay(checkout={**PAGE, "instalments": offered})
            shop.send_event({"operationId": page["operationId"], "status": "captured", "currency": "TRY",
                             "amount": amount, "surcharge": surcharge, "instalments": 3, "authorizationCode": "A2"})
            paid = shop.reaches(page, "Completed", "Unknown")
            self.assertEqual(paid["status"], status, (offered, amount, surcharge))
            if status == "Completed":
                self.assertEqual([paid[name] for name in ("surcharge", "instalments", "authorizationCode")],
                                 ["4.00", 3, "A2"])

    def sell(self, shop, path=None, amount="50.00"):
        """Makes a sale, a refund or a withdrawal. Returns its id, and the columns by which an extract may name it."""
        code, other = rrn()[:6], rrn()
        shop.script = lambda body: {"authorizationCode": code, "otherReferences": [other]}
        if path == "/withdrawals":
            made = shop.withdraw()
        else:
            made = shop.call(path, {"amount": amount}) if path else shop.pay(amount, **CARD)
        self.assertEqual(made["status"], "Completed")
        own = made["providerReference"]
        return made.get("withdrawalId") or made.get("refundId") or made["operationId"], {
            "order": {"order": shop.last()["orderNumber"]}, "lower case": {"order": shop.last()["orderNumber"].lower()},
            "reference": {"provider": own}, "rrn": {"rrn": own}, "rrn and a new id": {"rrn": own, "provider": rrn()},
            "other as id": {"provider": other}, "other as rrn": {"rrn": other}, "code": {"code": code}}

    def test_every_kind_of_line_matches_by_every_reference(self):
        shop = Shop(self.lab)
        sale, names = self.sell(shop)
        operations, sales, later = {sale: "first"}, [("Satış", "50.00", names["order"])], []
        for by in names:
            for kind, amount in (("İade", "20.00"), ("İptal", "50.00")):
                for whose in ("own", "sale's"):
                    sale, of_sale = self.sell(shop)
                    refund, of_refund = self.sell(shop, f"/payments/{sale}/refunds", amount)
                    operations[sale] = f"sale by {by}"
                    sales.append(("Satış", "50.00", of_sale[by]))
                    if by != "code" or (kind, whose) == ("İptal", "sale's"):  # only a void repeats a code
                        operations[refund] = f"{kind} by {whose} {by}"
                        row = (kind, amount, (of_refund if whose == "own" else of_sale)[by])
                        (later if kind == "İade" else sales).append(row)
        shop.import_extract(sales)
        shop.import_extract(later, days_later=3)
        self.assertEqual([name for operation, name in operations.items() if not shop.is_matched(operation)], [])
        self.assertEqual(self.lab.cases(shop.name), [])

    def test_a_chargeback_finds_its_payment_by_every_reference_but_a_code(self):
        shop = Shop(self.lab)
        rows, expected = [], []
        for by in self.sell(shop)[1]:
            sale, names = self.sell(shop)
            rows.append(("Chargeback", "30.00", names[by]))
            expected.append("none" if by == "code" else sale)
        shop.import_extract(rows, days_later=3)
        self.assertEqual(self.lab.sql("select coalesce(payment_id::text, 'none') from tekil.settlement_line join"
                                      f" tekil.provider using (provider_id) where name = '{shop.name}'"
                                      " order by line_id").split(), expected)

    def test_a_reversal_finds_its_payment_by_every_reference_but_a_code(self):
        shop = Shop(self.lab)
        shop.read_more_kinds()
        first, reversals, expected = [], [], {}
        for by in [by for by in self.sell(shop)[1] if by != "code"]:
            sale, of_sale = self.sell(shop)
            _, of_refund = self.sell(shop, f"/payments/{sale}/refunds", "5.00")
            first += [("Satış", "50.00", of_sale[by]), ("İade", "5.00", of_refund[by]),
                      ("Chargeback", "30.00", of_sale[by])]
            reversals += [("refund_reversal", "5.00", of_refund[by]), ("chargeback_reversal", "30.00", of_sale[by])]
            expected[by] = sale
        shop.import_extract(first)
        shop.import_extract(reversals, days_later=3)
        self.assertEqual({by: self.lab.sql(f"select count(*) from tekil.settlement_line where payment_id = '{sale}'"
                                           " and kind like '%reversal'") for by, sale in expected.items()},
                         dict.fromkeys(expected, "2"))

    def test_a_withdrawal_is_found_by_every_reference_but_a_code(self):
        shop = Shop(self.lab)
        shop.read_more_kinds()
        self.lab.tekild(f"admin merchant set --name {shop.name} --withdrawals --no-settled-only --approve-above none")
        self.lab.tekild(f"admin provider set --name {shop.name} --capability none")
        made = {by: self.sell(shop, "/withdrawals") for by in self.sell(shop)[1] if by != "code"}
        for withdrawal, names in made.values():
            for word in (next(iter(columns.values())) for columns in names.values()):
                self.assertEqual(self.lab.sql(f"select movement_id from console.find_movements('{word}', null, null,"
                                              " null)"), withdrawal, word)
        shop.script = lambda body: None
        lost = shop.reaches(shop.withdraw(wait=0), "Unknown")
        made["lost"] = lost["withdrawalId"], {"lost": {"order": shop.last()["orderNumber"]}}
        for kind, status in (("withdrawal", "Completed"), ("withdrawal_return", "Returned")):
            shop.import_extract([(kind, "7.00", names[by]) for by, (_, names) in made.items()])
            cases = self.lab.cases(shop.name)
            self.assertEqual(({by: shop.call(f"/withdrawals/{withdrawal}")["status"]
                               for by, (withdrawal, _) in made.items()}, cases), (dict.fromkeys(made, status), []))

    def test_a_reference_that_may_have_recurred_returns_no_withdrawal(self):
        shop, other = Shop(self.lab), Shop(self.lab)
        shop.read_more_kinds()
        for one in (shop, other):
            self.lab.tekild(f"admin merchant set --name {one.name} --withdrawals --no-settled-only"
                            " --approve-above none")
        made = [self.sell(one, "/withdrawals")[1] for one in (shop, shop, shop, other)]
        shared = rrn()
        for reference in (shared, shared, "123456"):
            shop.script = lambda body: {"otherReferences": [reference]}
            self.assertEqual(shop.withdraw()["status"], "Completed")
        shop.import_extract([("withdrawal_return", "6.00", made[0]["rrn"]), *(
            ("withdrawal_return", "7.00", names)
            for names in (made[1]["code"], made[3]["other as rrn"], {"rrn": shared}, {"rrn": "123456"}))])
        shop.import_extract([("withdrawal_return", "7.00", made[2]["rrn"])], days_later=91)
        self.assertEqual(self.lab.cases(shop.name), ["unexpected_withdrawal"] * 6)

    def test_a_reference_of_many_operations_names_none_of_them(self):
        """A batch number, say. Only the first and the last operation have the line's amount."""
        for batch in (rrn(), "004711"):
            shop = Shop(self.lab)
            shop.read_more_kinds()
            self.lab.tekild(f"admin merchant set --name {shop.name} --withdrawals --no-settled-only"
                            " --approve-above none")
            shop.script = lambda body: {"otherReferences": [batch]}
            for amount in ("50.00", *["1.00"] * 16, "50.00"):
                sale = shop.pay(amount, **CARD)["operationId"]
                if amount == "50.00":
                    shop.call(f"/payments/{sale}/refunds", {"amount": "5.00"})
                    shop.withdraw()
            shop.import_extract([(kind, amount, {"rrn": batch}) for kind, amount in (
                ("Satış", "50.00"), ("İade", "5.00"), ("Chargeback", "30.00"), ("withdrawal_return", "7.00"))])
            named = self.lab.sql("select kind, num_nonnulls(payment_id, withdrawal_id) from tekil.settlement_line"
                                 f" where other_refs ->> 'rrn' = '{batch}' order by line_id")
            self.assertEqual(named.split(), ["sale|0", "refund|0", "chargeback|0", "withdrawal_return|0"], batch)

    def test_an_order_number_is_not_taken_for_other_traffic(self):
        shop = Shop(self.lab)
        self.lab.tekild(f"admin provider set --name {shop.name} --capability none --other-traffic expected")
        sale, names = self.sell(shop)
        shop.script = lambda body: None
        lost = shop.reaches(shop.pay(wait=0, **CARD), "Unknown")
        shop.import_extract([("Satış", "50.00", names["order"]), ("Satış", "51.00", {"order": "A" * 20}),
                             ("Satış", "50.00", {"order": shop.last()["orderNumber"], "rrn": rrn()})])
        shop.reaches(lost, "Completed")
        self.assertEqual((shop.is_matched(sale), self.lab.cases(shop.name)), (True, []))

    def test_a_line_that_tekil_did_not_ask_for_opens_a_case(self):
        shop, other = Shop(self.lab), Shop(self.lab)
        sales = [self.sell(shop)[1] for _ in range(4)]
        shop.import_extract([
            *(("Satış", "50.00", names["rrn"]) for names in sales),
            ("İptal", "50.00", sales[0]["rrn"]), ("İade", "5.00", sales[1]["other as rrn"]),
            ("Satış", "50.00", {**sales[2]["order"], "rrn": rrn()}), ("Satış", "49.00", sales[3]["code"]),
            ("Satış", "50.00", self.sell(other)[1]["order"])])
        self.assertEqual(self.lab.cases(shop.name), ["duplicate_charge", "unexpected_charge", "unexpected_charge",
                                                     "unexpected_refund", "unexpected_refund"])

    def test_an_order_number_resolves_each_kind_of_lost_response(self):
        shop = Shop(self.lab)
        self.lab.tekild(f"admin provider set --name {shop.name} --capability none")
        sales = [self.sell(shop) for _ in range(2)]
        hold = shop.pay(**CARD, capture="manual")
        shop.script = lambda body: None
        rows, lost = [("Satış", "50.00", names["order"]) for _, names in sales], []
        for kind, amount, start, order in (
                ("Satış", "50.00", lambda: shop.pay(wait=0, **CARD), "orderNumber"),
                ("Satış", "50.00", lambda: shop.call(f"/payments/{hold['operationId']}/capture", {}, wait=0),
                 "orderNumber"),
                ("İade", "50.00", lambda: shop.call(f"/payments/{sales[0][0]}/refunds", {}, wait=0), "orderNumber"),
                ("İptal", "50.00", lambda: shop.call(f"/payments/{sales[1][0]}/refunds", {}, wait=0),
                 "originalOrderNumber")):
            lost.append(shop.reaches(start(), "Unknown"))
            rows.append((kind, amount, {"order": shop.last()[order], "rrn": rrn()}))
        shop.import_extract(rows)
        for operation in lost:
            shop.reaches(operation, "Completed")
        self.assertEqual(self.lab.cases(shop.name), [])

    def test_a_line_ends_a_lost_refund_only_if_it_cannot_be_another_one(self):
        """Each sale has a lost refund and then an equal Completed one. The first extract has a line of that amount."""
        shop = Shop(self.lab)
        self.lab.tekild(f"admin provider set --name {shop.name} --capability none")
        rows, later, expected = [], [], []
        for sale_by, line_by, status in (("rrn", "a new rrn", "Completed"), ("rrn", "the other's rrn", "Unknown"),
                                         ("rrn", "the sale's rrn", "Unknown"), ("rrn", "no rrn", "Unknown"),
                                         ("order", "a new rrn", "Unknown")):
            sale, of_sale = self.sell(shop)
            shop.script = lambda body: None
            lost = shop.reaches(shop.call(f"/payments/{sale}/refunds", {"amount": "25.00"}, wait=0), "Unknown")
            _, of_other = self.sell(shop, f"/payments/{sale}/refunds", "25.00")
            names = {"a new rrn": {"rrn": rrn()}, "the other's rrn": of_other["rrn"], "the sale's rrn": of_sale["rrn"],
                     "no rrn": {}}[line_by]
            rows += [("Satış", "50.00", {"rrn": rrn(), **of_sale["order"], **of_sale[sale_by]}),
                     ("İade", "25.00", {**of_sale["order"], **names})]
            later += [("İade", "25.00", {**of_sale["order"], **of_other["rrn"]})] * (status == "Completed")
            expected.append((lost, status))
        sale, of_sale = self.sell(shop)
        shop.script = lambda body: None
        expected.append((shop.reaches(shop.call(f"/payments/{sale}/refunds", {}, wait=0), "Unknown"), "Unknown"))
        shop.import_extract(rows)
        shop.import_extract(later)
        self.assertEqual(self.lab.cases(shop.name), [])
        shop.import_extract([("İade", "50.00", of_sale["code"])])
        self.assertEqual(self.lab.cases(shop.name), ["unexpected_refund"])
        self.assertEqual([shop.reaches(lost, "Completed", "Unknown")["status"] for lost, _ in expected],
                         [status for _, status in expected])

    def test_a_line_with_a_surcharge_waits_for_its_checkout(self):
        for offered, cases in (([1, 3], []), ([1], ["amount_mismatch"])):
            shop = Shop(self.lab)
            page = shop.pay(checkout={**PAGE, "instalments": offered})
            shop.import_extract([("Satış", "54.00", {"order": shop.last()["orderNumber"]})])
            self.assertEqual(self.lab.cases(shop.name), cases)
            if not cases:
                shop.send_event({"operationId": page["operationId"], "status": "captured", "currency": "TRY",
                                 "amount": "54.00", "surcharge": "4.00", "instalments": 3})
                until(lambda: shop.is_matched(page["operationId"]))
                self.assertEqual(self.lab.cases(shop.name), [])

    def test_search_finds_every_reference(self):
        shop = Shop(self.lab)
        sale, of_sale = self.sell(shop)
        refund, of_refund = self.sell(shop, f"/payments/{sale}/refunds", "5.00")
        for record, names in ((sale, of_sale), (refund, of_refund)):
            for word in (next(iter(columns.values())) for columns in names.values()):
                found = self.lab.sql(f"select found ->> 'record_id' from console.search('{word}', '{word}', null,"
                                     " null, null)")
                self.assertEqual(found, record, word)
                self.assertEqual(self.lab.sql(f"select operation_id from console.payments_known_as('{word}')"), sale)
            shown = json.loads(self.lab.sql(f"select console.record_of('{record}') -> 'explanation'"))
            self.assertEqual([shown["order_number"], shown["authorization_code"]],
                             [names["order"]["order"], names["code"]["code"]])


if __name__ == "__main__":
    unittest.main()
