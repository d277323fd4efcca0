// The types of the client's calls: those of the API's description, and what the client adds to them.
import type * as api from './schemas.js';

export type {
  AccountRequest as WalletRequest, BasketItem, Buyer, CaptureRequest, Checkout, Correction, Entry, Payment, PaymentMethod,
  PaymentRequest, PeriodReport, TransferRequest, Withdrawal, WithdrawalRequest,
} from './schemas.js';

export type Json = { [member: string]: unknown };

type Absent<Member extends PropertyKey> = { [Name in Member]?: undefined };
type MemberOf<T> = T extends unknown ? keyof T : never;
/** Lets a union of objects be read without narrowing: a member of another kind of object is undefined. */
type OneOf<T> = T extends unknown ? T & Absent<Exclude<MemberOf<api.AnyResource>, keyof T>> : never;

export type Refund = api.Refund & Absent<'description'>;
export type Transfer = api.Transfer & Absent<'correction' | 'failureCode'>;
export type Account = api.Account & Absent<'correction'>;
export type Dispute = api.Dispute & Absent<'correction'>;
export type Resource = OneOf<api.AnyResource>;
export type Problem = api.Problem & { requestId: string | null };

export type FullRefundRequest = Omit<api.RefundRequest, 'amount' | 'currency'>;
export type RefundRequest = api.RefundRequest & { amount: string };

export type Kind = api.Operation['kind'];
/** `data` is null in one case that this type leaves out: a wallet that is no longer granted to the merchant. */
export type Operation = Omit<api.Operation, 'kind' | 'data'> & (
  | { kind: 'payment' | 'capture' | 'cancellation'; data: OneOf<api.Payment> }
  | { kind: 'refund'; data: OneOf<api.Refund> }
  | { kind: 'transfer'; data: OneOf<api.Transfer> }
  | { kind: 'withdrawal'; data: OneOf<api.Withdrawal> }
  | { kind: 'account'; data: OneOf<api.Account> });

type Received<E> = E extends { data: infer Data }
  ? Omit<E, 'data'> & { id: string; data: OneOf<Data extends api.AnyResource ? Data : {}> }
  : never;
/** Later releases add types: ignore those that you do not know. */
export type TekilEvent = Received<api.AnyEvent>;

/** The item of each list. */
export interface Lists {
  '/accounts': Account;
  '/balances': Account;
  '/disputes': Dispute;
  '/events': TekilEvent & { cursor: string };
  '/payments': api.Payment;
  '/refunds': Refund;
  '/transfers': Transfer;
  '/withdrawals': api.Withdrawal;
  [path: `/payments/${string}/refunds`]: Refund;
  [path: `/accounts/${string}/entries`]: api.Entry;
}
