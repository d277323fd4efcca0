"""The merchant API's calls."""
from collections.abc import Iterator, Mapping
from typing import cast
from urllib.parse import quote, urlencode

from .bodies import (CaptureRequest, FullRefundRequest, Json, PaymentRequest, RefundRequest, TransferRequest,
                     WalletRequest, WithdrawalRequest)
from .results import PaymentResult, Result
from .transport import Backoff, TekilError, Transport
from .write import Write, lookup_path

Filters = Mapping[str, str | int | None]


class Tekil:
    """One merchant's client, which threads can share.

    A call retries and polls for `wait_seconds`. After that a write returns Pending, and a read raises TekilError.
    `timeout_seconds` is how long a response may be overdue. Every write takes a key that you have stored.
    """

    def __init__(self, url: str, api_key: str, *, wait_seconds: float = 30, timeout_seconds: float = 10) -> None:
        self._transport = Transport(url, api_key, timeout_seconds)
        self._wait_seconds = wait_seconds

    def pay(self, key: str, request: PaymentRequest) -> PaymentResult:
        """Charges an account or a token, opens a checkout, or places a hold."""
        return Write(self._transport, "payment", key, request).run(Backoff(self._wait_seconds))

    def capture(self, key: str, payment_id: str, request: CaptureRequest | None = None) -> Result:
        return self._write("capture", key, request or {}, payment_id)

    def cancel(self, key: str, payment_id: str) -> Result:
        return self._write("cancellation", key, {}, payment_id)

    def refund(self, key: str, payment_id: str, request: RefundRequest) -> Result:
        if request.get("amount") is None:
            raise ValueError("a refund needs an amount; refund_all refunds everything")
        return self._write("refund", key, request, payment_id)

    def refund_all(self, key: str, payment_id: str, request: FullRefundRequest | None = None) -> Result:
        return self._write("refund", key, request or {}, payment_id)

    def open_wallet(self, key: str, request: WalletRequest) -> Result:
        return self._write("account", key, request)

    def transfer(self, key: str, request: TransferRequest) -> Result:
        return self._write("transfer", key, request)

    def withdraw(self, key: str, request: WithdrawalRequest) -> Result:
        return self._write("withdrawal", key, request)

    def find(self, key: str) -> Json | None:
        """The key's operation (kind, status, location, data), or None if no request has used the key so far."""
        found = self._read(lookup_path(key), "operations")["operations"]
        return found[0] if found else None

    def get(self, path: str) -> Json:
        """One object, such as "/accounts/102"."""
        return self._read(path)

    def list(self, path: str, filters: Filters | None = None) -> Iterator[Json]:
        """Every item of a list such as "/payments", with filters such as {"metadata.order": "A-7"}."""
        name = path.rpartition("/")[2]
        query = {parameter: value for parameter, value in (filters or {}).items()
                 if parameter != "cursor" or value is not None}
        if None in query.values():  # leaving it out would list other customers' objects
            raise ValueError("a filter has no value")
        while True:
            page = self._read(f"{path}?{urlencode(query, quote_via=quote)}", name)
            yield from page[name]
            if page["nextCursor"] is None:
                return
            query["cursor"] = page["nextCursor"]

    def events(self, cursor: str | None = None, filters: Filters | None = None) -> Iterator[Json]:
        """The events after `cursor`, oldest first. Store each event's "cursor" once you have handled it."""
        return self.list("/events", {**(filters or {}), "cursor": cursor})

    def _write(self, kind: str, key: str, request: Mapping[str, object], payment_id: str | None = None) -> Result:
        return cast(Result, Write(self._transport, kind, key, request, payment_id).run(Backoff(self._wait_seconds)))

    def _read(self, path: str, member: str = "") -> Json:
        if not path.startswith("/"):
            raise ValueError("a path starts with a slash")
        backoff = Backoff(self._wait_seconds)
        while True:
            try:
                return self._transport.get(path, member)
            except TekilError as error:
                if (error.response and error.response.is_refusal) or not backoff.pause(error.response):
                    raise
