// Tekil sends iyzico the same bytes and the same signature as the official package does.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { iyzicoSdk, KEYS } from '../support/iyzico_sdk.js';
import { iyzicoStub, PAYMENT_ID, TOKEN } from '../support/iyzico_stub.js';
import { Merchant } from '../support/merchant.js';
import { startRecorder } from '../support/recorder.js';

const BUYER = {
  name: 'Çağrı İ.',
  surname: 'Örnek Müşteri',
  identityNumber: '11111111111',
  email: 'buyer@example.com',
  registrationAddress: 'Işık Sk. No: 3/B "Gül" Apt. \\ Üsküdar 🏠',
  city: 'İstanbul',
  country: 'Türkiye',
  ip: '192.0.2.1',
};
const PAYMENT = {
  invoiceId: 'INV-1',
  amount: '12.50',
  currency: 'TRY',
  paymentMethod: { token: 'card/Token+1=', customer: 'card-user-key' },
  buyer: BUYER,
};

export function essentialsOf({ method, url, body, headers }) {
  return { method, url, body, authorization: headers.authorization, contentType: headers['content-type'],
    randomKey: headers['x-iyzi-rnd'], idempotencyKey: headers['idempotency-key'] };
}

export function iyzicoRequests(engine) {
  async function start(behaviour, currency) {
    const recorder = await startRecorder(iyzicoStub(behaviour));
    const secret = `${KEYS.apiKey}\n${KEYS.secretKey}`;
    const provider = await engine.addProvider({ kind: 'iyzico', url: recorder.url, secret });
    return {
      merchant: await Merchant.add(engine, provider, currency),
      sdk: iyzicoSdk(recorder),
      stepId: () => JSON.parse(recorder.fromTekil[1].body).conversationId, // the merchant does not see it
      compare: () => assert.deepEqual(recorder.fromTekil.map(essentialsOf), recorder.fromSdk.map(essentialsOf)),
    };
  }

  async function payWithBoth(behaviour, request = PAYMENT) {
    const site = await start(behaviour, request.currency);
    const wanted = request.capture ? 'Authorized' : 'Completed';
    const payment = await site.merchant.outcomeOf(await site.merchant.submit(request), wanted);
    assert.equal(payment.status, wanted);
    await site.sdk.pay(payment.operationId, request);
    return { ...site, payment };
  }

  for (const amount of ['0.01', '12.50', '100.00', '1234567.89']) {
    it(`charges ${amount} to a buyer with Turkish details`, async () => {
      const { compare } = await payWithBoth({}, { ...PAYMENT, amount });
      compare();
    });
  }

  it("sends the buyer's optional members", async () => {
    const buyer = { ...BUYER, id: 'müşteri-7', gsmNumber: '+905000000000', zipCode: '34000' };
    const { compare } = await payWithBoth({}, { ...PAYMENT, currency: 'EUR', buyer });
    compare();
  });

  it('retrieves the payment by conversation id after a lost response', async () => {
    const { payment, sdk, compare } = await payWithBoth({ dropResponse: '/payment/auth' });
    await sdk.retrieve(payment.operationId);
    compare();
  });

  it('retrieves a payment under fraud review by its id', async () => {
    const { payment, sdk, compare } = await payWithBoth({ fraudStatus: 0 });
    await sdk.retrieve(payment.operationId, PAYMENT_ID);
    compare();
  });

  it('refunds, and reads the report after a lost response', async () => {
    const { merchant, payment, sdk, compare } = await payWithBoth({ dropResponse: '/v2/payment/refund' });
    const refund = await merchant.refund(payment, '2.00');
    await sdk.refund(refund.refundId, PAYMENT_ID, '2.00', 'TRY');
    await sdk.report(refund.refundId, payment.operationId);
    compare();
    assert.equal(refund.status, 'Completed');
  });

  it('authorizes, captures a part, and retrieves the payment after a lost response', async () => {
    const { merchant, payment, sdk, stepId, compare } =
      await payWithBoth({ dropResponse: '/payment/postauth' }, { ...PAYMENT, capture: 'manual' });
    assert.equal((await merchant.step(payment, 'capture', { amount: '8.00' })).chargedAmount, '8.00');
    await sdk.capture(stepId(), PAYMENT_ID, '8.00', 'TRY');
    await sdk.retrieveHold(stepId(), PAYMENT_ID);
    compare();
  });

  it('cancels a hold, and reads the report after a lost response', async () => {
    const { merchant, payment, sdk, stepId, compare } =
      await payWithBoth({ dropResponse: '/payment/cancel' }, { ...PAYMENT, capture: 'manual' });
    assert.equal((await merchant.step(payment, 'cancel')).status, 'Canceled');
    await sdk.cancel(stepId(), PAYMENT_ID);
    await sdk.report(stepId(), payment.operationId);
    compare();
  });

  for (const [capture, wanted] of [[undefined, 'Completed'], ['manual', 'Authorized']]) {
    it(`opens a form that ends as ${wanted}, and retrieves it when the customer returns`, async () => {
      const { merchant, sdk, compare } = await start({}, 'TRY');
      const request = { ...PAYMENT, paymentMethod: undefined, capture, checkout: { returnUrl: 'https://shop.example/' } };
      const { operationId } = await merchant.submit(request);
      const callbackUrl = `${engine.url}/checkouts/${operationId}/return`;
      await fetch(callbackUrl, { method: 'POST', body: new URLSearchParams({ token: TOKEN }), redirect: 'manual' });
      assert.equal((await merchant.outcomeOf({ operationId }, wanted)).status, wanted);
      await sdk.openForm(operationId, request, callbackUrl);
      await sdk.retrieveForm(operationId, TOKEN);
      compare();
    });
  }
}
