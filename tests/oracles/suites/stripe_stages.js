// Tekil sends Stripe the same requests for checkouts and authorizations as the official package does.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { Merchant } from '../support/merchant.js';
import { startRecorder } from '../support/recorder.js';
import { assertSameRequests } from '../support/stripe_comparison.js';
import { SECRET, stripeSdk } from '../support/stripe_sdk.js';
import { INTENT, SESSION, stripeStub } from '../support/stripe_stub.js';

const CARD = { token: 'pm_oracle', customer: 'cus_oracle' };
const MONEY = { amount: '12.50', currency: 'EUR' };
const RETURN_URL = 'https://shop.example/back?order=1&note=a%20b';

export function stripeStages(engine) {
  async function start(behaviour, options) {
    const recorder = await startRecorder(stripeStub(behaviour).respond);
    const provider = await engine.addProvider({ kind: 'stripe', url: recorder.url, secret: SECRET, options });
    return {
      merchant: await Merchant.add(engine, provider, 'EUR'),
      sdk: stripeSdk(recorder.url),
      // A step's key is its own id, which the merchant does not see.
      keyOf: (call) => recorder.fromTekil.find(({ path }) => path.endsWith(call)).headers['idempotency-key'],
      compare: () => assertSameRequests(recorder.fromTekil, recorder.fromSdk),
    };
  }

  async function authorizeWithBoth(dropResponse, replayError) {
    const site = await start({ confirmStatus: 'requires_capture', dropResponse, replayError });
    const submitted = await site.merchant.submit({ ...MONEY, paymentMethod: CARD, capture: 'manual' });
    const payment = await site.merchant.outcomeOf(submitted, 'Authorized');
    await site.sdk.create(payment.operationId, { amount: 1250, currency: 'eur', ...CARD, manual: true });
    await site.sdk.authorize(payment.operationId, INTENT);
    return { ...site, payment };
  }

  it('authorizes, captures a part, and retrieves the intent after a lost response', async () => {
    const { merchant, payment, sdk, keyOf, compare } = await authorizeWithBoth('capture');
    assert.equal((await merchant.step(payment, 'capture', { amount: '8.00' })).chargedAmount, '8.00');
    await sdk.capture(keyOf('/capture'), INTENT, 800);
    await sdk.retrieve(INTENT);
    compare();
  });

  it('finds a hold whose response was lost, and releases it', async () => {
    const { merchant, payment, sdk, keyOf, compare } = await authorizeWithBoth('confirm');
    assert.equal((await merchant.step(payment, 'cancel')).status, 'Canceled');
    await sdk.retrieveHold(INTENT);
    await sdk.release(keyOf('/cancel'), INTENT);
    compare();
  });

  it('repeats a lost session, and retrieves it with its intent', async () => {
    const { merchant, sdk, compare } = await start({ dropFirstResponse: 'createSession' });
    const checkout = { returnUrl: RETURN_URL, saveMethod: true };
    const submitted = await merchant.submit({ ...MONEY, invoiceId: 'Çay & simit', capture: 'manual', checkout });
    const { operationId } = await merchant.outcomeOf(submitted, 'Authorized');
    const session = { amount: 1250, currency: 'eur', name: 'Çay & simit', manual: true, ...checkout };
    await sdk.createSession(operationId, session);
    await sdk.searchHolds(operationId);
    await sdk.createSession(operationId, session);
    await sdk.retrieveSession(SESSION);
    compare();
  });

  it("sends a basket, a language, an e-mail, a cancel address, an expiry and the provider's methods", async () => {
    const methods = ['card', 'ideal', 'sepa_debit'];
    const { merchant, sdk, compare } = await start({}, ['--payment-methods', methods.join()]);
    const page = { returnUrl: RETURN_URL, cancelUrl: 'https://shop.example/cart', email: 'a+b@example.com', locale: 'pt-BR' };
    const items = [{ name: 'Çay & simit', price: '5.00', quantity: 2 }, { name: 'Delivery', price: '2.50' }];
    const { operationId } = await merchant.submit({ ...MONEY, checkout: { ...page, items, expiresIn: 3600 } });
    const createdMs = parseInt(operationId.replace('-', '').slice(0, 12), 16);
    await sdk.createSession(operationId, { ...page, currency: 'eur', methods, expiresAt: Math.floor(createdMs / 1000) + 3600,
      items: [{ name: 'Çay & simit', amount: 500, quantity: 2 }, { name: 'Delivery', amount: 250, quantity: 1 }] });
    compare();
  });

  it("shows a product name and a returning customer's cards", async () => {
    const { merchant, sdk, compare } = await start();
    const page = { returnUrl: RETURN_URL, saveMethod: true, customer: CARD.customer };
    const { operationId } = await merchant.submit({ ...MONEY, checkout: { ...page, productName: 'Tea', email: 'a@example.com' } });
    await sdk.createSession(operationId, { ...page, amount: 1250, currency: 'eur', name: 'Tea' });
    compare();
  });

  // An inquiry precedes each re-send.
  async function sendUntilNewKey(key, send, inquire) {
    await send(key);
    for (const next of [key, `${key}-2`]) {
      await inquire();
      await send(next);
    }
  }

  for (const [step, call, wanted] of [['capture', 'capture', 'Completed'], ['cancel', 'release', 'Canceled']]) {
    it(`takes a new key to ${step} after a replayed 500`, async () => {
      const { merchant, payment, sdk, keyOf, compare } = await authorizeWithBoth(undefined, step);
      assert.equal((await merchant.step(payment, step)).status, wanted);
      await sendUntilNewKey(keyOf(`/${step}`), (key) => sdk[call](key, INTENT, 1250), () => sdk.retrieve(INTENT));
      compare();
    });
  }

  it('takes a new key for a session after a replayed 500', async () => {
    const { merchant, sdk, compare } = await start({ replayError: 'createSession' });
    const submitted = await merchant.submit({ ...MONEY, checkout: { returnUrl: RETURN_URL } });
    const { operationId } = await merchant.outcomeOf(submitted, 'AwaitingCustomer');
    const session = { amount: 1250, currency: 'eur', name: 'INV-1', returnUrl: RETURN_URL };
    await sendUntilNewKey(operationId, (key) => sdk.createSession(operationId, { ...session, key }),
      () => sdk.searchHolds(operationId));
    compare();
  });

  it('creates a session and expires it', async () => {
    const { merchant, sdk, keyOf, compare } = await start();
    const payment = await merchant.submit({ ...MONEY, checkout: { returnUrl: RETURN_URL } });
    assert.equal((await merchant.step(payment, 'cancel')).status, 'Canceled');
    await sdk.createSession(payment.operationId, { amount: 1250, currency: 'eur', name: 'INV-1', returnUrl: RETURN_URL });
    await sdk.expireSession(keyOf('/expire'), SESSION);
    compare();
  });
}
