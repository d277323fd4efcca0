"""Generated from resources/openapi.json by packaging/clients/generate.py. Do not edit."""
from decimal import Decimal
from typing import Literal, TypedDict


class _PaymentMethod(TypedDict):
    token: str


class PaymentMethod(_PaymentMethod, total=False):
    """A card that is stored at the provider. It cannot be combined with accountId. Stripe: pm_… and cus_…. iyzico:
    cardToken and cardUserKey. A card number is rejected."""
    customer: str


class Buyer(TypedDict, total=False):
    """The buyer of a token payment or checkout, for a provider that uses it. For a token payment, iyzico requires
    all members except id, gsmNumber and zipCode. The buyer is erased once the payment cannot be sent again."""
    id: str
    name: str
    surname: str
    identityNumber: str
    email: str
    gsmNumber: str
    registrationAddress: str
    city: str
    country: str
    zipCode: str
    ip: str


class _BasketItem(TypedDict):
    name: str
    price: str | Decimal


class BasketItem(_BasketItem, total=False):
    """An item of the basket. Stripe ignores id, category and physical."""
    id: str
    category: str
    quantity: int | None
    physical: bool | None


class _ShippingAddress(TypedDict):
    contactName: str
    address: str
    city: str
    country: str


class ShippingAddress(_ShippingAddress, total=False):
    """The shipping address. At iyzico, the default is the buyer's address."""
    zipCode: str


class _Checkout(TypedDict):
    returnUrl: str


class Checkout(_Checkout, total=False):
    """The customer enters the card on the provider's page. A checkout cannot be combined with paymentMethod or
    accountId. An option that the provider does not support gets 400."""
    saveMethod: bool | None
    locale: str
    productName: str
    email: str
    customer: str
    cancelUrl: str
    expiresIn: int | None
    items: list[BasketItem]
    instalments: list[int]
    shippingAddress: ShippingAddress


class _PaymentRequest(TypedDict):
    invoiceId: str | int
    amount: str | Decimal
    currency: str


class PaymentRequest(_PaymentRequest, total=False):
    """Unknown or repeated members, wrong types, control characters and lone surrogates are rejected, and the error
    names the member. An optional member that is null counts as absent. Two requests are equal if their members
    are, regardless of order, white space, escapes and number format. The currency may be in lower case."""
    metadata: dict[str, str]
    accountId: int | None
    customerId: str
    paymentType: str
    description: str
    provider: str
    paymentMethod: PaymentMethod
    buyer: Buyer
    capture: Literal["automatic", "manual"] | None
    checkout: Checkout
    creditAccountId: int | None


class _AccountRequest(TypedDict):
    currency: str


class AccountRequest(_AccountRequest, total=False):
    customerId: str


class _Account(TypedDict):
    accountId: int
    currency: str
    available: str
    reserved: str
    status: Literal["open", "closed"]


class Account(_Account, total=False):
    held: str
    withdrawable: str
    owed: str
    isCollection: bool
    customerId: str


class _Entry(TypedDict):
    transactionId: str
    kind: str
    amount: str
    currency: str
    operationId: str | None
    postedAt: str


class Entry(_Entry, total=False):
    transferId: str
    withdrawalId: str
    invoiceId: str
    payoutReference: str
    day: str
    figure: str
    balance: str


class PeriodFigures(TypedDict):
    """One collection account. Amounts are decimals in major units, and negative where they lower the balance."""
    accountId: int
    currency: str
    openingBalance: str
    sales: str
    refunds: str
    disputes: str
    fees: str
    reserves: str
    conversions: str
    payouts: str
    withdrawals: str
    transfers: str
    funding: str
    otherTraffic: str
    adjustments: str
    debts: str
    voids: str
    closingBalance: str
    inTransit: str


_PeriodReport = TypedDict("_PeriodReport", {
    "from": str,
    "to": str,
    "startsAt": str,
    "endsAt": str,
    "isClosed": bool,
    "accounts": list[PeriodFigures],
})


class PeriodReport(_PeriodReport, total=False):
    pass


class Dispute(TypedDict):
    disputeId: str
    operationId: str
    invoiceId: str
    status: Literal["Open", "Won", "Lost", "Voided"]
    isInquiry: bool
    amount: str
    withdrawnAmount: str
    currency: str
    reason: str | None
    disputeReference: str | None
    evidenceDueAt: str | None
    disputeUrl: str | None
    createdAt: str
    closedAt: str | None


