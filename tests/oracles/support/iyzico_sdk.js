// The calls that Tekil makes, written for the official package. Its request models drop unknown members and
// decide the members' order and the prices' format.
import assert from 'node:assert/strict';
import { isIP } from 'node:net';
import Iyzipay from 'iyzipay';
import utils from 'iyzipay/lib/utils.js';

export const KEYS = { apiKey: 'oracle-api-key', secretKey: 'oracle-secret-key' };

function orderOf(operationId, { invoiceId, amount, currency, buyer }, buyerId) {
  return {
    price: amount,
    paidPrice: amount,
    currency: Iyzipay.CURRENCY[currency],
    basketId: operationId,
    buyer: { id: buyerId, ...buyer },
    billingAddress: { ...buyer, contactName: `${buyer.name} ${buyer.surname}`, address: buyer.registrationAddress },
    basketItems: [{
      id: invoiceId,
      name: invoiceId,
      category1: 'Payment',
      itemType: Iyzipay.BASKET_ITEM_TYPE.VIRTUAL,
      price: amount,
    }],
  };
}

/** Each call takes its random key from Tekil's request at the same position, so the signatures can be compared. */
export function iyzicoSdk(recorder, keys = KEYS) {
  const iyzipay = new Iyzipay({ uri: recorder.url, ...keys });
  const next = () => recorder.fromTekil[recorder.fromSdk.length];
  const engineAddress = () => {
    const { ip } = JSON.parse(next().body);
    assert.ok(isIP(ip), `not an address: ${ip}`);
    return ip;
  };
  const call = (resource, method, conversationId, request) => new Promise((resolve, reject) => {
    utils.generateRandomString = () => next().headers['x-iyzi-rnd'];
    resource[method]({ locale: Iyzipay.LOCALE.EN, conversationId, ...request },
      (error) => (error ? reject(error) : resolve()));
  });
  return {
    pay: (operationId, payment) =>
      call(payment.capture ? iyzipay.paymentPreAuth : iyzipay.payment, 'create', operationId, {
        ...orderOf(operationId, payment, payment.paymentMethod.customer),
        installment: 1,
        paymentCard: { cardUserKey: payment.paymentMethod.customer, cardToken: payment.paymentMethod.token },
      }),
    openForm: (operationId, payment, callbackUrl, options = {}) => {
      const order = orderOf(operationId, payment, operationId);
      const resource = payment.capture ? iyzipay.checkoutFormInitializePreAuth : iyzipay.checkoutFormInitialize;
      return call(resource, 'create', operationId, { ...order, locale: Iyzipay.LOCALE.TR, callbackUrl, forceThreeDS: 1,
        shippingAddress: order.billingAddress, enabledInstallments: [1], ...options });
    },
    storeCard: (id, email, card) => call(iyzipay.card, 'create', id, { email, card }),
    deleteCard: (id, card) => call(iyzipay.card, 'delete', id, card),
    retrieveForm: (operationId, token) => call(iyzipay.checkoutForm, 'retrieve', operationId, { token }),
    capture: (captureId, paymentId, paidPrice, currency) =>
      call(iyzipay.paymentPostAuth, 'create', captureId, { paymentId, paidPrice, currency, ip: engineAddress() }),
    retrieveHold: (captureId, paymentId) => call(iyzipay.payment, 'retrieve', captureId, { paymentId }),
    cancel: (cancellationId, paymentId) =>
      call(iyzipay.cancel, 'create', cancellationId, { paymentId, ip: engineAddress() }),
    retrieve: (operationId, paymentId) =>
      call(iyzipay.payment, 'retrieve', operationId, { paymentId, paymentConversationId: operationId }),
    refund: (refundId, paymentId, price, currency) =>
      call(iyzipay.refundV2, 'create', refundId, { paymentId, price, currency, ip: engineAddress() }),
    report: (refundId, operationId) =>
      call(iyzipay.reportingTransactionDetails, 'retrieve', refundId, { paymentConversationId: operationId }),
    transactions: (transactionDate, page) =>
      call(iyzipay.reportingTransactions, 'retrieve', undefined, { transactionDate, page }),
  };
}
