"""Checks that HAProxy sends merchants, provider events and returning customers to the right cell."""
import json
import secrets
import uuid

from report import check, check_equal
from web import exchange, request, submit_form, wait_for

SHOP_PAGE = "https://shop.example/back"
BUYER = {"name": "Test", "surname": "Buyer", "identityNumber": "11111111111", "email": "buyer@shop.example",
         "registrationAddress": "1 Test Street", "city": "Istanbul", "country": "Turkey", "ip": "192.0.2.1"}


def pay(api, authorization, **members):
    key = str(uuid.uuid4())
    status, body = request("POST", f"{api}/payments", {"invoiceId": key, "amount": 10, "currency": "TRY", **members},
                           {"Authorization": authorization, "Idempotency-Key": key, "Prefer": "wait=30"})
    return status, json.loads(body or "{}")


def cells_with(example, query):
    return [name for name, cell in example.cells.items() if cell.sql(query)]


def problem_of(method, url, headers):
    status, body, response_headers = exchange(method, url, None, headers)
    problem = json.loads(body)
    return status, response_headers.get("Content-Type"), problem["status"], problem["type"], problem["title"]


def check_keys(example):
    api, old = example.facts["api"], example.facts["apiKey"]
    a, b = (example.cells[name].facts["apiKey"] for name in "ab")
    check_equal("only keys made after a cell was named have a prefix",
                [key.rpartition(".")[0] for key in (old, a, b)], ["", "tk_a", "tk_b"])
    for label, authorization, cell in (("a key without a prefix", f"Bearer {old}", "a"),
                                       ("a key of cell a", f"Bearer {a}", "a"),
                                       ("a key of cell b", f"Bearer {b}", "b"),
                                       ("the same key after bEARER", f"bEARER {b}", "b"),
                                       ("the same key between blanks", f" Bearer  \t {b} ", "b")):
        status, payment = pay(api, authorization)
        query = f"select 1 from tekil.payment where operation_id::text = '{payment.get('operationId')}'"
        check_equal(f"{label} pays in cell {cell}", (status, cells_with(example, query)), (201, [cell]))
    status, problem = pay(api, f"Bearer {b.replace('tk_b.', 'tk_a.')}")
    check_equal("a key with another cell's prefix is refused", (status, problem.get("detail")),
                (403, "invalid API key"))


def check_unknown_cells(example):
    api = example.facts["api"]
    for name in ("c", "ab"):
        check_equal(f"a key of the unknown cell {name} gets 403",
                    problem_of("POST", f"{api}/payments", {"Authorization": f"Bearer tk_{name}.random"}),
                    (403, "application/problem+json", 403, "/problems/forbidden", "Unknown cell"))
        check_equal(f"a path of the unknown cell {name} gets 404",
                    problem_of("POST", f"{api}/cells/{name}/providers/bank/events", {}),
                    (404, "application/problem+json", 404, "/problems/not-found", "Unknown cell"))


def add_provider(cell, name, *options):
    cell.admin("provider", "add", "--name", name, "--url", cell.facts["bank"], *options)
    cell.admin("merchant", "grant", "--name", "shop", "--provider", name)


def open_checkout(cell, provider, **members):
    def attempt():
        response = pay(cell.facts["api"], f"Bearer {cell.facts['apiKey']}", provider=provider,
                       checkout={"returnUrl": f"{SHOP_PAGE}/{cell.name}"}, **members)
        return response[0] != 404 and response  # Engines cache a merchant's providers.

    status, checkout = wait_for(f"an engine to know the provider {provider}", attempt)
    assert (status, checkout.get("status")) == (202, "AwaitingCustomer"), checkout
    return checkout


def check_events(example, cell, prefixes):
    """Every cell has a provider of this name, with its own secret. It has no inquiry, so only an event ends a page."""
    secret_file = cell.folder / "events.secret"
    secret_file.write_text(secrets.token_hex(16))
    add_provider(cell, "pages", "--capability", "none", "--features", "checkout")
    cell.admin("provider", "events", "--name", "pages", "--secret-file", secret_file)
    for prefix in prefixes:
        path = f"{prefix}/providers/pages/events"
        target = {"url": example.facts["api"] + path, "secret": secret_file.read_text()}
        assert request("POST", f"{cell.facts['bank']}/events", target)[0] == 200
        checkout = open_checkout(cell, "pages")
        assert submit_form(checkout["redirectUrl"], "action=approve")[0] == 303
        operation = checkout["operationId"]
        wait_for(f"the event at {path} to complete the checkout", lambda: cell.sql(
            f"select 1 from tekil.payment where operation_id = '{operation}' and status = 'Completed'"))
        check_equal(f"a signed event at {path} completes a checkout, and only cell {cell.name} stores it",
                    cells_with(example, f"select 1 from tekil.provider_event where body like '%{operation}%'"),
                    [cell.name])


def check_return(example, cell, prefixes, wrong_prefixes):
    """Only iyzico returns its customers through the engine."""
    secret_file = cell.folder / "iyzico.secret"
    secret_file.write_text("api-key:secret-key")
    add_provider(cell, "iyzico", "--kind", "iyzico", "--secret-file", secret_file)
    checkout = open_checkout(cell, "iyzico", buyer=BUYER)
    api, path = example.facts["api"], f"/checkouts/{checkout['operationId']}/return"
    check_equal(f"the provider returns a customer of cell {cell.name} to /cells/{cell.name}/",
                submit_form(checkout["redirectUrl"], "action=approve"), (307, f"{api}/cells/{cell.name}{path}"))
    for prefix in prefixes:
        check_equal(f"{prefix}/checkouts/ID/return sends that customer to the shop",
                    submit_form(api + prefix + path, ""), (303, f"{SHOP_PAGE}/{cell.name}"))
    check("the other cell's paths do not know that customer",
          (prefix for prefix in wrong_prefixes if submit_form(api + prefix + path, "")[0] != 404))
    other_key = next(other.facts["apiKey"] for other in example.cells.values() if other is not cell)
    check("an API key does not change where these paths go",
          (prefix for prefix in prefixes
           if request("GET", api + prefix + path, headers={"Authorization": f"Bearer {other_key}"})[0] != 303))


def check_routing(example):
    check_keys(example)
    check_unknown_cells(example)
    prefixes = {"a": ("/cells/a", ""), "b": ("/cells/b",)}
    for name, other in ("ab", "ba"):
        check_events(example, example.cells[name], prefixes[name])
        check_return(example, example.cells[name], prefixes[name], prefixes[other])
