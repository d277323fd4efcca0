// Tekil lists settlement data with the same requests as the official packages.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { iyzicoSdk, KEYS } from '../support/iyzico_sdk.js';
import { startRecorder } from '../support/recorder.js';
import { assertSameRequests } from '../support/stripe_comparison.js';
import { SECRET, stripeSdk } from '../support/stripe_sdk.js';
import { essentialsOf } from './iyzico_requests.js';

const DATE = '2026-03-05';
const START = Date.parse(DATE) / 1000;
const END = START + 86_400;
const FORBIDDEN = { status: 403, body: {} };

const list = (data, more = false) => ({ body: { object: 'list', data, has_more: more } });

export function settlementFetch(engine) {
  // Serves the responses of the first day in order. The next request is refused, which ends the fetch.
  async function firstDay(kind, secret, responses) {
    const count = responses.length;
    const recorder = await startRecorder(() => responses.shift() ?? FORBIDDEN);
    const name = await engine.addProvider({ kind, url: recorder.url, secret });
    await engine.command('admin', 'provider', 'set', '--name', name, '--fetch-from', DATE);
    for (const deadline = Date.now() + 45_000; recorder.fromTekil.length <= count; await sleep(100)) {
      assert.ok(Date.now() < deadline, `only ${recorder.fromTekil.length} requests`);
    }
    return { ...recorder, fromTekil: recorder.fromTekil.slice(0, count) };
  }

  it("lists Stripe's payouts, a payout's transactions, and two pages of a day's", async () => {
    const common = { created: START, currency: 'eur', amount: 100 };
    const payout = { ...common, id: 'po_1', status: 'paid', arrival_date: END, balance_transaction: 'txn_1',
      reconciliation_status: 'completed' };
    const fee = { ...common, id: 'txn_2', amount: -5, fee: 0, net: -5, reporting_category: 'fee', status: 'available' };
    const recorder = await firstDay('stripe', SECRET, [list([payout]), list([]), list([fee], true), list([])]);
    const sdk = stripeSdk(recorder.url);
    await sdk.listPayouts(START, END);
    await sdk.listPayoutLines('po_1');
    await sdk.listTransactions(START, END);
    await sdk.listTransactions(START, END, 'txn_2');
    assertSameRequests(recorder.fromTekil, recorder.fromSdk);
  });

  it("lists two pages of iyzico's daily transactions", async () => {
    const page = { body: { status: 'success', transactions: [], totalPageCount: 2 } };
    const recorder = await firstDay('iyzico', `${KEYS.apiKey}\n${KEYS.secretKey}`, [page, page]);
    const sdk = iyzicoSdk(recorder);
    await sdk.transactions(DATE, 1);
    await sdk.transactions(DATE, 2);
    assert.deepEqual(recorder.fromTekil.map(essentialsOf), recorder.fromSdk.map(essentialsOf));
  });
}
