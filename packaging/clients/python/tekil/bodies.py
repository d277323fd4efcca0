"""Request bodies, with the member names of GET /openapi.json. Amounts are decimal strings in major units."""
from typing import Any, Literal, TypedDict

Json = dict[str, Any]


class _Money(TypedDict):
    amount: str
    currency: str


class _Notes(TypedDict, total=False):
    description: str
    metadata: dict[str, str]


class _PaymentOptions(TypedDict, total=False):
    accountId: int
    buyer: dict[str, str]
    capture: Literal["automatic", "manual"]
    checkout: Json
    creditAccountId: int
    customerId: str
    paymentMethod: dict[str, str]
    paymentType: str
    provider: str


class PaymentRequest(_Money, _Notes, _PaymentOptions):
    invoiceId: int | str


class CaptureRequest(TypedDict, total=False):
    amount: str
    currency: str


class FullRefundRequest(TypedDict, total=False):
    metadata: dict[str, str]
    reason: str


class _RefundOptions(FullRefundRequest, total=False):
    currency: str


class RefundRequest(_RefundOptions):
    amount: str


class _WalletOptions(TypedDict, total=False):
    customerId: str


class WalletRequest(_WalletOptions):
    currency: str


class TransferRequest(_Money, _Notes):
    reference: str
    fromAccountId: int
    toAccountId: int


class _WithdrawalOptions(TypedDict, total=False):
    accountId: int
    destination: dict[str, str]
    provider: str


class WithdrawalRequest(_Money, _Notes, _WithdrawalOptions):
    reference: str
