// Just enough of iyzico to lead Tekil through each of its calls, for one payment and one refund.
import utils from 'iyzipay/lib/utils.js';
import { KEYS } from './iyzico_sdk.js';
import { DROP } from './recorder.js';

export const PAYMENT_ID = '24000001';

// The package computes the signature, over the members that iyzico documents for each response.
const PAYMENT_MEMBERS = ['paymentId', 'currency', 'basketId', 'conversationId', 'paidPrice', 'price'];
const SIGNED_MEMBERS = {
  '/payment/auth': PAYMENT_MEMBERS,
  '/payment/detail': PAYMENT_MEMBERS,
  '/v2/payment/refund': ['paymentId', 'price', 'currency', 'conversationId'],
};

function signatureOf(path, result) {
  const values = SIGNED_MEMBERS[path]?.map((name) => result[name]);
  return values && utils.calculateHmacSHA256Signature(values, KEYS.secretKey);
}

/** `dropResponse` is the path whose response is lost. `fraudStatus` 0 holds the payment until the first inquiry. */
export function iyzicoStub({ dropResponse, fraudStatus = 1 } = {}) {
  const payment = { paymentId: PAYMENT_ID };
  const refunds = [];
  const handlers = {
    '/payment/auth': ({ basketId, paidPrice, currency }) =>
      Object.assign(payment, { basketId, paidPrice: Number(paidPrice), currency, fraudStatus }),
    '/payment/detail': () => ({ ...payment, paymentStatus: 'SUCCESS', fraudStatus: 1 }),
    '/v2/payment/refund': ({ conversationId, price, currency }) => {
      refunds.push({
        refundConversationId: conversationId,
        refundPrice: Number(price),
        currencyCode: currency,
        refundStatus: 1,
      });
      return { conversationId, price: Number(price), currency };
    },
    '/v2/reporting/payment/details': () => ({ payments: [{ itemTransactions: [{ refunds }] }] }),
  };
  return ({ path, body }) => {
    if (!handlers[path]) return { status: 404, body: { status: 'failure' } };
    const result = handlers[path](JSON.parse(body));
    return path === dropResponse ? DROP : { body: { status: 'success', ...result, signature: signatureOf(path, result) } };
  };
}
