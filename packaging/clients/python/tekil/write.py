"""One write, taken through the procedure of docs/api.md#retry-procedure."""
import json
import re
from collections.abc import Mapping
from decimal import Decimal, InvalidOperation
from typing import Any, cast
from urllib.parse import quote

from .bodies import Json, Problem
from .open_sends import OpenSends
from .results import Conflict, PaymentResult, Pending, Rejected, classify, classify_step
from .transport import Backoff, Response, TekilError, Transport

# kind: the last segment of its route, and the member that holds its object's id
KINDS = {"payment": ("payments", "operationId"), "capture": ("capture", "operationId"),
         "cancellation": ("cancel", "operationId"), "refund": ("refunds", "refundId"),
         "account": ("accounts", "accountId"), "transfer": ("transfers", "transferId"),
         "withdrawal": ("withdrawals", "withdrawalId")}
IDENTIFYING = ("currency", "invoiceId", "reference", "customerId", "accountId", "fromAccountId", "toAccountId")
LONGEST_SERVER_WAIT_SECONDS = 10
# The only 5xx that proves that a send used no key. outgoing-paused follows a restore, which may have lost the key.
OUTAGE = "provider-unavailable"
KEY_IN_USE = ("key-in-flight", "key-expired", "payload-mismatch")


def quote_key(key: str) -> str:
    """The RFC 8941 form, in which every key arrives unchanged."""
    if not re.fullmatch(r"[ -~]{1,255}", key):
        raise ValueError("an idempotency key is 1 to 255 printable ASCII characters")
    return json.dumps(key)


def lookup_path(key: str) -> str:
    return f"/operations?idempotencyKey={quote(quote_key(key), safe='')}"


def is_same_amount(one: object, other: object) -> bool:
    try:
        return Decimal(str(one)) == Decimal(str(other))
    except InvalidOperation:
        return False


def decimal_text(value: object) -> str:
    if not isinstance(value, Decimal):
        raise TypeError(f"a request cannot hold a {type(value).__name__}")
    if not value.is_finite():
        raise ValueError(f"{value} is not an amount")
    return format(value, "f")


def rejected(response: Response) -> Rejected:
    return Rejected(cast(Problem, {**response.body, "requestId": response.headers.get("Request-Id")}))


