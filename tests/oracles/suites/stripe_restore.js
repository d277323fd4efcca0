// After a restore has lost an intent's id, Tekil searches for the intent as the official package does.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { Engine } from '../support/engine.js';
import { Merchant } from '../support/merchant.js';
import { startRecorder } from '../support/recorder.js';
import { assertSameRequests } from '../support/stripe_comparison.js';
import { SECRET, stripeSdk } from '../support/stripe_sdk.js';
import { stripeStub } from '../support/stripe_stub.js';

export function stripeRestore(engine) {
  it('searches for an intent by its metadata after a restore', async () => {
    const backup = engine.newPath();
    const stub = stripeStub();
    const recorder = await startRecorder(async (request) => {
      if (request.path === '/v1/payment_intents') await engine.command('workspace', 'backup', backup);
      return stub.respond(request);
    });
    const provider = await engine.addProvider({ kind: 'stripe', url: recorder.url, secret: SECRET });
    const merchant = await Merchant.add(engine, provider, 'EUR');
    const payment = await merchant.pay({ amount: '12.50', currency: 'EUR', paymentMethod: { token: 'pm_oracle' } });
    const sentBefore = recorder.fromTekil.length;

    const restored = new Engine();
    await restored.command('workspace', 'restore', backup);
    await restored.command('admin', 'provider', 'set', '--name', provider, '--same-account',
      '--secret-file', restored.secretFile(SECRET));
    await restored.start();
    const recovered = await new Merchant(restored, merchant.apiKey).outcomeOf(payment);

    await stripeSdk(recorder.url).search(payment.operationId);
    assertSameRequests(recorder.fromTekil.slice(sentBefore), recorder.fromSdk);
    assert.equal(recovered.status, 'Completed');
  });
}
