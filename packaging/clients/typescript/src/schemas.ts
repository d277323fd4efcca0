// Generated from resources/openapi.json by packaging/clients/generate.py. Do not edit.

/** A card that is stored at the provider. It cannot be combined with accountId. Stripe: pm_… and cus_…. iyzico:
 * cardToken and cardUserKey. A card number is rejected. */
export type PaymentMethod = {
  token: string;
  customer?: string;
};

/** The buyer of a token payment or checkout, for a provider that uses it. For a token payment, iyzico requires
 * all members except id, gsmNumber and zipCode. The buyer is erased once the payment cannot be sent again. */
export type Buyer = {
  id?: string;
  name?: string;
  surname?: string;
  identityNumber?: string;
  email?: string;
  gsmNumber?: string;
  registrationAddress?: string;
  city?: string;
  country?: string;
  zipCode?: string;
  ip?: string;
};

/** An item of the basket. Stripe ignores id, category and physical. */
export type BasketItem = {
  id?: string;
  name: string;
  category?: string;
  quantity?: number | null;
  /** The price of one unit: a decimal in major units, zero or more. The engine also accepts a JSON number. */
  price: string;
  physical?: boolean | null;
};

/** The shipping address. At iyzico, the default is the buyer's address. */
export type ShippingAddress = {
  contactName: string;
  address: string;
  city: string;
  country: string;
  zipCode?: string;
};

/** The customer enters the card on the provider's page. A checkout cannot be combined with paymentMethod or
 * accountId. An option that the provider does not support gets 400. */
export type Checkout = {
  /** The URL that the customer returns to: absolute HTTPS, or HTTP on loopback. The return does not prove that the
   * customer has paid. */
  returnUrl: string;
  /** Saves the card, so that the Completed payment has a paymentMethod. */
  saveMethod?: boolean | null;
  /** The language of the page, such as tr or en-GB. */
  locale?: string;
  /** Shown instead of the invoiceId. It cannot be combined with items. */
  productName?: string;
  /** The customer's e-mail address. */
  email?: string;
  /** The paymentMethod.customer of an earlier payment. The page lists its saved cards. */
  customer?: string;
  /** The target of the page's back link. The default is returnUrl. */
  cancelUrl?: string;
  /** The page's lifetime in seconds. */
  expiresIn?: number | null;
  /** The basket. Prices times quantities must add up to the amount. */
  items?: Array<BasketItem>;
  /** The numbers of instalments to offer. iyzico supports 1, 2, 3, 4, 6, 9 and 12, in TRY. Instalments cannot be
   * combined with manual capture or creditAccountId. */
  instalments?: Array<number>;
  /** The shipping address. At iyzico, the default is the buyer's address. */
  shippingAddress?: ShippingAddress;
};

/** Unknown or repeated members, wrong types, control characters and lone surrogates are rejected, and the error
 * names the member. An optional member that is null counts as absent. Two requests are equal if their members
 * are, regardless of order, white space, escapes and number format. The currency may be in lower case. */
export type PaymentRequest = {
  /** The merchant's identifier of the invoice. The engine also accepts a JSON integer: 7 and "7" are the same
   * invoice. */
  invoiceId: string | number;
  /** A decimal in major units, such as "1000.00": above zero, at most 10^15 minor units, and with at most the
   * currency's decimals. The engine also accepts a JSON number. */
  amount: string;
  /** The merchant's own strings of up to 500 characters, under names of 1 to 40 characters. Tabs and line breaks
   * are the only control characters allowed in a value. */
  metadata?: Record<string, string>;
  /** ISO 4217 code. */
  currency: string;
  /** The payer's account. The default is the merchant's default account. */
  accountId?: number | null;
  /** The merchant's identifier of the customer. */
  customerId?: string;
  /** An invoice can be paid once for each payment type. The default is sale. */
  paymentType?: string;
  /** Free text. */
  description?: string;
  /** The provider's name. The default is the merchant's default provider. */
  provider?: string;
  /** A card that is stored at the provider. It cannot be combined with accountId. Stripe: pm_… and cus_…. iyzico:
   * cardToken and cardUserKey. A card number is rejected. */
  paymentMethod?: PaymentMethod;
  /** The buyer of a token payment or checkout, for a provider that uses it. For a token payment, iyzico requires
   * all members except id, gsmNumber and zipCode. The buyer is erased once the payment cannot be sent again. */
  buyer?: Buyer;
  /** manual places a hold, to be captured later. The default is automatic. */
  capture?: "automatic" | "manual" | null;
  /** The customer enters the card on the provider's page. A checkout cannot be combined with paymentMethod or
   * accountId. An option that the provider does not support gets 400. */
  checkout?: Checkout;
  /** With a paymentMethod or a checkout: the wallet to top up, instead of the merchant's collection account. */
  creditAccountId?: number | null;
};

