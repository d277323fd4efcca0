// The results of a write, and the rules that derive one from an object's current state.
import type { Correction, Kind, Payment, Problem, Resource } from './bodies.js';

export type Result<T> =
  /** The operation took effect, once. */
  | { outcome: 'succeeded'; data: T }
  /**
   * The operation was declined, canceled, returned or reversed. Another attempt needs a new key.
   * After a capture or cancellation, `data` is the payment, which may still be held or be paid.
   */
  | { outcome: 'failed'; data: T }
  /** Not known yet: money may have moved. Repeat the call later, with the same key and request. */
  | { outcome: 'pending'; reason: string; latest?: T }
  /** The request was refused, or the provider is unavailable, and the key is unused. Keep the key for a retry. */
  | { outcome: 'rejected'; problem: Problem }
  /** The key, invoice or reference belongs to another request, which may have moved money. */
  | { outcome: 'conflict'; existing: Resource };

export type PaymentResult<T = Payment> =
  | Result<T>
  /** The money is held, not paid. Capture or cancel the payment. */
  | { outcome: 'authorized'; data: T }
  /** Send the customer to the payment page. */
  | { outcome: 'awaitingCustomer'; redirectUrl: string; data: T };

export type AnyResult = PaymentResult<Resource>;

export const pending = (reason: string, latest?: Resource): AnyResult => ({ outcome: 'pending', reason, latest });
export const conflict = (existing: Resource): AnyResult => ({ outcome: 'conflict', existing });

type Correctable = { status: string; correction?: { outcome: string }; reversedAt?: unknown };

/** The status of a payment, refund, transfer or withdrawal, after any correction or reversal. */
export function statusOf<T extends Correctable>(data: T): T['status'] | Correction['outcome'] {
  if (data.correction) return data.correction.outcome as Correction['outcome'];
  return data.reversedAt ? 'Failed' : data.status;
}

export function classify(kind: Kind, data: Resource): AnyResult {
  const status = statusOf(data);
  if (kind === 'account' || status === 'Completed') return { outcome: 'succeeded', data };
  if (['Failed', 'Canceled', 'Returned'].includes(status)) return { outcome: 'failed', data };
  if (kind === 'payment' && status === 'Authorized') return { outcome: 'authorized', data };
  if (kind === 'payment' && status === 'AwaitingCustomer' && typeof data.redirectUrl === 'string') {
    return { outcome: 'awaitingCustomer', redirectUrl: data.redirectUrl, data };
  }
  if (data.awaitingApproval) return pending(`the ${kind} awaits approval`, data);
  return pending(`the ${kind} is ${status}`, data);
}

/** A capture or cancellation has a status of its own, because a refused one leaves the payment unchanged. */
export function classifyStep(kind: Kind, stepStatus: string, data: Resource): AnyResult {
  const status = statusOf(data);
  if (stepStatus === 'Failed' && ['Authorized', 'AwaitingCustomer'].includes(status)) return { outcome: 'failed', data };
  if (!['Completed', 'Failed'].includes(stepStatus) || !['Completed', 'Failed', 'Canceled'].includes(status)) {
    return pending(`the ${kind} is ${stepStatus}, and the payment is ${status}`, data);
  }
  if ((status === 'Completed') !== (kind === 'capture')) return { outcome: 'failed', data };
  return stepStatus === 'Completed' ? { outcome: 'succeeded', data } : conflict(data);
}
