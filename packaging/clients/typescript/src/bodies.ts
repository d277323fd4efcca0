// Requests, and the main members of responses. GET /openapi.json describes them all. Amounts are decimal strings in major units.
export type Json = { [member: string]: unknown };
type Money = { amount: string; currency: string };
type Notes = { description?: string; metadata?: Record<string, string> };

export type PaymentMethod = { token: string; customer?: string };
export type PaymentRequest = Money & Notes & {
  invoiceId: number | string;
  accountId?: number;
  buyer?: Record<string, string>;
  capture?: 'automatic' | 'manual';
  checkout?: Json & { returnUrl: string; saveMethod?: boolean };
  creditAccountId?: number;
  customerId?: string;
  paymentMethod?: PaymentMethod;
  paymentType?: string;
  provider?: string;
};
export type CaptureRequest = Partial<Money>;
export type FullRefundRequest = { reason?: string; metadata?: Record<string, string> };
export type RefundRequest = FullRefundRequest & { amount: string; currency?: string };
export type WalletRequest = { currency: string; customerId?: string };
export type TransferRequest = Money & Notes & { reference: string; fromAccountId: number; toAccountId: number };
export type WithdrawalRequest = Money & Notes & {
  reference: string;
  accountId?: number;
  destination?: { token: string };
  provider?: string;
};

export type Resource = Json & { status: string; correction?: { outcome: string; amount: string; at: string } };
type Movement = Resource & Money & Notes & { createdAt: string; declineCode?: string; failureCode?: string };
export type Payment = Movement & {
  operationId: string;
  invoiceId: number | string;
  authorizedUntil?: string;
  chargedAmount?: string;
  customerId?: string;
  paymentMethod?: PaymentMethod;
  refundedAmount?: string;
};
export type Refund = Movement & { refundId: string; operationId: string; reason?: string; reversedAt?: string };
export type Transfer = Movement & TransferRequest & { transferId: string };
export type Withdrawal = Movement & { withdrawalId: string; reference: string; awaitingApproval?: true; returnCode?: string };
export type Account = Resource & WalletRequest & { accountId: number; available: string; reserved: string };
export type Dispute = Resource & Money & { disputeId: string; operationId: string };
export type Problem = Json & { type: string; title: string; status: number; detail: string; requestId: string | null };

export type Kind = 'payment' | 'capture' | 'cancellation' | 'refund' | 'account' | 'transfer' | 'withdrawal';
export type Operation = { kind: Kind; status: string; location: string; data: Resource };

/** Later releases add types: ignore those that you do not know. */
export type TekilEvent = { id: string; timestamp: string; sequence: number } & (
  | { type: `payment.${string}`; data: Payment }
  | { type: `refund.${string}`; data: Refund }
  | { type: `withdrawal.${string}`; data: Withdrawal }
  | { type: `dispute.${string}`; data: Dispute }
  | { type: 'webhook.test'; data: Json });

/** The item of each list. */
export interface Lists {
  '/accounts': Account;
  '/balances': Account;
  '/disputes': Dispute;
  '/events': TekilEvent & { cursor: string; delivery?: Json };
  '/payments': Payment;
  '/refunds': Refund;
  '/transfers': Transfer;
  '/withdrawals': Withdrawal;
  [path: `/payments/${string}/refunds`]: Refund;
  [path: `/accounts/${string}/entries`]: Json & Money;
}