export type AccountRequest = {
  /** ISO 4217 code. */
  currency: string;
  customerId?: string;
};

export type Account = {
  accountId: number;
  /** ISO 4217 code. */
  currency: string;
  /** A decimal in major units. */
  available: string;
  /** The amount that is reserved for open payments, refunds, withdrawals and cases. */
  reserved: string;
  /** Version 2: the part of reserved that open cases hold. */
  held?: string;
  /** Version 2: the part of available that can be withdrawn now. */
  withdrawable?: string;
  /** A debt that the next credits pay first. */
  owed?: string;
  status: "open" | "closed";
  /** Present and true on the merchant's collection accounts. */
  isCollection?: boolean;
  customerId?: string;
};

export type Entry = {
  transactionId: string;
  /** Such as charge (a payment or top-up), reversal (a refund), chargeback, fee, payout, debt (incurred or repaid)
   * or funding. */
  kind: string;
  /** A decimal in major units; negative for a debit. */
  amount: string;
  /** ISO 4217 code. */
  currency: string;
  /** Its payment, if that is the merchant's. */
  operationId: string | null;
  /** Its transfer, if that is the merchant's. */
  transferId?: string;
  /** Its withdrawal, if that is the merchant's. */
  withdrawalId?: string;
  /** Version 2: the invoice of its payment, if that is the merchant's. */
  invoiceId?: string;
  /** Version 2: the provider's reference of the payout that this entry records or is deducted from. */
  payoutReference?: string;
  /** RFC 3339, in UTC, with a Z. */
  postedAt: string;
  /** Version 2: its ledger day, which may be before postedAt. */
  day?: string;
  /** Version 2: the member of the period report that includes it, such as sales or fees. */
  figure?: string;
  /** Version 2: the account's posted balance after it, in the order of the list. */
  balance?: string;
};

/** One collection account. Amounts are decimals in major units, and negative where they lower the balance. */
export type PeriodFigures = {
  accountId: number;
  /** ISO 4217 code. */
  currency: string;
  /** The posted balance at the start: available and reserved. */
  openingBalance: string;
  /** Payments received. */
  sales: string;
  /** Refunds, less those that failed later. */
  refunds: string;
  /** Chargebacks, less those that were won. */
  disputes: string;
  /** Providers' fees that the merchant pays. */
  fees: string;
  /** Zero for a merchant, whose balance a provider's reserve does not lower. */
  reserves: string;
  /** Currency conversions. */
  conversions: string;
  /** Providers' payouts to the merchant's bank account. */
  payouts: string;
  /** Withdrawals, less those that were returned. */
  withdrawals: string;
  /** Transfers, and payments made from this account. */
  transfers: string;
  /** Credits by the operator. */
  funding: string;
  /** Zero for a merchant: other systems' traffic at a provider. */
  otherTraffic: string;
  /** Providers' adjustments, journal entries and moves from suspense. */
  adjustments: string;
  /** Debts incurred, less those repaid. */
  debts: string;
  /** Reversals of the postings of voided settlement files. */
  voids: string;
  /** The opening balance plus all figures from sales to voids. */
  closingBalance: string;
  /** Payouts that were sent to the merchant and not yet at its bank when the period ended. It is not part of the
   * sum. */
  inTransit: string;
};

export type PeriodReport = {
  /** A day in the ledger's time zone. */
  from: string;
  /** A day in the ledger's time zone. */
  to: string;
  /** RFC 3339, in UTC, with a Z. */
  startsAt: string;
  /** RFC 3339, in UTC, with a Z. */
  endsAt: string;
  /** The last day is closed, so the figures are final. */
  isClosed: boolean;
  accounts: Array<PeriodFigures>;
};

