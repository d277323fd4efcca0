#!/usr/bin/env python3
"""A one-product shop: it creates a checkout, and trusts only Tekil's signed webhook. See docs/first-payment.md."""
import base64
import hmac
import json
import os
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.request import Request, urlopen

TEKIL = os.environ.get("TEKIL_URL", "http://127.0.0.1:8080")
PORT = int(os.environ.get("PORT", "8000"))
API_KEY = os.environ["TEKIL_API_KEY"]
WEBHOOK_KEY = base64.b64decode(os.environ["TEKIL_WEBHOOK_SECRET"].removeprefix("whsec_"))
RESULTS = {"payment.completed": "Thank you, your order is paid.", "payment.failed": "The payment failed."}
orders: dict[str, str] = {}  # order id: result, empty until the webhook comes


def create_checkout(order: str) -> str:
    """Returns the payment page. The order id is the idempotency key, so a retry gets the same page."""
    body = {"invoiceId": order, "amount": "149.90", "currency": "TRY",
            "checkout": {"returnUrl": f"http://127.0.0.1:{PORT}/orders/{order}"}}
    headers = {"Authorization": f"Bearer {API_KEY}", "Idempotency-Key": order, "Content-Type": "application/json"}
    with urlopen(Request(f"{TEKIL}/payments", json.dumps(body).encode(), headers), timeout=30) as response:
        return str(json.load(response)["redirectUrl"])


def is_signed(event_id: str, timestamp: str, signatures: str, body: bytes) -> bool:
    """Standard Webhooks: an HMAC of the id, the time and the raw body, at most five minutes old."""
    digest = hmac.digest(WEBHOOK_KEY, f"{event_id}.{timestamp}.".encode() + body, "sha256")
    return (any(hmac.compare_digest(b"v1," + base64.b64encode(digest), one) for one in signatures.encode().split())
            and abs(time.time() - int(timestamp)) < 300)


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
        order = str(uuid.UUID(self.path.removeprefix("/orders/")))
        orders.setdefault(order, "")
        try:
            self.respond(303, headers={"Location": f"/orders/{order}" if orders[order] else create_checkout(order)})
        except (OSError, KeyError) as error:  # an error response, or no page yet
            self.log_error("no payment page: %r", error)
            self.respond(503, "<p>We could not start the payment. Reload this page to try again.</p>")

    def receive_webhook(self, body: bytes) -> None:
        event_id, timestamp, signatures = (self.headers.get(f"webhook-{name}", "")
                                           for name in ("id", "timestamp", "signature"))
        if not is_signed(event_id, timestamp, signatures, body):
            return self.respond(400)
        event = json.loads(body)
        if event["type"] in RESULTS:  # safe to repeat: delivery is at least once
            orders[str(event["data"]["invoiceId"])] = RESULTS[event["type"]]
        self.respond(200)


if __name__ == "__main__":
    print(f"Open http://127.0.0.1:{PORT}", flush=True)
    ThreadingHTTPServer(("127.0.0.1", PORT), Shop).serve_forever()
