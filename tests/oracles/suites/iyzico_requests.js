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

const ADDRESS = { contactName: 'Ayşe Örnek', city: 'İzmir', country: 'Türkiye', address: 'Gül Sk. 1', zipCode: '35000' };

// The members of a request and of its checkout, and what they change in the package's request.
const FORMS = {
  'no options': [{}],
  'manual capture': [{ capture: 'manual' }],
  'a basket, instalments, saved cards and a shipping address': [{}, {
    locale: 'en-GB',
    customer: 'card-user-key',
    instalments: [1, 3, 6],
    shippingAddress: ADDRESS,
    items: [
      { id: 'SKU-1', name: 'Çay "Rize"', category: 'Gıda', price: '5.00', quantity: 2, physical: true },
      { name: 'Kargo', price: '2.50' },
    ],
  }, {
    locale: 'en',
    cardUserKey: 'card-user-key',
    enabledInstallments: [1, 3, 6],
    shippingAddress: ADDRESS,
    basketItems: [
      { id: 'SKU-1', name: '2 x Çay "Rize"', category1: 'Gıda', itemType: 'PHYSICAL', price: '10.00' },
      { id: '2', name: 'Kargo', category1: 'Payment', itemType: 'VIRTUAL', price: '2.50' },
    ],
  }],
  'a product name and saved cards, for a hold in euros': [
    { currency: 'EUR', capture: 'manual' },
    { productName: 'Abonelik', customer: 'card-user-key' },
    {
      locale: 'en',
      cardUserKey: 'card-user-key',
      basketItems: [{ id: 'INV-1', name: 'Abonelik', category1: 'Payment', itemType: 'VIRTUAL', price: '12.50' }],
    }],
};

export function essentialsOf({ method, url, body, headers }) {
  return { method, url, body, authorization: headers.authorization, contentType: headers['content-type'],
    accept: headers.accept, randomKey: headers['x-iyzi-rnd'], idempotencyKey: headers['idempotency-key'] };
}

export function iyzicoRequests(engine) {
  async function start(behaviour, currency) {
    const recorder = await startRecorder(iyzicoStub(behaviour));
    const secret = `${KEYS.apiKey}\n${KEYS.secretKey}`;
    const provider = await engine.addProvider({ kind: 'iyzico', url: recorder.url, secret });
    return {
      merchant: await Merchant.add(engine, provider, currency),
      recorder,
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

  // Opens a form, and returns the customer from it.
  async function visitWithBoth(behaviour, members = {}, page = {}, sdkOptions = {}) {
    const checkout = { returnUrl: 'https://shop.example/', ...page };
    const request = { ...PAYMENT, paymentMethod: undefined, ...members, checkout };
    const site = await start(behaviour, request.currency);
    const payment = await site.merchant.submit(request);
    const callbackUrl = `${engine.url}/checkouts/${payment.operationId}/return`;
    await fetch(callbackUrl, { method: 'POST', body: new URLSearchParams({ token: TOKEN }), redirect: 'manual' });
    await site.sdk.openForm(payment.operationId, request, callbackUrl, sdkOptions);
    return { ...site, payment };
  }

  for (const [name, [members, page, sdkOptions]] of Object.entries(FORMS)) {
    it(`opens a form with ${name}, and retrieves it when the customer returns`, async () => {
      const { merchant, payment, sdk, compare } = await visitWithBoth({}, members, page, sdkOptions);
      const wanted = members.capture ? 'Authorized' : 'Completed';
      assert.equal((await merchant.outcomeOf(payment, wanted)).status, wanted);
      await sdk.retrieveForm(payment.operationId, TOKEN);
      compare();
    });
  }

  it('retrieves a failed form again to cancel it', async () => {
    const { merchant, payment, sdk, recorder, compare } = await visitWithBoth({ formStatus: 'FAILURE' });
    await merchant.waitFor(payment, ({ lastDeclineCode }) => lastDeclineCode);
    assert.equal((await merchant.step(payment, 'cancel')).status, 'Canceled');
    assert.ok(recorder.fromTekil.length >= 3);
    // Tekil goes on watching the form.
    while (recorder.fromSdk.length < recorder.fromTekil.length) await sdk.retrieveForm(payment.operationId, TOKEN);
    compare();
  });
}