export type Dispute = {
  disputeId: string;
  /** The identifier of a payment, refund, transfer or withdrawal: a UUID of version 7. */
  operationId: string;
  invoiceId: string;
  /** Voided: the settlement file that reported it was voided. */
  status: "Open" | "Won" | "Lost" | "Voided";
  /** True if the issuer has only requested information, and has withdrawn no money. */
  isInquiry: boolean;
  /** A decimal in major units. */
  amount: string;
  /** The amount that the provider has withdrawn and not returned. */
  withdrawnAmount: string;
  /** ISO 4217 code. */
  currency: string;
  /** The provider's code or text. */
  reason: string | null;
  /** The provider's id. */
  disputeReference: string | null;
  /** The deadline for evidence. */
  evidenceDueAt: string | null;
  /** Where to submit evidence. */
  disputeUrl: string | null;
  /** RFC 3339, in UTC, with a Z. */
  createdAt: string;
  /** Null while it is open. */
  closedAt: string | null;
};

export type DisputePage = {
  disputes: Array<Dispute>;
  /** Null on the last page. */
  nextCursor: string | null;
};

export type EntryPage = {
  entries: Array<Entry>;
  /** Null on the last page. */
  nextCursor: string | null;
};

/** Version 2, in reads and events: the provider revised the outcome. This overrides status, which does not
 * change. */
export type Correction = {
  outcome: "Completed" | "Failed" | "Returned";
  /** The amount that moved. For Failed and Returned, the original amount. */
  amount: string;
  /** RFC 3339, in UTC, with a Z. */
  at: string;
  /** On a Failed refund that was paid after all: the Completed refund that records it. Count the money once. */
  bookedRefundId?: string;
};

/** Version 2: the provider's explanation of provider_refused, or a gateway's of a decline. The message is for
 * developers, not customers. */
export type ProviderError = {
  code?: string;
  message?: string;
  parameter?: string;
  requestId?: string;
};

/** A refund's state. correction and reversedAt override status. */
export type Refund = {
  /** The identifier of a payment, refund, transfer or withdrawal: a UUID of version 7. */
  refundId: string;
  /** The refunded payment. */
  operationId: string;
  /** Processing: in progress. Unknown: the provider's outcome is not known yet. Both reduce the payment's
   * refundable amount. Completed: refunded once. Failed: not refunded, so the amount can be refunded again. */
  status: "Processing" | "Unknown" | "Completed" | "Failed";
  /** In major units, always with the currency's decimals. */
  amount: string;
  /** ISO 4217 code. */
  currency: string;
  /** The provider's identifier of the operation, or null if it has not returned one. */
  providerReference: string | null;
  /** RFC 3339, in UTC, with a Z. */
  createdAt: string;
  /** Null while the refund is Processing or Unknown. */
  completedAt: string | null;
  /** The merchant's own strings of up to 500 characters, under names of 1 to 40 characters. Tabs and line breaks
   * are the only control characters allowed in a value. */
  metadata?: Record<string, string>;
  /** Free text. */
  reason?: string;
  /** Version 2, only if Completed or Failed: the revised outcome. */
  correction?: Correction;
  /** Only if Completed: the provider failed the refund later, and operators reversed it. Never in a replayed
   * response. */
  reversedAt?: string;
  /** The cause of a decline: the provider's code, or insufficient_funds. A Failed refund has this or failureCode. */
  declineCode?: string;
  /** The cause of a failure without a decline: not_sent, provider_refused or not_refunded. */
  failureCode?: string;
  /** Present if it is Failed and has no correction. */
  retry?: "new-key";
  /** Version 2: the issuer's approval code. Present if the status is Authorized or Completed, and a gateway
   * returned one. */
  authorizationCode?: string;
  /** Version 2: the provider's explanation of provider_refused, or a gateway's of a decline. The message is for
   * developers, not customers. */
  providerError?: ProviderError;
  /** Version 2: why the provider keeps an Unknown operation pending. processing, review, customer_action,
   * insufficient_funds, in_transit, bank_debit, bank_transfer, credit_approval, or the provider's own code. */
  pendingReason?: string;
};

export type RefundPage = {
  refunds: Array<Refund>;
  /** Null on the last page. */
  nextCursor: string | null;
};