class Write:
    def __init__(self, transport: Transport, open_sends: OpenSends, kind: str, key: str,
                 request: Mapping[str, object], payment_id: str | None = None) -> None:
        self._open_sends, self._quoted_key = open_sends, quote_key(key)
        self._transport, self._kind, self._key, self._payment_id = transport, kind, key, payment_id
        self._body = json.dumps(request, default=decimal_text).encode()
        self._request: Json = json.loads(self._body)
        segment, self._id_member = KINDS[kind]
        self._parent = "" if payment_id is None else f"/payments/{quote(payment_id, safe='')}"
        self._path = f"{self._parent}/{segment}"
        self._is_step = kind in ("capture", "cancellation")
        self._should_poll = False
        self._is_key_used = False
        self._unanswered_sends = 0

    def run(self, backoff: Backoff) -> PaymentResult:
        latest = None
        while True:
            response = None
            try:
                result = self._poll() if self._should_poll else None
                if result is None:
                    result = self._send(int(min(backoff.remaining_seconds(), LONGEST_SERVER_WAIT_SECONDS)))
            except TekilError as error:
                result, response = Pending(str(error)), error.response
            if hasattr(result, "data"):
                self._open_sends.forget(self._key)
            if not isinstance(result, Pending):
                return result
            latest = result.latest or latest
            is_locked_out = response and response.problem in ("unauthorized", "forbidden")
            if is_locked_out or not backoff.pause(response):
                if response and response.problem == OUTAGE and self._is_key_unused():
                    return rejected(response)
                return Pending(result.reason, latest)

    def _is_key_unused(self) -> bool:
        """The lookup alone proves nothing, because an unanswered send can still arrive after it."""
        try:
            return self._key not in self._open_sends and self._look_up() is None and self._key not in self._open_sends
        except TekilError:
            return False

    def _look_up(self) -> Json | None:
        found = self._transport.get(lookup_path(self._key), "operations")["operations"]
        if found and found[0]["data"] is None:
            raise TekilError("the key's wallet is no longer granted to this merchant")
        return found[0] if found else None

    def _classify(self, status: str, data: Json) -> PaymentResult:
        return classify_step(self._kind, status, data) if self._is_step else classify(self._kind, data)

    def _poll(self) -> PaymentResult | None:
        """None means: send again. Only that response shows that the key belongs to this very request."""
        self._should_poll = False  # stays so if the lookup fails, as it does on an engine before 0.4
        operation = self._look_up()
        result = self._classify(operation["status"], operation["data"]) if operation else None
        self._should_poll = isinstance(result, Pending)
        return result if isinstance(result, Pending) else None

    def _send(self, wait_seconds: int) -> PaymentResult:
        self._unanswered_sends += 1
        send = self._open_sends.add(self._key)
        response = self._transport.post(self._path, self._quoted_key, self._body, wait_seconds)
        if response.status in (201, 202, 402) and self._id_member in response.body:
            return self._on_accepted(response)
        if response.problem == OUTAGE or (response.problem and response.status < 500):
            self._unanswered_sends -= 1
            if response.problem not in KEY_IN_USE:
                self._open_sends.remove(self._key, send)
        if not response.is_refusal:
            raise TekilError(response)
        if response.problem == "key-in-flight":
            self._should_poll = True
            return Pending("the first request with this key is still open")
        return self._on_refused(response)

    def _on_accepted(self, response: Response) -> PaymentResult:
        data = response.body
        if "Idempotent-Replayed" in response.headers:  # the object may have changed since
            location = self._parent if self._is_step else f"{self._path}/{data[self._id_member]}"
            refusal = {name: data[name] for name in ("declineCode", "failureCode", "providerError") if name in data}
            data = {**refusal, **self._transport.get(location, self._id_member)}
        self._should_poll = True
        return self._classify({201: "Completed", 202: "Processing", 402: "Failed"}[response.status], data)

    def _on_refused(self, response: Response) -> PaymentResult:
        """A refusal says nothing about an earlier send, so the key decides."""
        operation = self._look_up()
        location = response.body.get("location")
        if response.problem == "duplicate-operation" and (operation is None or operation["location"] != location):
            existing: Any = self._transport.get(str(location), self._id_member)  # it may be refunded, or another's
            return Conflict(existing)
        if operation is None:
            if self._unanswered_sends or response.problem in ("key-expired", "payload-mismatch"):
                return Pending(f"an earlier send may still take effect; the last one got {TekilError(response)}")
            return rejected(response)
        data = operation["data"]
        if response.problem in ("key-expired", "duplicate-operation"):  # a very old key meets its own object
            amount = data.get("chargedAmount", self._request.get("amount")) if self._is_step else data.get("amount")
            is_same = operation["kind"] == self._kind and self._matches(data, amount)
            if is_same and self._kind == "refund" and "amount" not in self._request and data["status"] == "Completed":
                is_same = self._is_fully_refunded()
            return self._classify(operation["status"], data) if is_same else Conflict(data)
        if response.problem == "forbidden" and self._is_key_used:
            raise TekilError(response)
        if response.problem == "payload-mismatch" or self._is_key_used:
            return Conflict(data)
        # An earlier send of this request may have taken the key since the refusal. It would now be replayed.
        self._is_key_used = True
        return self._send(0)

    def _is_fully_refunded(self) -> bool:
        payment = self._transport.get(self._parent, "operationId")
        return is_same_amount(payment.get("refundedAmount"), payment.get("chargedAmount", payment["amount"]))

    def _matches(self, data: Json, amount: object) -> bool:
        """Where the money went must be confirmed, which an erasure can make impossible."""
        request = self._request
        recipient = ("customerId",) if self._kind == "account" else ("creditAccountId", "destination")
        return (("amount" not in request or is_same_amount(request["amount"], amount))
                and (self._payment_id is None or self._payment_id.lower() == data.get("operationId"))
                and (self._is_step or all(request.get(name) == data.get(name) for name in recipient))
                and all(str(request[name]) == str(data[name])
                        for name in IDENTIFYING if name in request and name in data))
