// Tekil accepts the event signatures that the official package makes, and no others.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { Merchant } from '../support/merchant.js';
import { startRecorder } from '../support/recorder.js';
import { SECRET, stripeSdk } from '../support/stripe_sdk.js';
import { stripeStub } from '../support/stripe_stub.js';

const EVENT_SECRET = 'whsec_oracle_event_secret';

export function stripeEvents(engine) {
  // Inquiries keep reporting "processing", so only an event can complete this payment.
  async function pendingPayment() {
    const stub = stripeStub({ confirmStatus: 'processing' });
    const recorder = await startRecorder(stub.respond);
    const provider = await engine.addProvider({ kind: 'stripe', url: recorder.url, secret: SECRET });
    await engine.command('admin', 'provider', 'events', '--name', provider,
      '--secret-file', engine.secretFile(EVENT_SECRET));
    const merchant = await Merchant.add(engine, provider, 'EUR');
    const payment = await merchant.submit({ amount: '12.50', currency: 'EUR', paymentMethod: { token: 'pm_oracle' } });
    assert.equal(payment.status, 'Unknown');
    const object = { ...stub.intent, status: 'succeeded', description: 'Sipariş ödemesi' };
    const event = JSON.stringify({ object: 'event', type: 'payment_intent.succeeded', data: { object } }, null, 2);
    const deliver = async (body, signature) => {
      const headers = { 'Content-Type': 'application/json; charset=utf-8', 'Stripe-Signature': signature };
      const response = await fetch(`${engine.url}/providers/${provider}/events`, { method: 'POST', headers, body });
      return { status: response.status, body: await response.json() };
    };
    return { merchant, payment, event, deliver, sign: stripeSdk(recorder.url).signEvent };
  }

  it('completes a payment on a signed event', async () => {
    const { merchant, payment, event, deliver, sign } = await pendingPayment();
    assert.deepEqual(await deliver(event, sign(event, EVENT_SECRET)), { status: 200, body: { stored: true } });
    assert.equal((await merchant.outcomeOf(payment)).status, 'Completed');
  });

  const now = () => Math.floor(Date.now() / 1000);
  const refused = {
    'a changed body': (event, sign) => [event.replace('1250', '1251'), sign(event, EVENT_SECRET)],
    'a changed time': (event, sign) => [event, sign(event, EVENT_SECRET).replace(/t=\d+/, `t=${now() - 60}`)],
    'another secret': (event, sign) => [event, sign(event, `${EVENT_SECRET}2`)],
    'a signature that is ten minutes old': (event, sign) => [event, sign(event, EVENT_SECRET, now() - 600)],
  };
  for (const [name, tamper] of Object.entries(refused)) {
    it(`refuses ${name}`, async () => {
      const { merchant, payment, event, deliver, sign } = await pendingPayment();
      const { status, body } = await deliver(...tamper(event, sign));
      assert.equal(status, 401);
      assert.match(body.type, /signature-invalid$/);
      assert.equal((await merchant.call('GET', `/payments/${payment.operationId}`)).status, 'Unknown');
    });
  }
}
