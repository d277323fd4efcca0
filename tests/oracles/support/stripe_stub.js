// Just enough of Stripe to lead Tekil through each of its calls, for one payment, one refund and one payout.
import { DROP } from './recorder.js';

export const INTENT = 'pi_oracle';
export const SESSION = 'cs_oracle';
export const REFUND = 're_oracle';
export const PAYOUT = 'po_oracle';

const CALLS = {
  'POST /v1/payment_intents': 'create',
  [`POST /v1/payment_intents/${INTENT}/confirm`]: 'confirm',
  [`POST /v1/payment_intents/${INTENT}/cancel`]: 'cancel',
  [`GET /v1/payment_intents/${INTENT}`]: 'retrieve',
  'GET /v1/payment_intents/search': 'search',
  [`POST /v1/payment_intents/${INTENT}/capture`]: 'capture',
  'POST /v1/checkout/sessions': 'createSession',
  [`GET /v1/checkout/sessions/${SESSION}`]: 'retrieveSession',
  [`POST /v1/checkout/sessions/${SESSION}/expire`]: 'expireSession',
  'POST /v1/refunds': 'refund',
  'GET /v1/refunds': 'listRefunds',
  [`GET /v1/refunds/${REFUND}`]: 'retrieveRefund',
  'POST /v1/payouts': 'payOut',
  'GET /v1/payouts': 'listPayouts',
  [`GET /v1/payouts/${PAYOUT}`]: 'retrievePayout',
};

const MISSING = { status: 404, body: { error: { type: 'invalid_request_error', code: 'resource_missing' } } };

const totalOf = (form) => [...form].filter(([name]) => name.endsWith('[quantity]')).reduce((sum, [name, quantity]) =>
  sum + quantity * form.get(name.replace('[quantity]', '[price_data][unit_amount]')), 0);

/**
 * The options name the call whose request or response is lost, the call whose first key replays a 500, and the status
 * that a call reports.
 */
export function stripeStub(options = {}) {
  const { dropRequest, dropResponse, confirmStatus = 'succeeded', refundStatus = 'succeeded' } = options;
  const intent = { id: INTENT, object: 'payment_intent' };
  let { dropFirstResponse } = options;
  const session = { id: SESSION, object: 'checkout.session', status: 'open', url: 'https://pay.example/1' };
  const refund = { id: REFUND, object: 'refund', payment_intent: INTENT };
  const payout = { id: PAYOUT, object: 'payout', automatic: false, status: options.payoutStatus ?? 'paid' };
  const membersOf = (form) => ({
    amount: Number(form.get('amount')),
    metadata: { operation_id: form.get('metadata[operation_id]') },
  });
  const handlers = {
    create: (form) =>
      Object.assign(intent, membersOf(form), { currency: form.get('currency'), status: 'requires_confirmation' }),
    confirm: () => Object.assign(intent, { status: confirmStatus }),
    cancel: () => Object.assign(intent, { status: 'canceled' }),
    retrieve: () => intent,
    search: () => ({ object: 'search_result', data: [intent] }),
    capture: (form) =>
      Object.assign(intent, { status: 'succeeded', amount_received: Number(form.get('amount_to_capture')) }),
    createSession: (form) => Object.assign(session, {
      metadata: membersOf(form).metadata,
      currency: form.get('line_items[0][price_data][currency]'),
      amount_total: totalOf(form),
    }),
    retrieveSession: () => ({
      ...session,
      status: 'complete',
      payment_intent: { ...intent, amount: session.amount_total, currency: session.currency, status: 'requires_capture' },
    }),
    expireSession: () => Object.assign(session, { status: 'expired' }),
    refund: (form) => Object.assign(refund, membersOf(form), { currency: intent.currency, status: refundStatus }),
    listRefunds: () => ({ object: 'list', data: [refund] }),
    retrieveRefund: () => ({ ...refund, status: 'succeeded' }),
    payOut: (form) => Object.assign(payout, membersOf(form), { currency: form.get('currency') }),
    listPayouts: () => ({ object: 'list', has_more: false, data: [payout] }),
    retrievePayout: () => ({ ...payout, status: 'paid' }),
  };
  let spentKey;
  const respond = ({ method, path, headers, body }) => {
    const call = CALLS[`${method} ${path}`];
    if (!call) return MISSING;
    if (call === dropRequest) return DROP;
    if (call === options.replayError && [undefined, headers['idempotency-key']].includes(spentKey)) {
      const replayed = spentKey ? { 'Idempotent-Replayed': 'true' } : {};
      spentKey = headers['idempotency-key'];
      return { status: 500, headers: replayed, body: { error: { type: 'api_error' } } };
    }
    const result = handlers[call](new URLSearchParams(body));
    if (call !== dropResponse && call !== dropFirstResponse) return { body: result };
    dropFirstResponse = undefined;
    return DROP;
  };
  return { intent, respond };
}
