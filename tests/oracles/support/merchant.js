// A merchant that pays and refunds through Tekil's API.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

const PATIENCE_MS = 45_000;

export class Merchant {
  constructor(engine, apiKey) {
    this.engine = engine;
    this.apiKey = apiKey;
  }

  static async add(engine, provider, currency) {
    const { accountId } = await engine.command('admin', 'account', 'open', '--currency', currency);
    const name = `shop-${provider}`;
    const { apiKey } = await engine.command('admin', 'merchant', 'add', '--name', name,
      '--default-account', String(accountId), '--provider', provider);
    await engine.command('admin', 'merchant', 'refunds', '--name', name, '--on');
    await engine.command('admin', 'merchant', 'withdrawals', '--name', name, '--on');
    return new Merchant(engine, apiKey);
  }

  async call(method, path, body) {
    const headers = { Authorization: `Bearer ${this.apiKey}` };
    if (body) Object.assign(headers, { 'Content-Type': 'application/json', 'Idempotency-Key': randomUUID() });
    const response = await fetch(this.engine.url + path, { method, headers, body: JSON.stringify(body) });
    const result = await response.json();
    assert.ok(result.operationId ?? result.withdrawalId, `${method} ${path}: ${JSON.stringify(result)}`);
    return result;
  }

  /** Waits for the final state of a payment, refund or withdrawal, or for the status `wanted`, and returns it. */
  outcomeOf(object, wanted = 'Completed') {
    return this.waitFor(object, ({ status }) => [wanted, 'Completed', 'Failed', 'Canceled'].includes(status));
  }

  async waitFor({ operationId, refundId, withdrawalId }, isReached) {
    const path = withdrawalId ? `/withdrawals/${withdrawalId}`
      : `/payments/${operationId}${refundId ? `/refunds/${refundId}` : ''}`;
    for (const deadline = Date.now() + PATIENCE_MS; ; await sleep(100)) {
      const state = await this.call('GET', path);
      if (isReached(state)) return state;
      assert.ok(Date.now() < deadline, `it stays at ${JSON.stringify(state)}`);
    }
  }

  submit(payment) {
    return this.call('POST', '/payments', { invoiceId: 'INV-1', ...payment });
  }

  async pay(payment) {
    return this.outcomeOf(await this.submit(payment));
  }

  /** `name` is capture or cancel. */
  async step({ operationId }, name, body = {}) {
    return this.outcomeOf(await this.call('POST', `/payments/${operationId}/${name}`, body));
  }

  async withdraw(withdrawal) {
    return this.outcomeOf(await this.call('POST', '/withdrawals', { reference: 'W-1', ...withdrawal }));
  }

  async refund({ operationId, currency }, amount) {
    return this.outcomeOf(await this.call('POST', `/payments/${operationId}/refunds`, { amount, currency }));
  }
}