class _Correction(TypedDict):
    outcome: Literal["Completed", "Failed", "Returned"]
    amount: str
    at: str


class Correction(_Correction, total=False):
    """Version 2, in reads and events: the provider revised the outcome. This overrides status, which does not
    change."""
    bookedRefundId: str


class ProviderError(TypedDict, total=False):
    """Version 2: the provider's explanation of provider_refused, or a gateway's of a decline. The message is for
    developers, not customers."""
    code: str
    message: str
    parameter: str
    requestId: str


class _Refund(TypedDict):
    refundId: str
    operationId: str
    status: Literal["Processing", "Unknown", "Completed", "Failed"]
    amount: str
    currency: str
    providerReference: str | None
    createdAt: str
    completedAt: str | None


class Refund(_Refund, total=False):
    """A refund's state. correction and reversedAt override status."""
    metadata: dict[str, str]
    reason: str
    correction: Correction
    reversedAt: str
    declineCode: str
    failureCode: str
    retry: Literal["new-key"]
    authorizationCode: str
    providerError: ProviderError
    pendingReason: str


class _Payment(TypedDict):
    operationId: str
    status: Literal["Processing", "Unknown", "AwaitingCustomer", "Authorized", "Completed", "Failed", "Canceled"]
    invoiceId: str | int
    amount: str
    currency: str
    providerReference: str | None
    createdAt: str
    completedAt: str | None


class Payment(_Payment, total=False):
    """A payment's state. correction overrides status."""
    refundedAmount: str
    chargedAmount: str
    authorizedUntil: str
    paymentMethod: PaymentMethod
    metadata: dict[str, str]
    customerId: str
    paymentType: str
    description: str
    provider: str
    accountId: int
    creditAccountId: int
    fee: str
    feeCurrency: str
    correction: Correction
    instalments: int
    surcharge: str
    declineCode: str
    failureCode: str
    retry: Literal["new-key"]
    authorizationCode: str
    providerError: ProviderError
    lastDeclineCode: str
    redirectUrl: str
    expiresAt: str
    pendingReason: str
    cancellationReason: Literal["requested", "expired", "provider"]


class _Transfer(TypedDict):
    transferId: str
    reference: str
    status: Literal["Completed", "Failed"]
    fromAccountId: int
    toAccountId: int
    amount: str
    currency: str
    createdAt: str


class Transfer(_Transfer, total=False):
    metadata: dict[str, str]
    description: str
    declineCode: Literal["insufficient_funds"]
    retry: Literal["new-key"]


class Destination(TypedDict):
    """The provider's token for a bank account. Optional only at Stripe."""
    token: str


class _Withdrawal(TypedDict):
    withdrawalId: str
    reference: str
    status: Literal["Processing", "Unknown", "Completed", "Failed", "Returned"]
    accountId: int | None
    amount: str
    currency: str
    provider: str
    providerReference: str | None
    createdAt: str
    completedAt: str | None


class Withdrawal(_Withdrawal, total=False):
    awaitingApproval: Literal[True]
    metadata: dict[str, str]
    destination: Destination
    description: str
    declineCode: str
    failureCode: str
    retry: Literal["new-key"]
    returnedAt: str
    returnCode: str
    pendingReason: str
    correction: Correction
    authorizationCode: str
    providerError: ProviderError


class _Delivery(TypedDict):
    status: Literal["pending", "delivered", "failed"]
    attempts: int


class Delivery(_Delivery, total=False):
    """Only under /events, if the event was queued for a webhook endpoint."""
    lastError: str
    nextAttemptAt: str


class CaptureRequest(TypedDict, total=False):
    amount: str | Decimal
    currency: str


class CancellationRequest(TypedDict, total=False):
    pass


class RefundRequest(TypedDict, total=False):
    """Without amount and currency, the request refunds the whole remaining amount. Omit amount for that, because
    null gets 400."""
    amount: str | Decimal
    metadata: dict[str, str]
    currency: str
    reason: str


class _TransferRequest(TypedDict):
    reference: str
    fromAccountId: int
    toAccountId: int
    amount: str | Decimal
    currency: str


class TransferRequest(_TransferRequest, total=False):
    metadata: dict[str, str]
    description: str


class _WithdrawalRequest(TypedDict):
    reference: str
    amount: str | Decimal
    currency: str


