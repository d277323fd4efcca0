"""The results of a write, and the rules that derive one from an object's current state."""
from collections.abc import Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, Generic, NoReturn, TypeVar

from .bodies import Payment, Problem, Resource


class _Result:
    def __bool__(self) -> NoReturn:
        raise TypeError("a result is neither true nor false; match its class, and handle Pending")


@dataclass(frozen=True)
class Succeeded(_Result):
    """The operation took effect, once."""
    data: Resource


@dataclass(frozen=True)
class Authorized(_Result):
    """The money is held, not paid. Capture or cancel the payment."""
    data: Payment


@dataclass(frozen=True)
class AwaitingCustomer(_Result):
    """Send the customer to the payment page."""
    redirect_url: str
    data: Payment


@dataclass(frozen=True)
class Failed(_Result):
    """The operation was declined, canceled, returned or reversed. Another attempt needs a new key.

    After a capture or cancellation, `data` is the payment, which may still be held or be paid.
    """
    data: Resource


@dataclass(frozen=True)
class Pending(_Result):
    """Not known yet: money may have moved. Repeat the call later, with the same key and request."""
    reason: str
    latest: Resource | None = None


@dataclass(frozen=True)
class Rejected(_Result):
    """The request was refused, or the provider is unavailable, and the key is unused. Keep the key for a retry."""
    problem: Problem


@dataclass(frozen=True)
class Conflict(_Result):
    """The key, invoice or reference belongs to another request, which may have moved money."""
    existing: Resource


Result = Succeeded | Failed | Pending | Rejected | Conflict
PaymentResult = Result | Authorized | AwaitingCustomer

if TYPE_CHECKING:
    # These give `data` the type of each call. Succeeded and Failed are not generic themselves, so that Result stays
    # valid in isinstance, and in annotations without a type argument.
    T = TypeVar("T")

    class SucceededWith(Succeeded, Generic[T]):
        data: T  # type: ignore[assignment]

    class FailedWith(Failed, Generic[T]):
        data: T  # type: ignore[assignment]

    ResultOf = SucceededWith[T] | FailedWith[T] | Pending | Rejected | Conflict
    ResultOfPay = ResultOf[Payment] | Authorized | AwaitingCustomer
else:
    class ResultOf:
        def __class_getitem__(cls, _):
            return Result

    ResultOfPay = PaymentResult


def status_of(data: Mapping[str, Any]) -> str:
    """The status of a payment, refund, transfer or withdrawal, after any correction or reversal."""
    if data.get("correction"):
        return str(data["correction"].get("outcome"))
    return "Failed" if data.get("reversedAt") else str(data.get("status"))


def classify(kind: str, data: Any) -> PaymentResult:
    status = status_of(data)
    if kind == "account" or status == "Completed":
        return Succeeded(data)
    if status in ("Failed", "Canceled", "Returned"):
        return Failed(data)
    if kind == "payment" and status == "Authorized":
        return Authorized(data)
    if kind == "payment" and status == "AwaitingCustomer" and data.get("redirectUrl"):
        return AwaitingCustomer(data["redirectUrl"], data)
    if data.get("awaitingApproval"):
        return Pending(f"the {kind} awaits approval", data)
    return Pending(f"the {kind} is {status}", data)


def classify_step(kind: str, step_status: str, payment: Any) -> Result:
    """A capture or cancellation has a status of its own, because a refused one leaves the payment unchanged."""
    status = status_of(payment)
    if step_status == "Failed" and status in ("Authorized", "AwaitingCustomer"):
        return Failed(payment)
    if step_status not in ("Completed", "Failed") or status not in ("Completed", "Failed", "Canceled"):
        return Pending(f"the {kind} is {step_status}, and the payment is {status}", payment)
    if (status == "Completed") != (kind == "capture"):
        return Failed(payment)
    return Succeeded(payment) if step_status == "Completed" else Conflict(payment)
