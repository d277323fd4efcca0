// Tekil and a third-party Stripe emulator agree on a payment's final state, also when a relay loses messages.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { createEmulator } from 'emulate';
import { atEnd } from '../support/cleanup.js';
import { HOST } from '../support/loopback.js';
import { Merchant } from '../support/merchant.js';
import { DROP, startRecorder } from '../support/recorder.js';
import { SECRET, stripeSdk } from '../support/stripe_sdk.js';

function callOf({ method, path }) {
  return method === 'GET' ? 'retrieve' : path.match(/\/(confirm|cancel)$/)?.[1] ?? 'create';
}

function relayTo(target, { dropRequest, dropResponse }) {
  return async (request) => {
    const { method, url, headers, body } = request;
    if (callOf(request) === dropRequest) return DROP;
    const response = await fetch(target + url, { method, headers, body: body || undefined });
    const result = { status: response.status, body: await response.json() };
    return callOf(request) === dropResponse ? DROP : result;
  };
}

const SCENARIOS = {
  'completes a payment': {
    faults: {},
    expected: { calls: ['create', 'confirm'], payment: 'Completed', intent: 'succeeded', charges: [1250] },
  },
  'completes a payment after a lost response, and charges once': {
    faults: { dropResponse: 'confirm' },
    expected: { calls: ['create', 'confirm', 'retrieve'], payment: 'Completed', intent: 'succeeded', charges: [1250] },
  },
  'cancels the intent when no confirmation arrives': {
    faults: { dropRequest: 'confirm' },
    expected: {
      calls: ['create', 'confirm', 'retrieve', 'confirm', 'retrieve', 'cancel'],
      payment: 'Failed',
      intent: 'canceled',
      charges: [],
    },
  },
};

export function stripeEmulator(engine) {
  async function setUp(faults) {
    const emulator = await createEmulator({ service: 'stripe', hostname: HOST, port: 0 });
    atEnd(() => emulator.close());
    const url = `http://${HOST}:${new URL(emulator.url).port}`;
    const relay = await startRecorder(relayTo(url, faults));
    const provider = await engine.addProvider({ kind: 'stripe', url: relay.url, secret: SECRET });
    const merchant = await Merchant.add(engine, provider, 'EUR');
    return {
      sdk: stripeSdk(url),
      calls: () => relay.fromTekil.map(callOf),
      pay: (customer) =>
        merchant.pay({ amount: '12.50', currency: 'EUR', paymentMethod: { token: 'pm_oracle', customer } }),
    };
  }

  for (const [name, { faults, expected }] of Object.entries(SCENARIOS)) {
    it(name, async () => {
      const { sdk, calls, pay } = await setUp(faults);
      const customer = await sdk.createCustomer();
      const payment = await pay(customer.id);
      const intent = await sdk.retrieve(payment.providerReference);
      const charges = (await sdk.listCharges(intent.id)).data.map((charge) => charge.amount);
      assert.deepEqual({ calls: calls(), payment: payment.status, intent: intent.status, charges }, expected);
      assert.deepEqual([intent.amount, intent.currency, intent.customer, intent.metadata],
        [1250, 'eur', customer.id, { operation_id: payment.operationId }]);
    });
  }

  it('fails a payment for an unknown customer without confirming it', async () => {
    const { calls, pay } = await setUp({});
    const { status, failureCode } = await pay('cus_unknown');
    assert.deepEqual({ status, failureCode, calls: calls() },
      { status: 'Failed', failureCode: 'provider_refused', calls: ['create'] });
  });
}
