// A merchant that uses only the generated client. Each request has only its required members, so tsc fails if an optional one
// becomes required.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, describe, it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import createClient, { type Client } from 'openapi-fetch';
import type { components, paths } from './schema.js';
import { cleanUp } from './support/cleanup.js';
import { Engine } from './support/engine.js';

const newKey = () => ({ 'Idempotency-Key': randomUUID() });

/** Adds a merchant with 100.00 TRY and an internal provider, and returns its API key. */
async function addMerchant(engine: Engine): Promise<string> {
  const admin = (...words: string[]) => engine.command('admin', ...words);
  const account = String((await admin('account', 'open', '--currency', 'TRY')).accountId);
  await admin('account', 'credit', '--account', account, '--amount', '100.00', '--id', randomUUID());
  await admin('provider', 'add', '--name', 'wallets', '--kind', 'internal');
  const { apiKey } = await admin('merchant', 'add', '--name', 'shop', '--default-account', account, '--provider', 'wallets');
  await admin('merchant', 'refunds', '--name', 'shop', '--on');
  await admin('merchant', 'set', '--name', 'shop', '--events', 'on');
  return apiKey;
}

describe('The generated client', () => {
  const engine = new Engine();
  let client: Client<paths>;

  before(async () => {
    await engine.start();
    const description = await fetch(`${engine.url}/openapi.json`);
    const { servers } = (await description.json()) as { servers: { url: string }[] };
    client = createClient<paths>({
      baseUrl: new URL(servers[0].url, description.url).href,
      headers: { Authorization: `Bearer ${await addMerchant(engine)}`, Prefer: 'wait=30' },
    });
  });
  after(cleanUp);

  it('pays, finds the payment by its key, and refunds it', async () => {
    const header = newKey();
    const paid = await client.POST('/payments', {
      params: { header },
      body: { invoiceId: '45982', amount: '12.50', currency: 'TRY' },
    });
    assert.ok(paid.data, JSON.stringify(paid.error));
    assert.deepEqual([paid.data.status, paid.data.amount], ['Completed', '12.50']);

    const found = await client.GET('/operations', { params: { query: { idempotencyKey: header['Idempotency-Key'] } } });
    assert.deepEqual(found.data?.operations[0]?.data, { ...paid.data, paymentType: 'sale', provider: 'wallets', accountId: 101 });
    const listed = await client.GET('/payments', { params: { query: { status: 'Completed', limit: 1 } } });
    assert.ok(listed.data);
    assert.equal(listed.data.payments[0]?.operationId, paid.data.operationId);

    const refund = await client.POST('/payments/{operationId}/refunds', {
      params: { header: newKey(), path: { operationId: paid.data.operationId } },
      body: { amount: '2.50' },
    });
    assert.equal(refund.data?.status, 'Completed');
  });

  async function pay(order: string) {
    const body = { invoiceId: order, amount: '1.00', currency: 'TRY', metadata: { order } };
    const { data, error } = await client.POST('/payments', { params: { header: newKey() }, body });
    assert.ok(data, JSON.stringify(error));
    return data;
  }

  it('filters a list by metadata', async () => {
    await Promise.all(['A 7&b', 'A-8'].map(pay));
    const { data, error } = await client.GET('/payments', { params: { query: { metadata: { order: 'A 7&b' } } } });
    assert.deepEqual(data?.payments.map(({ invoiceId }) => invoiceId), ['A 7&b'], JSON.stringify(error));
  });

  it("reads an event as the schema that its type names", { timeout: 60_000 }, async () => {
    const { operationId } = await pay('E-1');
    let event: components['schemas']['Event'] | undefined;
    for (; !event; await sleep(50)) {
      const { data, error } = await client.GET('/events', { params: { query: { operationId } } });
      assert.ok(data, JSON.stringify(error));
      event = data.events[0];
    }
    // @ts-expect-error: not every event has an amount
    event.data.amount satisfies string;
    const { type, data } = event as unknown as components['schemas']['PaymentEvent'];
    assert.ok(type === 'payment.completed');
    assert.deepEqual([data.invoiceId, data.amount satisfies string], ['E-1', '1.00']);
  });

  it('opens a wallet', async () => {
    const wallet = await client.POST('/accounts', { params: { header: newKey() }, body: { currency: 'TRY' } });
    assert.equal(wallet.data?.available, '0.00');
  });

  it('rejects a payment without an amount, in its types and in the engine', async () => {
    const { error } = await client.POST('/payments', {
      params: { header: newKey() },
      // @ts-expect-error: amount is required
      body: { invoiceId: '1', currency: 'TRY' },
    });
    assert.ok(error && 'type' in error);
    assert.equal(error.type, '/problems/request-invalid');
  });
});