/** A payment's state. correction overrides status. */
export type Payment = {
  /** The identifier of a payment, refund, transfer or withdrawal: a UUID of version 7. */
  operationId: string;
  /** Processing: in progress. Unknown: the provider's outcome is not known yet, and the customer may have been
   * charged. AwaitingCustomer: the customer has not yet paid on the provider's page. Authorized: the money is
   * held. Completed: charged once. Failed and Canceled: not charged, and the invoice can be paid with another key. */
  status: "Processing" | "Unknown" | "AwaitingCustomer" | "Authorized" | "Completed" | "Failed" | "Canceled";
  /** The invoice as the request sent it: a string, or an integer if the request had one. It has no type, so that a
   * generated client can read both. */
  invoiceId: string | number;
  /** In major units, always with the currency's decimals. */
  amount: string;
  /** ISO 4217 code. */
  currency: string;
  /** The provider's identifier of the operation, or null if it has not returned one. */
  providerReference: string | null;
  /** RFC 3339, in UTC, with a Z. */
  createdAt: string;
  /** Null unless the payment is Completed, Failed or Canceled. */
  completedAt: string | null;
  /** Only in a GET of a Completed payment, once a refund has completed. */
  refundedAmount?: string;
  /** Only if Completed: the captured amount including any surcharge, or the amount that operators confirmed if the
   * provider charged less. */
  chargedAmount?: string;
  /** With manual capture: when the hold expires. Always present if Authorized, and never if AwaitingCustomer or
   * Failed. */
  authorizedUntil?: string;
  /** Only if Completed: the card that a checkout saved. */
  paymentMethod?: PaymentMethod;
  /** The merchant's own strings of up to 500 characters, under names of 1 to 40 characters. Tabs and line breaks
   * are the only control characters allowed in a value. */
  metadata?: Record<string, string>;
  /** Version 2, in reads and events. Absent after an erasure. */
  customerId?: string;
  /** Version 2, in reads and events. */
  paymentType?: string;
  /** Version 2, in reads and events. Absent after an erasure. */
  description?: string;
  /** Version 2, in reads and events. */
  provider?: string;
  /** Version 2, in reads and events: the account that pays. */
  accountId?: number;
  /** Version 2, in reads and events: the wallet of a top-up. */
  creditAccountId?: number;
  /** Version 2, only if Completed: the provider's reported fees that the merchant pays, in major units. */
  fee?: string;
  /** Version 2: the currency of fee. */
  feeCurrency?: string;
  /** Version 2, only if Completed, Failed or Canceled: the revised outcome. */
  correction?: Correction;
  /** Version 2, only if Completed: the number of instalments that the customer chose. */
  instalments?: number;
  /** Version 2, only if Completed: the surcharge for instalments. chargedAmount includes it. */
  surcharge?: string;
  /** The cause of a decline: the provider's code, insufficient_funds or account_closed. A Failed payment has this
   * or failureCode, and so does the payment of a refused capture or cancellation. */
  declineCode?: string;
  /** The cause of a failure without a decline: not_sent, provider_refused, not_charged, expired for an unpaid
   * checkout, or not_executed for a capture or cancellation. */
  failureCode?: string;
  /** Present if the payment is Failed and has no correction, and in the 402 of a capture or cancellation. */
  retry?: "new-key";
  /** Version 2: the issuer's approval code. Present if the status is Authorized or Completed, and a gateway
   * returned one. */
  authorizationCode?: string;
  /** Version 2: the provider's explanation of provider_refused, or a gateway's of a decline. The message is for
   * developers, not customers. */
  providerError?: ProviderError;
  /** Version 2: why the latest attempt on an unpaid checkout page failed. */
  lastDeclineCode?: string;
  /** The provider's payment page. While the payment is AwaitingCustomer, send the customer there. */
  redirectUrl?: string;
  /** When the payment page expires. */
  expiresAt?: string;
  /** Version 2: why the provider keeps an Unknown operation pending. processing, review, customer_action,
   * insufficient_funds, in_transit, bank_debit, bank_transfer, credit_approval, or the provider's own code. */
  pendingReason?: string;
  /** Present if and only if the payment is Canceled. */
  cancellationReason?: "requested" | "expired" | "provider";
};

export type PaymentPage = {
  payments: Array<Payment>;
  /** Null on the last page. An earlier page can be short or empty. */
  nextCursor: string | null;
};

export type Transfer = {
  /** The identifier of a payment, refund, transfer or withdrawal: a UUID of version 7. */
  transferId: string;
  /** The merchant's identifier of the transfer or withdrawal. It can be used again only after a failure. */
  reference: string;
  status: "Completed" | "Failed";
  fromAccountId: number;
  toAccountId: number;
  /** In major units, always with the currency's decimals. */
  amount: string;
  /** The merchant's own strings of up to 500 characters, under names of 1 to 40 characters. Tabs and line breaks
   * are the only control characters allowed in a value. */
  metadata?: Record<string, string>;
  /** ISO 4217 code. */
  currency: string;
  description?: string;
  declineCode?: "insufficient_funds";
  retry?: "new-key";
  /** RFC 3339, in UTC, with a Z. */
  createdAt: string;
};

