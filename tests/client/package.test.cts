// The TypeScript client as a CommonJS module. With `module: node16`, tsc refuses this file if the package is only an ES module.
import assert from 'node:assert/strict';
import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, it } from 'node:test';
import { types } from 'node:util';
import tekil = require('tekil');

describe('The package', () => {
  it('has the same exports as CommonJS and as an ES module', async () => {
    assert.ok(!types.isModuleNamespaceObject(tekil), 'only a recent Node.js can require an ES module');
    assert.deepEqual(Object.keys(tekil).sort(), Object.keys(await import('tekil')));
  });

  it('takes every raw form of a webhook body, and names any other', () => {
    const [body, timestamp] = ['{"type": "webhook.test"}', String(Math.floor(Date.now() / 1000))];
    const signature = createHmac('sha256', Buffer.from('AAAA', 'base64')).update(`1.${timestamp}.${body}`).digest('base64');
    const headers = { 'webhook-id': '1', 'webhook-timestamp': timestamp, 'webhook-signature': `v1,${signature}` };
    const verify = (given: any) => tekil.verifyWebhook('whsec_AAAA', headers, given);
    for (const raw of [body, Buffer.from(body), new TextEncoder().encode(body).buffer]) assert.equal(verify(raw).id, '1');
    for (const parsed of [JSON.parse(body), [], null, undefined]) assert.throws(() => verify(parsed), /TypeError: Pass the raw body/);
    assert.throws(() => verify(JSON.stringify(JSON.parse(body))), /InvalidWebhook: .*Pass the raw body/);
  });

  it('is under the MIT licence', () => {
    assert.equal(JSON.parse(readFileSync('node_modules/tekil/package.json', 'utf8')).license, 'MIT');
    assert.match(readFileSync('node_modules/tekil/LICENSE', 'utf8'), /^MIT License/);
  });
});
