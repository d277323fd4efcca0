// The calls that Tekil makes, written for the official package. Its request models drop unknown members and
// decide the members' order and the prices' format.
import Iyzipay from 'iyzipay';
import utils from 'iyzipay/lib/utils.js';

export const KEYS = { apiKey: 'oracle-api-key', secretKey: 'oracle-secret-key' };

/** Each call takes its random key from Tekil's request at the same position, so the signatures can be compared. */
export function iyzicoSdk(recorder) {
  const iyzipay = new Iyzipay({ uri: recorder.url, ...KEYS });
  const call = (resource, method, conversationId, request) => new Promise((resolve, reject) => {
    utils.generateRandomString = () => recorder.fromTekil[recorder.fromSdk.length].headers['x-iyzi-rnd'];
    resource[method]({ locale: Iyzipay.LOCALE.EN, conversationId, ...request },
      (error) => (error ? reject(error) : resolve()));
  });
  return {
    pay: (operationId, { invoiceId, amount, currency, paymentMethod, buyer }) =>
      call(iyzipay.payment, 'create', operationId, {
        price: amount,
        paidPrice: amount,
        currency: Iyzipay.CURRENCY[currency],
        installment: 1,
        basketId: operationId,
        paymentCard: { cardUserKey: paymentMethod.customer, cardToken: paymentMethod.token },
        buyer: { id: paymentMethod.customer, ...buyer },
        billingAddress: { ...buyer, contactName: `${buyer.name} ${buyer.surname}`, address: buyer.registrationAddress },
        basketItems: [{
          id: invoiceId,
          name: invoiceId,
          category1: 'Payment',
          itemType: Iyzipay.BASKET_ITEM_TYPE.VIRTUAL,
          price: amount,
        }],
      }),
    retrieve: (operationId, paymentId) =>
      call(iyzipay.payment, 'retrieve', operationId, { paymentId, paymentConversationId: operationId }),
    refund: (refundId, paymentId, price, currency) =>
      call(iyzipay.refundV2, 'create', refundId, { paymentId, price, currency }),
    report: (refundId, operationId) =>
      call(iyzipay.reportingTransactionDetails, 'retrieve', refundId, { paymentConversationId: operationId }),
    transactions: (transactionDate, page) =>
      call(iyzipay.reportingTransactions, 'retrieve', undefined, { transactionDate, page }),
  };
}