export type TransferPage = {
  transfers: Array<Transfer>;
  /** Null on the last page. An earlier page can be short or empty. */
  nextCursor: string | null;
};

/** The provider's token for a bank account. Optional only at Stripe. */
export type Destination = {
  token: string;
};

export type Withdrawal = {
  /** The identifier of a payment, refund, transfer or withdrawal: a UUID of version 7. */
  withdrawalId: string;
  /** The merchant's identifier of the transfer or withdrawal. It can be used again only after a failure. */
  reference: string;
  /** Returned follows Completed, and is never in a replayed response. */
  status: "Processing" | "Unknown" | "Completed" | "Failed" | "Returned";
  /** Present and true while the withdrawal awaits approval. Nothing has been sent to the provider. */
  awaitingApproval?: true;
  /** Null until the default account has been chosen. */
  accountId: number | null;
  /** In major units, always with the currency's decimals. */
  amount: string;
  /** The merchant's own strings of up to 500 characters, under names of 1 to 40 characters. Tabs and line breaks
   * are the only control characters allowed in a value. */
  metadata?: Record<string, string>;
  /** ISO 4217 code. */
  currency: string;
  provider: string;
  /** The provider's token for a bank account. Optional only at Stripe. */
  destination?: Destination;
  /** The provider's identifier of the operation, or null if it has not returned one. */
  providerReference: string | null;
  description?: string;
  /** The provider's code, insufficient_funds or returned. */
  declineCode?: string;
  /** rejected, approval_expired, not_approved, not_sent, provider_refused or not_paid. */
  failureCode?: string;
  /** Present if it is Failed and has no correction. */
  retry?: "new-key";
  /** RFC 3339, in UTC, with a Z. */
  returnedAt?: string;
  /** The bank's reason, if it returned one. */
  returnCode?: string;
  /** Version 2: why the provider keeps an Unknown operation pending. processing, review, customer_action,
   * insufficient_funds, in_transit, bank_debit, bank_transfer, credit_approval, or the provider's own code. */
  pendingReason?: string;
  /** Version 2, in reads and events: the provider revised the outcome. This overrides status, which does not
   * change. */
  correction?: Correction;
  /** RFC 3339, in UTC, with a Z. */
  createdAt: string;
  /** Null while the withdrawal is Processing or Unknown. */
  completedAt: string | null;
  /** Version 2: the issuer's approval code. Present if the status is Authorized or Completed, and a gateway
   * returned one. */
  authorizationCode?: string;
  /** Version 2: the provider's explanation of provider_refused, or a gateway's of a decline. The message is for
   * developers, not customers. */
  providerError?: ProviderError;
};

export type WithdrawalPage = {
  withdrawals: Array<Withdrawal>;
  /** Null on the last page. An earlier page can be short or empty. */
  nextCursor: string | null;
};

export type BalancePage = {
  balances: Array<Account>;
  /** Null on the last page. An earlier page can be short or empty. */
  nextCursor: string | null;
};

export type AccountPage = {
  accounts: Array<Account>;
  /** Null on the last page. An earlier page can be short or empty. */
  nextCursor: string | null;
};

/** The operation that used an idempotency key. */
export type Operation = {
  kind: "payment" | "capture" | "cancellation" | "refund" | "transfer" | "withdrawal" | "account";
  /** The outcome of the key's own request. A checkout's is Completed once its page exists, so only data shows
   * whether a payment is paid. */
  status: "Processing" | "Unknown" | "Completed" | "Failed";
  location: string;
  /** The object that a GET of location returns now: a Payment for the kinds payment, capture and cancellation, and
   * otherwise a Refund, Transfer, Withdrawal or Account. Null only for a wallet that is no longer granted to the
   * merchant. */
  data: Record<string, unknown> | null;
};

export type OperationPage = {
  operations: Array<Operation>;
  /** Null on the last page. An earlier page can be short or empty. */
  nextCursor: string | null;
};

/** Only under /events, if the event was queued for a webhook endpoint. */
export type Delivery = {
  status: "pending" | "delivered" | "failed";
  attempts: number;
  lastError?: string;
  /** RFC 3339, in UTC, with a Z. */
  nextAttemptAt?: string;
};

