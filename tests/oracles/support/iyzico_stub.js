// Just enough of iyzico to lead Tekil through each of its calls, for one payment and one refund.
import utils from 'iyzipay/lib/utils.js';
import { KEYS } from './iyzico_sdk.js';
import { DROP } from './recorder.js';

export const PAYMENT_ID = '24000001';
export const TOKEN = 'form-token';
const FORMS = '/payment/iyzipos/checkoutform';

// The package computes the signature, over the members that iyzico documents for each response.
const PAYMENT_MEMBERS = ['paymentId', 'currency', 'basketId', 'conversationId', 'paidPrice', 'price'];
const SIGNED_MEMBERS = {
  '/payment/auth': PAYMENT_MEMBERS,
  '/payment/preauth': PAYMENT_MEMBERS,
  '/payment/postauth': PAYMENT_MEMBERS,
  '/payment/detail': PAYMENT_MEMBERS,
  [`${FORMS}/initialize/auth/ecom`]: ['conversationId', 'token'],
  [`${FORMS}/initialize/preauth/ecom`]: ['conversationId', 'token'],
  [`${FORMS}/auth/ecom/detail`]: ['paymentStatus', ...PAYMENT_MEMBERS, 'token'],
  '/v2/payment/refund': ['paymentId', 'price', 'currency', 'conversationId'],
};

function signatureOf(path, result) {
  const values = SIGNED_MEMBERS[path]?.map((name) => result[name]);
  return values && utils.calculateHmacSHA256Signature(values, KEYS.secretKey);
}

/** `dropResponse` is the path whose response is lost. `fraudStatus` 0 holds the payment until the first inquiry. */
export function iyzicoStub({ dropResponse, fraudStatus = 1, formStatus = 'SUCCESS' } = {}) {
  const payment = { paymentId: PAYMENT_ID };
  const refunds = [];
  const cancels = [];
  const pay = (phase) => ({ basketId, paidPrice, currency }) =>
    Object.assign(payment, { basketId, paidPrice: Number(paidPrice), currency, fraudStatus, phase });
  const openForm = (phase) => (form) => {
    pay(phase)(form);
    return { conversationId: form.conversationId, token: TOKEN, paymentPageUrl: 'https://pay.example/1' };
  };
  const handlers = {
    '/payment/auth': pay('AUTH'),
    '/payment/preauth': pay('PRE_AUTH'),
    '/payment/postauth': ({ paidPrice }) => Object.assign(payment, { paidPrice: Number(paidPrice), phase: 'POST_AUTH' }),
    '/payment/cancel': ({ conversationId }) => {
      const { paidPrice, currency } = payment;
      cancels.push({ cancelConversationId: conversationId, refundPrice: paidPrice, currencyCode: currency, refundStatus: 1 });
      return { paymentId: PAYMENT_ID, price: paidPrice, currency };
    },
    [`${FORMS}/initialize/auth/ecom`]: openForm('AUTH'),
    [`${FORMS}/initialize/preauth/ecom`]: openForm('PRE_AUTH'),
    [`${FORMS}/auth/ecom/detail`]: () => ({ ...payment, token: TOKEN, paymentStatus: formStatus }),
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
    '/v2/reporting/payment/details': () => ({ payments: [{ cancels, itemTransactions: [{ refunds }] }] }),
  };
  return ({ path, body }) => {
    if (!handlers[path]) return { status: 404, body: { status: 'failure' } };
    const result = handlers[path](JSON.parse(body));
    return path === dropResponse ? DROP : { body: { status: 'success', ...result, signature: signatureOf(path, result) } };
  };
}
