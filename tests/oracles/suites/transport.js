// Tekil reaches a provider that has a private CA and demands a client certificate, through a proxy with a login.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { it } from 'node:test';
import { newAuthority } from '../support/certificates.js';
import { HOST } from '../support/loopback.js';
import { Merchant } from '../support/merchant.js';
import { startProxy } from '../support/proxy.js';
import { startRecorder } from '../support/recorder.js';
import { SECRET } from '../support/stripe_sdk.js';
import { stripeStub } from '../support/stripe_stub.js';

const LOGIN = 'tekil:proxy:password';

export function transport(engine) {
  // An option that `changes` sets to null is left out.
  async function setUp(changes = {}, serverName = `IP:${HOST}`) {
    const authority = newAuthority(engine.newPath(), 'Provider CA');
    const server = authority.issue('provider', `subjectAltName=${serverName}`, 'extendedKeyUsage=serverAuth');
    const client = authority.issue('tekil', 'extendedKeyUsage=clientAuth');
    const recorder = await startRecorder(stripeStub().respond, {
      cert: readFileSync(server.certificate),
      key: readFileSync(server.key),
      ca: readFileSync(authority.certificate),
      requestCert: true,
    });
    const proxy = await startProxy(LOGIN, recorder.port);
    const options = Object.entries({
      '--ca-file': authority.certificate,
      '--client-certificate': client.certificate,
      '--client-key': client.key,
      '--proxy': proxy.url,
      '--proxy-login-file': engine.secretFile(LOGIN),
      ...changes,
    }).filter(([, value]) => value !== null).flat();
    const provider = await engine.addProvider({ kind: 'stripe', url: recorder.url, secret: SECRET, options });
    return { provider, recorder, proxy };
  }

  async function testConnection(provider) {
    const { exitCode, stdout } = await engine.run('admin', 'provider', 'test', '--name', provider, '--json');
    const { result, detail } = JSON.parse(stdout);
    return { exitCode, result, detail };
  }

  async function assertUnreachable({ provider, recorder }, reason) {
    const { detail, ...outcome } = await testConnection(provider);
    assert.deepEqual(outcome, { exitCode: 1, result: 'unreachable' });
    assert.match(detail, reason);
    assert.deepEqual(recorder.fromTekil, []);
  }

  it('passes the connection test with all credentials', async () => {
    const { provider, proxy } = await setUp();
    assert.deepEqual(await testConnection(provider), { exitCode: 0, result: 'passed', detail: '' });
    assert.deepEqual(proxy.statuses, [200]);
  });

  it('pays with the client certificate, and keeps the proxy login from the provider', async () => {
    const { provider, recorder, proxy } = await setUp();
    const merchant = await Merchant.add(engine, provider, 'EUR');
    const payment = await merchant.pay({ amount: '12.50', currency: 'EUR', paymentMethod: { token: 'pm_oracle' } });
    assert.equal(payment.status, 'Completed');
    assert.deepEqual(new Set(proxy.statuses), new Set([200]));
    assert.deepEqual(recorder.fromTekil.map(({ clientName, headers }) => [clientName, headers['proxy-authorization']]),
      [['tekil', undefined], ['tekil', undefined]]);
  });

  it('reports a missing proxy login', async () => {
    await assertUnreachable(await setUp({ '--proxy-login-file': null }), /through the proxy .*HTTP 407/);
  });

  it('reports a wrong proxy login', async () => {
    const changes = { '--proxy-login-file': engine.secretFile('tekil:wrong') };
    await assertUnreachable(await setUp(changes), /through the proxy .*HTTP 407/);
  });

  it('reports a CA that it does not trust', async () => {
    await assertUnreachable(await setUp({ '--ca-file': null }), /certificate verify failed/);
  });

  it('reports a server certificate for another host', async () => {
    await assertUnreachable(await setUp({}, 'DNS:other.example'), /certificate verify failed/);
  });

  it('reports a missing client certificate', async () => {
    const changes = { '--client-certificate': null, '--client-key': null };
    await assertUnreachable(await setUp(changes), /certificate required/);
  });
}
