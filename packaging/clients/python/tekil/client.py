"""The merchant API's calls."""
from collections.abc import Iterator, Mapping
from typing import Any, Literal, TypeVar, cast, overload
from urllib.parse import quote, urlencode

from .bodies import (Account, CaptureRequest, Dispute, Event, FullRefundRequest, Json, Operation, Payment,
                     PaymentRequest, Refund, RefundRequest, Transfer, TransferRequest, WalletRequest, Withdrawal,
                     WithdrawalRequest)
from .open_sends import OpenSends
from .results import ResultOf, ResultOfPay
from .transport import Backoff, TekilError, Transport
from .write import Write, lookup_path

Filters = Mapping[str, str | int | None]
Self = TypeVar("Self")


class Tekil:
    """One merchant's client, which threads can share. It keeps its connections open between calls.

    A call retries and polls for `wait_seconds`. After that a write returns Pending, and a read raises TekilError.
    `timeout_seconds` is how long a response may be overdue. Every write takes a key that you have stored.
    """

    def __init__(self, url: str, api_key: str, *, wait_seconds: float = 30, timeout_seconds: float = 10) -> None:
        self._transport = Transport(url, api_key, timeout_seconds)
        self._wait_seconds = wait_seconds
        self._open_sends = OpenSends()

    def __enter__(self: Self) -> Self:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def close(self) -> None:
        """Closes the idle connections."""
        self._transport.close()

    def pay(self, key: str, request: PaymentRequest) -> ResultOfPay:
        """Charges an account or a token, opens a checkout, or places a hold."""
        return self._write("payment", key, request)

    def capture(self, key: str, payment_id: str, request: CaptureRequest | None = None) -> ResultOf[Payment]:
        return self._write("capture", key, request or {}, payment_id)

    def cancel(self, key: str, payment_id: str) -> ResultOf[Payment]:
        return self._write("cancellation", key, {}, payment_id)

    def refund(self, key: str, payment_id: str, request: RefundRequest) -> ResultOf[Refund]:
        if request.get("amount") is None:
            raise ValueError("a refund needs an amount; refund_all refunds everything")
        return self._write("refund", key, request, payment_id)

    def refund_all(self, key: str, payment_id: str, request: FullRefundRequest | None = None) -> ResultOf[Refund]:
        return self._write("refund", key, request or {}, payment_id)

    def open_wallet(self, key: str, request: WalletRequest) -> ResultOf[Account]:
        return self._write("account", key, request)

    def transfer(self, key: str, request: TransferRequest) -> ResultOf[Transfer]:
        return self._write("transfer", key, request)

    def withdraw(self, key: str, request: WithdrawalRequest) -> ResultOf[Withdrawal]:
        return self._write("withdrawal", key, request)

    def find(self, key: str) -> Operation | None:
        """The key's operation (kind, status, location, data), or None if no request has used the key so far."""
        found = self._read(lookup_path(key), "operations")["operations"]
        return found[0] if found else None

    def get(self, path: str) -> Json:
        """One object, such as "/accounts/102"."""
        return self._read(path)

    @overload
    def list(self, path: Literal["/payments"], filters: Filters | None = None) -> Iterator[Payment]: ...

    @overload
    def list(self, path: Literal["/refunds"], filters: Filters | None = None) -> Iterator[Refund]: ...

    @overload
    def list(self, path: Literal["/transfers"], filters: Filters | None = None) -> Iterator[Transfer]: ...

    @overload
    def list(self, path: Literal["/withdrawals"], filters: Filters | None = None) -> Iterator[Withdrawal]: ...

    @overload
    def list(self, path: Literal["/disputes"], filters: Filters | None = None) -> Iterator[Dispute]: ...

    @overload
    def list(self, path: Literal["/accounts", "/balances"], filters: Filters | None = None) -> Iterator[Account]: ...

    @overload
    def list(self, path: str, filters: Filters | None = None) -> Iterator[Any]: ...

    def list(self, path: str, filters: Filters | None = None) -> Iterator[Any]:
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

    def events(self, cursor: str | None = None, filters: Filters | None = None) -> Iterator[Event]:
        """The events after `cursor`, oldest first. Store each event's "cursor" once you have handled it."""
        query: Filters = {**(filters or {}), "cursor": cursor}
        return self.list("/events", query)

    def _write(self, kind: str, key: str, request: Mapping[str, object],
               payment_id: str | None = None) -> ResultOf[Any]:
        write = Write(self._transport, self._open_sends, kind, key, request, payment_id)
        return cast(ResultOf[Any], write.run(Backoff(self._wait_seconds)))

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
