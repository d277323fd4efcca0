// Tekil sends Stripe the same requests for withdrawals as the official package does.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { Merchant } from '../support/merchant.js';
import { startRecorder } from '../support/recorder.js';
import { assertSameRequests } from '../support/stripe_comparison.js';
import { SECRET, stripeSdk } from '../support/stripe_sdk.js';
import { PAYOUT, stripeStub } from '../support/stripe_stub.js';

const CLOCK_MARGIN_SECONDS = 3600;

export function stripePayouts(engine) {
  // Collects a payment and withdraws a part of it through Tekil, then makes the same calls with the package.
  async function withdrawWithBoth(behaviour, destination) {
    const recorder = await startRecorder(stripeStub(behaviour).respond);
    const provider = await engine.addProvider({ kind: 'stripe', url: recorder.url, secret: SECRET });
    const merchant = await Merchant.add(engine, provider, 'EUR');
    await merchant.pay({ amount: '12.50', currency: 'EUR', paymentMethod: { token: 'pm_oracle' } });
    const before = recorder.fromTekil.length;
    const withdrawal = await merchant.withdraw(
      { amount: '2.05', currency: 'EUR', destination: destination && { token: destination } });
    const sdk = stripeSdk(recorder.url);
    await sdk.payOut(withdrawal.withdrawalId, { amount: 205, currency: 'eur', destination });
    return { withdrawal, sdk, compare: () => assertSameRequests(recorder.fromTekil.slice(before), recorder.fromSdk) };
  }

  it('pays out to a named bank account, and retrieves the pending payout', async () => {
    const { withdrawal, sdk, compare } = await withdrawWithBoth({ payoutStatus: 'pending' }, 'ba_oracle');
    await sdk.retrievePayout(PAYOUT);
    compare();
    assert.equal(withdrawal.status, 'Completed');
  });

  it('pays out to the default account, and lists the payouts after a lost response', async () => {
    const { withdrawal, sdk, compare } = await withdrawWithBoth({ dropResponse: 'payOut' });
    const madeMs = parseInt(withdrawal.withdrawalId.replace('-', '').slice(0, 12), 16);
    await sdk.listPayouts(Math.floor(madeMs / 1000) - CLOCK_MARGIN_SECONDS);
    compare();
    assert.equal(withdrawal.status, 'Completed');
  });
}
