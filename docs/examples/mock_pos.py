#!/usr/bin/env python3
# SPDX-License-Identifier: MIT
"""A bank's virtual POS for trying gateway.py. It moves no money, and forgets everything when it stops.

Like many real ones, it has no idempotency key and no status inquiry: a sale that is sent twice is charged twice.
On the day of a sale it can only void the whole of it, and from the next day on it can only refund.
The card tok_declined is declined, and tok_timeout is charged without a response.
POST /end-of-day returns the day's extract. With SETTLE_AT_ONCE=1, each sale can be refunded at once.
"""
import json
import os
import re
import secrets
import threading
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

Json = dict[str, Any]
HEADER = "İşlem Tarihi;İşlem Tipi;Sipariş No;Provizyon No;RRN;Tutar;İşlem Durumu\n"
ISTANBUL = timezone(timedelta(hours=3))


@dataclass
class Order:
    left: int = 0  # the kuruş that can still be returned
    is_settled: bool = bool(os.environ.get("SETTLE_AT_ONCE"))


orders: dict[str, Order] = {}
extract: list[str] = []
lock = threading.Lock()


def book(kind: str, number: str, kurus: int) -> Json:
    orders.setdefault(number, Order()).left += kurus if kind == "Satış" else -kurus
    auth, rrn = f"{secrets.randbelow(10**6):06}", f"{secrets.randbelow(10**12):012}"
    extract.append(f"{datetime.now(ISTANBUL):%d.%m.%Y %H:%M:%S};{kind};{number};{auth};{rrn};"
                   f"{kurus // 100},{kurus % 100:02};Başarılı\n")
    return {"code": "00", "kurus": kurus, "auth": auth, "rrn": rrn}


def execute(path: str, request: Json) -> Json:
    number, kurus = request["order"], request["kurus"]
    if not re.fullmatch("[A-Za-z0-9]{1,24}", number):
        return {"code": "30", "text": "An order number has at most 24 letters and digits"}
    if path == "/sale":
        is_declined = request["card"] == "tok_declined"
        return {"code": "51", "text": "Insufficient funds"} if is_declined else book("Satış", number, kurus)
    order = orders.get(number)
    if not order or kurus > order.left:
        return {"code": "13", "text": "The order has no such amount"}
    if path == "/void":
        is_voidable = not order.is_settled and kurus == order.left
        return book("İptal", number, kurus) if is_voidable else {"code": "not_voidable", "text": "Refund it tomorrow"}
    return book("İade", number, kurus) if order.is_settled else {"code": "not_settled", "text": "Void it instead"}


def end_day() -> str:
    for order in orders.values():
        order.is_settled = True
    text = HEADER + "".join(extract)
    extract.clear()
    return text


class Pos(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        request = json.loads(self.rfile.read(int(self.headers.get("Content-Length", "0"))) or "{}")
        with lock:
            body = (end_day() if self.path == "/end-of-day" else json.dumps(execute(self.path, request))).encode()
        if request.get("card") != "tok_timeout":
            self.send_response(200)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)


if __name__ == "__main__":
    ThreadingHTTPServer.request_queue_size = 128
    server = ThreadingHTTPServer(("127.0.0.1", int(os.environ.get("PORT", "9100"))), Pos)
    print(f"The POS is at http://127.0.0.1:{server.server_port}", flush=True)
    server.serve_forever()
