"""The merchant API's calls for asyncio."""
import asyncio
import contextvars
import threading
from collections.abc import AsyncIterator, Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any, Literal, TypeVar, overload

from .bodies import (Account, CaptureRequest, Dispute, Event, FullRefundRequest, Json, Operation, Payment,
                     PaymentRequest, Refund, RefundRequest, Transfer, TransferRequest, WalletRequest, Withdrawal,
                     WithdrawalRequest)
from .client import Filters, Tekil
from .results import ResultOf, ResultOfPay
from .transport import CANCELED

T = TypeVar("T")


class AsyncTekil:
    """The calls of Tekil as coroutines. Up to `max_calls` run at once, and further ones wait.

    They run on the client's own threads, so that a slow provider cannot fill the event loop's executor. A canceled
    call stops retrying, but its write may have taken effect: treat it as Pending.
    """

    def __init__(self, url: str, api_key: str, *, wait_seconds: float = 30, timeout_seconds: float = 10,
                 max_calls: int = 100) -> None:
        self._client = Tekil(url, api_key, wait_seconds=wait_seconds, timeout_seconds=timeout_seconds)
        self._threads = ThreadPoolExecutor(max_calls, thread_name_prefix="tekil")

    async def __aenter__(self: T) -> T:
        return self

    async def __aexit__(self, *error: object) -> None:
        await self.close()

    async def close(self) -> None:
        """Waits for the running calls, and closes the connections. The client cannot be used afterwards."""
        await asyncio.to_thread(self._threads.shutdown)
        self._client.close()

    async def pay(self, key: str, request: PaymentRequest) -> ResultOfPay:
        return await self._run(lambda: self._client.pay(key, request))

    async def capture(self, key: str, payment_id: str, request: CaptureRequest | None = None) -> ResultOf[Payment]:
        return await self._run(lambda: self._client.capture(key, payment_id, request))

    async def cancel(self, key: str, payment_id: str) -> ResultOf[Payment]:
        return await self._run(lambda: self._client.cancel(key, payment_id))

    async def refund(self, key: str, payment_id: str, request: RefundRequest) -> ResultOf[Refund]:
        return await self._run(lambda: self._client.refund(key, payment_id, request))

    async def refund_all(self, key: str, payment_id: str, request: FullRefundRequest | None = None) -> ResultOf[Refund]:
        return await self._run(lambda: self._client.refund_all(key, payment_id, request))

    async def open_wallet(self, key: str, request: WalletRequest) -> ResultOf[Account]:
        return await self._run(lambda: self._client.open_wallet(key, request))

    async def transfer(self, key: str, request: TransferRequest) -> ResultOf[Transfer]:
        return await self._run(lambda: self._client.transfer(key, request))

    async def withdraw(self, key: str, request: WithdrawalRequest) -> ResultOf[Withdrawal]:
        return await self._run(lambda: self._client.withdraw(key, request))

    async def find(self, key: str) -> Operation | None:
        return await self._run(lambda: self._client.find(key))

    async def get(self, path: str) -> Json:
        return await self._run(lambda: self._client.get(path))

    @overload
    def list(self, path: Literal["/payments"], filters: Filters | None = None) -> AsyncIterator[Payment]: ...

    @overload
    def list(self, path: Literal["/refunds"], filters: Filters | None = None) -> AsyncIterator[Refund]: ...

    @overload
    def list(self, path: Literal["/transfers"], filters: Filters | None = None) -> AsyncIterator[Transfer]: ...

    @overload
    def list(self, path: Literal["/withdrawals"], filters: Filters | None = None) -> AsyncIterator[Withdrawal]: ...

    @overload
    def list(self, path: Literal["/disputes"], filters: Filters | None = None) -> AsyncIterator[Dispute]: ...

    @overload
    def list(self, path: Literal["/accounts", "/balances"],
             filters: Filters | None = None) -> AsyncIterator[Account]: ...

    @overload
    def list(self, path: str, filters: Filters | None = None) -> AsyncIterator[Any]: ...

    def list(self, path: str, filters: Filters | None = None) -> AsyncIterator[Any]:
        return self._iterate(self._client.list(path, filters))

    def events(self, cursor: str | None = None, filters: Filters | None = None) -> AsyncIterator[Event]:
        return self._iterate(self._client.events(cursor, filters))

    async def _iterate(self, items: Iterator[T]) -> AsyncIterator[T]:
        while (item := await self._run(lambda: next(items, None))) is not None:
            yield item

    async def _run(self, call: Callable[[], T]) -> T:
        context, canceled = contextvars.copy_context(), threading.Event()
        context.run(CANCELED.set, canceled)
        try:
            return await asyncio.wrap_future(self._threads.submit(lambda: context.run(call)))
        finally:
            canceled.set()
