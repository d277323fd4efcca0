// `provider certify` stores and deletes iyzico's test card with the same requests as the official package.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { iyzicoSdk } from '../support/iyzico_sdk.js';
import { startRecorder } from '../support/recorder.js';
import { essentialsOf } from './iyzico_requests.js';

const KEYS = { apiKey: 'sandbox-api-key', secretKey: 'sandbox-secret-key' };
const STORED = { cardUserKey: 'card-user-key', cardToken: 'card/Token+1=' };

const isStorage = ({ path }) => path === '/cardstorage/card';

export function certification(engine) {
  it('stores a test card, and deletes it after a failed charge', async () => {
    const recorder = await startRecorder((request) =>
      ({ body: isStorage(request) ? { status: 'success', ...STORED } : { status: 'failure', errorCode: '5087' } }));
    const secret = `${KEYS.apiKey}\n${KEYS.secretKey}`;
    const name = await engine.addProvider({ kind: 'iyzico', url: recorder.url, secret });
    assert.equal((await engine.run('admin', 'provider', 'certify', '--name', name)).exitCode, 1);
    const fromTekil = recorder.fromTekil.filter(isStorage);
    const [stored, deleted] = fromTekil.map(({ body }) => JSON.parse(body));
    const sdk = iyzicoSdk({ ...recorder, fromTekil }, KEYS);
    await sdk.storeCard(stored.conversationId, 'buyer@example.com', {
      cardHolderName: 'Test Buyer',
      cardNumber: '5528790000000008',
      expireMonth: '12',
      expireYear: stored.card.expireYear,
      cardAlias: 'Tekil certification',
    });
    await sdk.deleteCard(deleted.conversationId, STORED);
    assert.deepEqual(fromTekil.map(essentialsOf), recorder.fromSdk.map(essentialsOf));
  });
}