class WithdrawalRequest(_WithdrawalRequest, total=False):
    accountId: int | None
    metadata: dict[str, str]
    provider: str
    destination: Destination
    description: str


class _Problem(TypedDict):
    type: Literal[
        "/problems/key-missing", "/problems/key-invalid", "/problems/request-invalid", "/problems/amount-invalid",
        "/problems/currency-invalid", "/problems/unauthorized", "/problems/forbidden", "/problems/not-found",
        "/problems/method-not-allowed", "/problems/request-timeout", "/problems/payload-too-large",
        "/problems/unsupported-media-type", "/problems/expectation-failed", "/problems/payload-mismatch",
        "/problems/key-in-flight", "/problems/duplicate-operation", "/problems/key-expired",
        "/problems/cursor-expired", "/problems/not-refundable", "/problems/refund-exceeds", "/problems/wrong-status",
        "/problems/capture-exceeds", "/problems/rate-limited", "/problems/headers-too-large", "/problems/internal",
        "/problems/overloaded", "/problems/database-unavailable", "/problems/provider-unavailable",
        "/problems/outgoing-paused", "/problems/draining"]
    title: str
    status: int
    detail: str
    retry: Literal["same-key", "new-key", "never"]


class Problem(_Problem, total=False):
    """An error (RFC 9457). GET /problems/{name} explains each type."""
    operationId: str
    location: str
    existingAmount: str
    existingCurrency: str
    amountDiffers: bool


class Resource(TypedDict, total=False):
    """The members of any of: Payment, Refund, Transfer, Withdrawal, Account, Dispute."""
    operationId: str
    status: Literal[
        "Processing", "Unknown", "AwaitingCustomer", "Authorized", "Completed", "Failed", "Canceled", "Returned",
        "open", "closed", "Open", "Won", "Lost", "Voided"]
    invoiceId: str | int
    amount: str
    currency: str
    providerReference: str | None
    createdAt: str
    completedAt: str | None
    refundedAmount: str
    chargedAmount: str
    authorizedUntil: str
    paymentMethod: PaymentMethod
    metadata: dict[str, str]
    customerId: str
    paymentType: str
    description: str
    provider: str
    accountId: int | None
    creditAccountId: int
    fee: str
    feeCurrency: str
    correction: Correction
    instalments: int
    surcharge: str
    declineCode: str
    failureCode: str
    retry: Literal["new-key"]
    authorizationCode: str
    providerError: ProviderError
    lastDeclineCode: str
    redirectUrl: str
    expiresAt: str
    pendingReason: str
    cancellationReason: Literal["requested", "expired", "provider"]
    refundId: str
    reason: str | None
    reversedAt: str
    transferId: str
    reference: str
    fromAccountId: int
    toAccountId: int
    withdrawalId: str
    awaitingApproval: Literal[True]
    destination: Destination
    returnedAt: str
    returnCode: str
    available: str
    reserved: str
    held: str
    withdrawable: str
    owed: str
    isCollection: bool
    disputeId: str
    isInquiry: bool
    withdrawnAmount: str
    disputeReference: str | None
    evidenceDueAt: str | None
    disputeUrl: str | None
    closedAt: str | None


class _Event(TypedDict):
    type: Literal[
        "payment.completed", "payment.failed", "payment.authorized", "payment.canceled", "payment.capture_failed",
        "payment.cancellation_failed", "payment.unknown", "payment.corrected", "payment.updated", "refund.completed",
        "refund.failed", "refund.unknown", "refund.corrected", "dispute.opened", "dispute.won", "dispute.lost",
        "dispute.voided", "dispute.updated", "withdrawal.completed", "withdrawal.failed", "withdrawal.unknown",
        "withdrawal.returned", "withdrawal.corrected", "webhook.test"]
    timestamp: str
    sequence: int
    data: Resource


class Event(_Event, total=False):
    """Any event. Depending on its type, it is also a PaymentEvent, RefundEvent, DisputeEvent, WithdrawalEvent or
    TestEvent."""
    id: str
    cursor: str
    delivery: Delivery


class Operation(TypedDict):
    """The operation that used an idempotency key."""
    kind: Literal["payment", "capture", "cancellation", "refund", "transfer", "withdrawal", "account"]
    status: Literal["Processing", "Unknown", "Completed", "Failed"]
    location: str
    data: Resource
