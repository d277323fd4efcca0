"""A merchant that starts payments at a fixed rate, and repeats each with the same key until it is final."""
import json
import threading
import time
from dataclasses import dataclass, field

from web import request, wait_for

RATE = 20
MOST_PAYMENTS = 12000
MOST_REQUESTS_PER_PAYMENT = 180
AMOUNT_MINOR = 1000


@dataclass
class Payment:
    key: str
    started_at: float
    statuses: list = field(default_factory=list)
    operations: set = field(default_factory=set)  # every id that a response named
    body: bytes = b""
    ended_at: float | None = None

    @property
    def is_completed(self):
        return self.ended_at is not None and self.statuses[-1] == 201


class Load:
    def __init__(self, cell, is_patient=False):
        """A patient merchant waits as long as the engine allows, so that a busy machine causes no 202."""
        self.api = cell.facts["api"]
        self.headers = {"Authorization": f"Bearer {cell.facts['apiKey']}"}
        if is_patient:
            self.headers["Prefer"] = "wait=30"
        self.payments = []
        self.is_stopped = threading.Event()
        self.is_abandoned = threading.Event()
        self.starter = threading.Thread(target=self.start_payments, daemon=True)

    def __enter__(self):
        self.starter.start()
        return self

    def __exit__(self, *_):
        self.stop()
        self.is_abandoned.set()

    def stop(self):
        self.is_stopped.set()
        self.starter.join()

    def finish(self):
        self.stop()
        wait_for("every payment to end", lambda: all(payment.ended_at for payment in self.payments))

    def start_payments(self):
        begin = time.monotonic()
        for number in range(MOST_PAYMENTS):
            if self.is_stopped.wait(max(0, begin + number / RATE - time.monotonic())):
                return
            payment = Payment(f"invoice-{number}", time.monotonic())
            self.payments.append(payment)
            threading.Thread(target=self.pay, args=(payment,), daemon=True).start()

    def send(self, payment):
        body = {"invoiceId": payment.key, "amount": AMOUNT_MINOR // 100, "currency": "TRY"}
        return request("POST", f"{self.api}/payments", body, self.headers | {"Idempotency-Key": payment.key})

    def pay(self, payment):
        for _ in range(MOST_REQUESTS_PER_PAYMENT):
            status, payment.body = self.send(payment)
            payment.statuses.append(status)
            if status in (201, 202, 402):
                payment.operations.add(json.loads(payment.body)["operationId"])
            is_in_flight = status == 409 and b"key-in-flight" in payment.body
            if not (status in (0, 202) or status >= 500 or is_in_flight):
                payment.ended_at = time.monotonic()
                return
            if self.is_abandoned.wait(1):
                return

    def started_between(self, begin, end):
        return [payment for payment in self.payments if begin <= payment.started_at < end]

    def is_steady_since(self, moment):
        """Whether two seconds' worth of payments in a row completed on their first request."""
        run = 0
        for payment in self.started_between(moment, time.monotonic()):
            run = run + 1 if payment.is_completed and len(payment.statuses) == 1 else 0
            if run == 2 * RATE:
                return True
        return False

    def wait_until_steady(self):
        wait_for("steady traffic", lambda since=time.monotonic(): self.is_steady_since(since))

    def longest_gap(self, begin, end):
        """The longest time without a completed payment."""
        moments = [p.ended_at for p in self.payments if p.is_completed and begin < p.ended_at < end]
        moments = [begin, *sorted(moments), end]
        return max(later - earlier for earlier, later in zip(moments, moments[1:]))
