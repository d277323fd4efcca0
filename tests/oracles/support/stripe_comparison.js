// Compares Tekil's requests to Stripe with those of the official package.
import assert from 'node:assert/strict';

const membersOf = (form) => [...new URLSearchParams(form)].sort();

function essentialsOf({ method, path, query, body, headers }) {
  return {
    method,
    path,
    query: membersOf(query),
    body: membersOf(body),
    authorization: headers.authorization,
    version: headers['stripe-version'],
    idempotencyKey: headers['idempotency-key'],
    contentType: headers['content-type'],
  };
}

// The two known differences, which README.md explains. Each is asserted, so that it cannot change unnoticed.
function withKnownDifferences(sdk) {
  if (sdk.method === 'GET') {
    assert.equal(sdk.contentType, 'application/x-www-form-urlencoded');
    return { ...sdk, contentType: undefined };
  }
  if (sdk.body.some(([name]) => name === 'cancellation_reason')) {
    assert.match(sdk.idempotencyKey, /^stripe-node-retry-/);
    return { ...sdk, idempotencyKey: undefined };
  }
  return sdk;
}

export function assertSameRequests(fromTekil, fromSdk) {
  assert.notEqual(fromSdk.length, 0);
  assert.deepEqual(fromTekil.map(essentialsOf), fromSdk.map(essentialsOf).map(withKnownDifferences));
}
