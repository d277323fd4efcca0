#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A gateway between Tekil and a bank's virtual POS. docs/own-bank.md shows how to run it.

The POS has no idempotency key and no status inquiry, so the gateway provides both: it stores each operation before it
calls the bank, and never calls twice. For your own bank, replace call_bank(), charge() and refund().
"""
import hmac
import json
import os
import signal
import sqlite3
import threading
import time
from contextlib import closing, suppress
from datetime import datetime, timezone
from decimal import Decimal
from http.client import HTTPConnection, HTTPException
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

Json = dict[str, Any]
SECRET = os.environ["GATEWAY_SECRET"]
BANK = os.environ.get("BANK", "127.0.0.1:9100")
DATABASE = os.environ.get("DATABASE", "gateway.db")
NO_OUTCOME = {"type": "/problems/bank-no-response"}
sending_refund = threading.Lock()  # inquiries and SIGTERM wait until a waiting refund has its result


class NotReached(Exception):
    """No byte was sent, so the bank has certainly done nothing."""


class NoResponse(Exception):
    """The bank may have executed the request."""


def sql(statement: str, *values: str) -> list[Any]:
    with closing(sqlite3.connect(DATABASE, timeout=30)) as database, database:
        return database.execute(statement, values).fetchall()


def call_bank(path: str, order: str, amount: str, **more: str) -> Json:
    body = json.dumps({"order": order, "kurus": int(Decimal(amount) * 100), **more})  # never through a float
    with closing(HTTPConnection(BANK, timeout=4)) as bank:  # shorter than the provider's timeout in Tekil
        try:
            bank.connect()
        except OSError as error:
            raise NotReached from error
        try:
            bank.request("POST", path, body)
            return dict(json.load(bank.getresponse()))
        except (OSError, HTTPException, ValueError) as error:
            raise NoResponse from error


def result_of(request: Json, reply: Json, success: str) -> Json:
    result = {name: request[name] for name in ("operationId", "amount", "currency")}
    if reply["code"] != "00":
        return {**result, "status": "declined", "declineCode": reply["code"], "message": reply["text"]}
    booked = f"{Decimal(reply['kurus']) / 100:.2f}"
    return {**result, "status": success, "amount": booked, "providerReference": reply["rrn"],
            "authorizationCode": reply["auth"]}


def charge(request: Json) -> Json:
    if request["currency"] != "TRY":
        return result_of(request, {"code": "currency", "text": "The bank takes only TRY"}, "")
    card = request.get("paymentMethod", {}).get("token", "")
    return result_of(request, call_bank("/sale", request["orderNumber"], request["amount"], card=card), "captured")


def refund(request: Json) -> Json:
    """Until its end of day, the bank can only void a whole sale. A partial refund waits until then."""
    order, amount = request["originalOrderNumber"], request["amount"]
    reply = call_bank("/refund", order, amount)
    if reply["code"] == "not_settled":
        reply = call_bank("/void", order, amount)
    if reply["code"] == "not_voidable":
        return {**{name: request[name] for name in ("operationId", "amount", "currency")}, "status": "pending"}
    return result_of(request, reply, "refunded")


def keep(request: Json, result: Json) -> None:
    waiting = json.dumps(request) if result["status"] == "pending" else ""
    sql("update operation set result = ?, waiting = ? where id = ?", json.dumps(result), waiting, result["operationId"])


def look_up(operation: str) -> tuple[int, Json]:
    with sending_refund:
        rows = sql("select result from operation where id = ?", operation)
    if not rows:
        return 404, {"status": "not_found"}
    return (200, json.loads(rows[0][0])) if rows[0][0] else (409, NO_OUTCOME)


def execute(path: str, request: Json, send_before: str) -> tuple[int, Json]:
    operation = request["operationId"]
    # One statement both checks and claims the key, so only one of two simultaneous requests gets it.
    if not sql("insert into operation values (?, '', '') on conflict do nothing returning id", operation):
        return look_up(operation)
    if datetime.now(timezone.utc) >= datetime.fromisoformat(send_before.replace("Z", "+00:00")):
        sql("delete from operation where id = ?", operation)
        return 409, {"type": "/problems/send-before-passed"}
    try:
        result = charge(request) if path == "/charges" else refund(request)
    except NotReached:
        sql("delete from operation where id = ?", operation)
        return 503, {"type": "/problems/bank-not-reached"}
    except NoResponse:
        return 504, NO_OUTCOME  # the row stays, so a re-send does not reach the bank
    keep(request, result)
    return 201, result


def send_waiting_refund(operation: str, waiting: str, pending: str) -> None:
    # From here on it has no outcome, so a crash leaves it Unknown instead of pending for ever.
    if sql("update operation set waiting = '', result = '' where id = ? and waiting <> '' returning id", operation):
        request = json.loads(waiting)
        with suppress(NoResponse):
            try:
                keep(request, refund(request))
            except NotReached:
                keep(request, json.loads(pending))


def send_waiting_refunds() -> None:
    while True:
        for row in sql("select id, waiting, result from operation where waiting <> ''"):
            with sending_refund:
                send_waiting_refund(*row)
        time.sleep(float(os.environ.get("RETRY_SECONDS", "600")))


class Gateway(BaseHTTPRequestHandler):
    def respond(self, status: int, body: Json) -> None:
        raw = json.dumps(body).encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(raw)))
        self.end_headers()
        self.wfile.write(raw)

    def is_tekil(self) -> bool:
        return hmac.compare_digest(self.headers.get("Authorization", "").encode(), f"Bearer {SECRET}".encode())

    def do_GET(self) -> None:
        self.respond(*(look_up(self.path.rpartition("/")[2]) if self.is_tekil() else (401, {})))

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if not self.is_tekil() or self.path not in ("/charges", "/refunds"):
            return self.respond(404 if self.is_tekil() else 401, {})
        self.respond(*execute(self.path, json.loads(body), self.headers["Send-Before"]))


if __name__ == "__main__":
    sql("create table if not exists operation (id text primary key, result text not null, waiting text not null)")
    signal.signal(signal.SIGTERM, lambda *_: sending_refund.acquire() and os._exit(0))
    threading.Thread(target=send_waiting_refunds, daemon=True).start()
    ThreadingHTTPServer.request_queue_size = 128
    server = ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", "9200"))), Gateway)
    print(f"The gateway is at http://127.0.0.1:{server.server_port}", flush=True)
    server.serve_forever()
