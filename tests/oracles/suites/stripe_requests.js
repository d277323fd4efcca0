// Tekil sends Stripe the same requests as the official package does.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { Merchant } from '../support/merchant.js';
import { startRecorder } from '../support/recorder.js';
import { assertSameRequests } from '../support/stripe_comparison.js';
import { SECRET, stripeSdk } from '../support/stripe_sdk.js';
import { INTENT, REFUND, stripeStub } from '../support/stripe_stub.js';

const CARD = { token: 'pm_oracle', customer: 'cus_oracle' };
const PAYMENT = { amount: '12.50', currency: 'EUR', paymentMethod: CARD };
const AS_INTENT = { amount: 1250, currency: 'eur', ...CARD };

export function stripeRequests(engine) {
  // Pays through Tekil, then creates and confirms the same intent with the package.
  async function payWithBoth(behaviour, request = PAYMENT, intent = AS_INTENT) {
    const recorder = await startRecorder(stripeStub(behaviour).respond);
    const provider = await engine.addProvider({ kind: 'stripe', url: recorder.url, secret: SECRET });
    const merchant = await Merchant.add(engine, provider, request.currency);
    const payment = await merchant.pay(request);
    const sdk = stripeSdk(recorder.url);
    await sdk.create(payment.operationId, intent);
    await sdk.confirm(payment.operationId, INTENT);
    return { merchant, payment, sdk, compare: () => assertSameRequests(recorder.fromTekil, recorder.fromSdk) };
  }

  it('creates and confirms an intent', async () => {
    const { payment, compare } = await payWithBoth();
    compare();
    assert.equal(payment.status, 'Completed');
  });

  it('omits an absent customer, and encodes reserved and non-ASCII characters', async () => {
    const token = 'pm_a&b=c+d %[ğ]';
    const { payment, compare } = await payWithBoth({},
      { amount: '500', currency: 'JPY', paymentMethod: { token } }, { amount: 500, currency: 'jpy', token });
    compare();
    assert.equal(payment.status, 'Completed');
  });

  it('retrieves the intent after a lost response', async () => {
    const { payment, sdk, compare } = await payWithBoth({ dropResponse: 'confirm' });
    await sdk.retrieve(INTENT);
    compare();
    assert.equal(payment.status, 'Completed');
  });

  it('cancels an intent whose confirmations never arrive', async () => {
    const { payment, sdk, compare } = await payWithBoth({ dropRequest: 'confirm' });
    await sdk.retrieve(INTENT);
    await sdk.confirm(payment.operationId, INTENT);
    await sdk.retrieve(INTENT);
    await sdk.cancel(INTENT);
    compare();
    assert.equal(payment.status, 'Failed');
  });

  it('refunds, and lists the refunds after a lost response', async () => {
    const { merchant, payment, sdk, compare } = await payWithBoth({ dropResponse: 'refund' });
    const refund = await merchant.refund(payment, '2.05');
    await sdk.refund(refund.refundId, INTENT, 205);
    await sdk.listRefunds(INTENT);
    compare();
    assert.equal(refund.status, 'Completed');
  });

  it('retrieves a pending refund', async () => {
    const { merchant, payment, sdk, compare } = await payWithBoth({ refundStatus: 'pending' });
    const refund = await merchant.refund(payment, '12.50');
    await sdk.refund(refund.refundId, INTENT, 1250);
    await sdk.retrieveRefund(REFUND);
    compare();
    assert.equal(refund.status, 'Completed');
  });
}
