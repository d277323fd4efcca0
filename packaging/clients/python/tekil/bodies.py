"""The types of the client's calls: those of the API's description, and what the client adds to them."""
from decimal import Decimal
from typing import Any, TypedDict

from . import schemas
from .schemas import (Account, AccountRequest, CaptureRequest, Dispute, Entry, Event, Operation, Payment,
                      PaymentRequest, Refund, Resource, Transfer, TransferRequest, Withdrawal, WithdrawalRequest)

__all__ = ["Account", "CaptureRequest", "Dispute", "Entry", "Event", "FullRefundRequest", "Json", "Operation",
           "Payment", "PaymentRequest", "Problem", "Refund", "RefundRequest", "Resource", "Transfer",
           "TransferRequest", "WalletRequest", "Withdrawal", "WithdrawalRequest"]

Json = dict[str, Any]
WalletRequest = AccountRequest


class Problem(schemas.Problem):
    requestId: str | None


class FullRefundRequest(TypedDict, total=False):
    """The API's refund request is split in two, so that a forgotten amount cannot refund everything."""
    metadata: dict[str, str]
    reason: str


class _RefundOptions(FullRefundRequest, total=False):
    currency: str


class RefundRequest(_RefundOptions):
    amount: str | Decimal
