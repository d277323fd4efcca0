#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A one-product shop: it creates a checkout, and takes its result only from Tekil. See docs/first-payment.md."""
import os
import sys
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

# Your own shop installs the client's wheel, and needs neither of these two lines.
sys.path.insert(0, str(Path(__file__).resolve().parent / "../../packaging/clients/python"))
sys.dont_write_bytecode = True
import tekil  # noqa: E402

PORT = int(os.environ.get("PORT", "8000"))
WEBHOOK_SECRET = os.environ["TEKIL_WEBHOOK_SECRET"]
RESULTS = {"Completed": "Thank you, your order is paid.", "Failed": "The payment failed.",
           "Canceled": "The payment was canceled."}
client = tekil.Tekil(os.environ.get("TEKIL_URL", "http://127.0.0.1:8080"), os.environ["TEKIL_API_KEY"])
orders: dict[str, str] = {}  # order id: result, empty until Tekil reports it


def record(order: str, status: str) -> None:
    """Safe to repeat: a webhook is delivered at least once."""
    if status in RESULTS:
        orders[order] = RESULTS[status]


class Shop(BaseHTTPRequestHandler):
    def respond(self, status: int, html: str = "", headers: dict[str, str] | None = None) -> None:
        self.send_response(status)
        for name, value in {"Content-Type": "text/html; charset=utf-8", **(headers or {})}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(f"<!doctype html><title>Tea shop</title><h1>Tea shop</h1>{html}".encode())

    def do_GET(self) -> None:
        order = self.path.removeprefix("/orders/").partition("?")[0]
        if order not in orders:
            self.respond(200, f'<form method="post" action="/orders/{uuid.uuid4()}">'
                              '<button id="buy">Buy a box of tea for 149.90 TRY</button></form>')
        elif orders[order]:
            self.respond(200, f'<p id="result">{orders[order]}</p><a href="/">Back to the shop</a>')
        else:  # the customer's return proves nothing
            self.respond(200, "<p>Confirming your payment…</p>", {"Refresh": "1"})

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers.get("Content-Length", "0")))
        if self.path == "/webhook":
            return self.receive_webhook(body)
        try:
            order = str(uuid.UUID(self.path.removeprefix("/orders/")))
        except ValueError:
            return self.respond(404)
        self.buy(order)

    def buy(self, order: str) -> None:
        """The order id is the idempotency key, so a double click or a reload gets the same payment page."""
        orders.setdefault(order, "")
        result = client.pay(order, {"invoiceId": order, "amount": "149.90", "currency": "TRY",
                                    "checkout": {"returnUrl": f"http://127.0.0.1:{PORT}/orders/{order}"}})
        match result:
            case tekil.AwaitingCustomer(page):
                self.respond(303, headers={"Location": page})
            case tekil.Succeeded(payment) | tekil.Failed(payment):
                record(order, tekil.status_of(payment))
                self.respond(303, headers={"Location": f"/orders/{order}"})
            case tekil.Pending(reason):
                self.log_error("order %s is pending: %s", order, reason)
                self.respond(503, "<p>This is taking longer than usual. Reload this page to continue.</p>")
            case _:
                self.log_error("order %s needs attention: %r", order, result)
                self.respond(500, "<p>There is a problem with this order. Please contact us.</p>")

    def receive_webhook(self, body: bytes) -> None:
        try:
            event = tekil.verify_webhook(WEBHOOK_SECRET, self.headers, body)
        except tekil.InvalidWebhook:
            return self.respond(400)
        if event["type"].startswith("payment."):
            record(str(event["data"]["invoiceId"]), tekil.status_of(event["data"]))
        self.respond(200)


if __name__ == "__main__":
    print(f"Open http://127.0.0.1:{PORT}", flush=True)
    ThreadingHTTPServer(("127.0.0.1", PORT), Shop).serve_forever()