/** Any event. Depending on its type, it is also a PaymentEvent, RefundEvent, DisputeEvent, WithdrawalEvent or
 * TestEvent. */
export type Event = {
  /** Such as payment.completed. Version 1 lacks the corrected, updated, capture_failed and cancellation_failed
   * types. Version 2 may gain more: acknowledge and ignore unknown types. */
  type: string;
  /** RFC 3339, in UTC, with a Z. */
  timestamp: string;
  /** Increases within a payment, with gaps. */
  sequence: number;
  /** The Payment, Refund, Dispute or Withdrawal that the first word of type names. */
  data: Record<string, unknown>;
  /** Only under /events. A webhook has it in its webhook-id header. */
  id?: string;
  /** Only under /events. With it, the list continues after this event. */
  cursor?: string;
  /** Only under /events, if the event was queued for a webhook endpoint. */
  delivery?: Delivery;
};

export type EventPage = {
  events: Array<Event>;
  /** Null on the last page. An earlier page can be short or empty. */
  nextCursor: string | null;
};

/** An Event of a payment. With payment.completed, payment.failed, payment.authorized and payment.canceled, the
 * payment has that status. With payment.capture_failed and payment.cancellation_failed, it has the cause of the
 * refusal. */
export type PaymentEvent = {
  type: "payment.completed" | "payment.failed" | "payment.authorized" | "payment.canceled" | "payment.capture_failed" |
    "payment.cancellation_failed" | "payment.unknown" | "payment.corrected" | "payment.updated";
  /** RFC 3339, in UTC, with a Z. */
  timestamp: string;
  /** Increases within a payment, with gaps. */
  sequence: number;
  /** A payment's state. correction overrides status. */
  data: Payment;
  /** Only under /events. A webhook has it in its webhook-id header. */
  id?: string;
  /** Only under /events. With it, the list continues after this event. */
  cursor?: string;
  /** Only under /events, if the event was queued for a webhook endpoint. */
  delivery?: Delivery;
};

/** An Event of a refund. */
export type RefundEvent = {
  type: "refund.completed" | "refund.failed" | "refund.unknown" | "refund.corrected";
  /** RFC 3339, in UTC, with a Z. */
  timestamp: string;
  /** Increases within a payment, with gaps. */
  sequence: number;
  /** A refund's state. correction and reversedAt override status. */
  data: Refund;
  /** Only under /events. A webhook has it in its webhook-id header. */
  id?: string;
  /** Only under /events. With it, the list continues after this event. */
  cursor?: string;
  /** Only under /events, if the event was queued for a webhook endpoint. */
  delivery?: Delivery;
};

/** An Event of a dispute. */
export type DisputeEvent = {
  type: "dispute.opened" | "dispute.won" | "dispute.lost" | "dispute.voided" | "dispute.updated";
  /** RFC 3339, in UTC, with a Z. */
  timestamp: string;
  /** Increases within a payment, with gaps. */
  sequence: number;
  data: Dispute;
  /** Only under /events. A webhook has it in its webhook-id header. */
  id?: string;
  /** Only under /events. With it, the list continues after this event. */
  cursor?: string;
  /** Only under /events, if the event was queued for a webhook endpoint. */
  delivery?: Delivery;
};

/** An Event of a withdrawal. */
export type WithdrawalEvent = {
  type: "withdrawal.completed" | "withdrawal.failed" | "withdrawal.unknown" | "withdrawal.returned" |
    "withdrawal.corrected";
  /** RFC 3339, in UTC, with a Z. */
  timestamp: string;
  /** Increases within a payment, with gaps. */
  sequence: number;
  data: Withdrawal;
  /** Only under /events. A webhook has it in its webhook-id header. */
  id?: string;
  /** Only under /events. With it, the list continues after this event. */
  cursor?: string;
  /** Only under /events, if the event was queued for a webhook endpoint. */
  delivery?: Delivery;
};

/** The Event that POST /events/test sends. */
export type TestEvent = {
  type: "webhook.test";
  /** RFC 3339, in UTC, with a Z. */
  timestamp: string;
  /** Increases within a payment, with gaps. */
  sequence: number;
  data: Record<string, unknown>;
  /** Only under /events. A webhook has it in its webhook-id header. */
  id?: string;
  /** Only under /events. With it, the list continues after this event. */
  cursor?: string;
  /** Only under /events, if the event was queued for a webhook endpoint. */
  delivery?: Delivery;
};

