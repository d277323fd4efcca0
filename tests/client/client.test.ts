// A merchant that uses only the generated client. Each request has only its required members, so tsc fails if an optional one
// becomes required.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { after, before, describe, it } from 'node:test';
import createClient, { type Client } from 'openapi-fetch';
import type { paths } from './schema.js';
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
      body: { invoiceId: 45982, amount: '12.50', currency: 'TRY' },
    });
    assert.ok(paid.data, JSON.stringify(paid.error));
    assert.deepEqual([paid.data.status, paid.data.amount], ['Completed', '12.50']);

    const found = await client.GET('/payments', { params: { query: { idempotencyKey: header['Idempotency-Key'] } } });
    assert.deepEqual(found.data, { ...paid.data, paymentType: 'sale', provider: 'wallets' });
    const listed = await client.GET('/payments', { params: { query: { status: 'Completed', limit: 1 } } });
    assert.ok(listed.data && 'payments' in listed.data);
    assert.equal(listed.data.payments[0]?.operationId, paid.data.operationId);

    const refund = await client.POST('/payments/{operationId}/refunds', {
      params: { header: newKey(), path: { operationId: paid.data.operationId } },
      body: { amount: '2.50' },
    });
    assert.equal(refund.data?.status, 'Completed');
  });

  it('opens a wallet', async () => {
    const wallet = await client.POST('/accounts', { params: { header: newKey() }, body: { currency: 'TRY' } });
    assert.equal(wallet.data?.available, '0.00');
  });

  it('rejects a payment without an amount, in its types and in the engine', async () => {
    const { error } = await client.POST('/payments', {
      params: { header: newKey() },
      // @ts-expect-error: amount is required
      body: { invoiceId: 1, currency: 'TRY' },
    });
    assert.ok(error && 'type' in error);
    assert.equal(error.type, '/problems/request-invalid');
  });
});