export type CaptureRequest = {
  /** A decimal in major units, up to the authorized amount, which is the default. The rest is released. The engine
   * also accepts a JSON number. */
  amount?: string;
  /** ISO 4217 code. */
  currency?: string;
};

export type CancellationRequest = {
};

/** Without amount and currency, the request refunds the whole remaining amount. Omit amount for that, because
 * null gets 400. */
export type RefundRequest = {
  /** A decimal in major units of the payment's currency: above zero, and at most the refundable amount. The engine
   * also accepts a JSON number. */
  amount?: string;
  /** The merchant's own strings of up to 500 characters, under names of 1 to 40 characters. Tabs and line breaks
   * are the only control characters allowed in a value. */
  metadata?: Record<string, string>;
  /** ISO 4217 code. */
  currency?: string;
  /** Free text. */
  reason?: string;
};

export type TransferRequest = {
  /** The merchant's identifier of the transfer or withdrawal. It can be used again only after a failure. */
  reference: string;
  fromAccountId: number;
  toAccountId: number;
  /** A decimal in major units, above zero. The engine also accepts a JSON number. */
  amount: string;
  /** The merchant's own strings of up to 500 characters, under names of 1 to 40 characters. Tabs and line breaks
   * are the only control characters allowed in a value. */
  metadata?: Record<string, string>;
  /** ISO 4217 code. */
  currency: string;
  description?: string;
};

export type WithdrawalRequest = {
  /** The merchant's identifier of the transfer or withdrawal. It can be used again only after a failure. */
  reference: string;
  /** Default: the collection account of this currency. */
  accountId?: number | null;
  /** A decimal in major units, above zero. The engine also accepts a JSON number. */
  amount: string;
  /** The merchant's own strings of up to 500 characters, under names of 1 to 40 characters. Tabs and line breaks
   * are the only control characters allowed in a value. */
  metadata?: Record<string, string>;
  /** ISO 4217 code. */
  currency: string;
  /** Default: the merchant's provider. */
  provider?: string;
  /** The provider's token for a bank account. Optional only at Stripe. */
  destination?: Destination;
  description?: string;
};

/** An error (RFC 9457). GET /problems/{name} explains each type. */
export type Problem = {
  /** The stable name of the error. */
  type: "/problems/key-missing" | "/problems/key-invalid" | "/problems/request-invalid" | "/problems/amount-invalid" |
    "/problems/currency-invalid" | "/problems/unauthorized" | "/problems/forbidden" | "/problems/not-found" |
    "/problems/method-not-allowed" | "/problems/request-timeout" | "/problems/payload-too-large" |
    "/problems/unsupported-media-type" | "/problems/expectation-failed" | "/problems/payload-mismatch" |
    "/problems/key-in-flight" | "/problems/duplicate-operation" | "/problems/key-expired" | "/problems/cursor-expired" |
    "/problems/not-refundable" | "/problems/refund-exceeds" | "/problems/wrong-status" | "/problems/capture-exceeds" |
    "/problems/rate-limited" | "/problems/headers-too-large" | "/problems/internal" | "/problems/overloaded" |
    "/problems/database-unavailable" | "/problems/provider-unavailable" | "/problems/outgoing-paused" |
    "/problems/draining";
  title: string;
  /** The HTTP status. */
  status: number;
  /** The cause and the next step, in English. */
  detail: string;
  /** same-key: retry with the same key, after correcting the request or waiting for Retry-After. new-key: the key
   * is used or invalid, so a new operation needs another key. never: a retry cannot succeed. */
  retry: "same-key" | "new-key" | "never";
  /** Present with duplicate-operation: the existing operation. */
  operationId?: string;
  /** Present with duplicate-operation and key-expired: the path of the existing object. */
  location?: string;
  /** Version 2, with duplicate-operation: the existing operation's amount. */
  existingAmount?: string;
  /** Version 2, with duplicate-operation: the existing operation's currency. */
  existingCurrency?: string;
  /** Version 2, with duplicate-operation: whether the existing operation has another amount or currency than this
   * request. */
  amountDiffers?: boolean;
};

export type AnyResource = Payment | Refund | Transfer | Withdrawal | Account | Dispute;
export type AnyEvent = PaymentEvent | RefundEvent | DisputeEvent | WithdrawalEvent | TestEvent;
