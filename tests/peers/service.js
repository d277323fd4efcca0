// The payment service that a team would write by hand: three transactions per payment, with the provider call
// outside them. It is a benchmark peer, without authentication or recovery. PG* and BANK name its servers.
import { createHash, randomUUID } from 'node:crypto';
import Fastify from 'fastify';
import pg from 'pg';
import { Pool as HttpPool } from 'undici';

/**
 * @typedef {{ invoiceId: number, amount: number, currency: string, accountId: number }} PaymentRequest
 * @typedef {PaymentRequest & { key: string, hash: string, operationId: string, messageId: string }} Payment
 * @typedef {{ status: number, body?: object }} Response
 */

const MERCHANT = 1;

const STATEMENTS = {
  claimKey: `
    INSERT INTO idempotency_record (merchant_id, idempotency_key, request_hash, status, operation_id, locked_until)
    VALUES ($1, $2, $3, 'Processing', $4, now() + interval '30 s')
    ON CONFLICT DO NOTHING RETURNING operation_id`,
  readKey: 'SELECT * FROM idempotency_record WHERE merchant_id = $1 AND idempotency_key = $2',
  addPayment: "INSERT INTO payment VALUES ($1, $2, $3, $4, $5, 'Pending')",
  reserveFunds: `
    UPDATE account SET balance = balance - $1, reserved = reserved + $1
    WHERE account_id = $2 AND balance >= $1 RETURNING balance`,
  addReservation: "INSERT INTO balance_reservation VALUES ($1, $2, $3, $4, 'Active', now() + interval '5 min')",
  addMessage: "INSERT INTO outbox (message_id, operation_id, type, payload) VALUES ($1, $2, 'PaymentRequested', $3)",
  finalizeReservation: `
    UPDATE balance_reservation SET status = 'Finalized' WHERE operation_id = $1 AND status = 'Active'`,
  spendFunds: 'UPDATE account SET reserved = reserved - $1 WHERE account_id = $2',
  postEntries: 'INSERT INTO ledger_entry (operation_id, account_id, amount) VALUES ($1, $2, -$3::numeric), ($1, 1, $3)',
  completePayment: "UPDATE payment SET status = 'Completed' WHERE operation_id = $1",
  markMessageSent: 'UPDATE outbox SET sent_at = now() WHERE message_id = $1',
  storeResponse: `
    UPDATE idempotency_record SET status = 'Completed', response_status = 201, response_body = $3, locked_until = NULL
    WHERE merchant_id = $1 AND idempotency_key = $2`,
};

if (!process.env.BANK) throw new Error("BANK must be the bank's URL");
const bank = new HttpPool(process.env.BANK, { connections: 64, pipelining: 1 });
const database = new pg.Pool({ max: 16 });

/**
 * Runs a statement by name, so that each connection prepares it once.
 * @param {pg.Pool | pg.PoolClient} client
 * @param {keyof typeof STATEMENTS} name
 * @param {unknown[]} values
 */
function execute(client, name, values) {
  return client.query({ name, text: STATEMENTS[name], values });
}

/**
 * Commits if `work` returns true, and rolls back otherwise.
 * @param {(client: pg.PoolClient) => Promise<boolean>} work
 */
async function transaction(work) {
  const client = await database.connect();
  let ended = false;
  try {
    await client.query('BEGIN');
    const commit = await work(client);
    await client.query(commit ? 'COMMIT' : 'ROLLBACK');
    ended = true;
    return commit;
  } finally {
    client.release(!ended); // a connection in a failed transaction is closed
  }
}

/**
 * @param {Payment} payment
 * @returns {Promise<Response>}
 */
async function replay({ key, hash }) {
  const [record] = (await execute(database, 'readKey', [MERCHANT, key])).rows;
  if (record.request_hash !== hash) return { status: 422 };
  if (record.status !== 'Completed') return { status: 409 };
  return { status: record.response_status, body: record.response_body };
}

/**
 * Returns false if the account has too little money.
 * @param {Payment} payment
 */
function accept({ operationId, messageId, invoiceId, amount, currency, accountId }) {
  return transaction(async (client) => {
    await execute(client, 'addPayment', [operationId, MERCHANT, invoiceId, amount, currency]);
    const reserved = await execute(client, 'reserveFunds', [amount, accountId]);
    if (!reserved.rowCount) return false;
    await execute(client, 'addReservation', [randomUUID(), operationId, accountId, amount]);
    await execute(client, 'addMessage', [messageId, operationId, { amount, currency, invoiceId }]);
    return true;
  });
}

/** @param {Payment} payment */
async function charge({ operationId, invoiceId, amount, currency }) {
  const response = await bank.request({
    method: 'POST',
    path: '/charges',
    headers: { 'idempotency-key': operationId, 'content-type': 'application/json' },
    body: JSON.stringify({ operationId, merchantReference: String(invoiceId), amount: amount.toFixed(2), currency }),
  });
  return /** @type {{ status: string, providerReference: string }} */ (await response.body.json());
}

/**
 * @param {Payment} payment
 * @param {object} body
 */
function finish({ key, operationId, messageId, amount, accountId }, body) {
  return transaction(async (client) => {
    await execute(client, 'finalizeReservation', [operationId]);
    await execute(client, 'spendFunds', [amount, accountId]);
    await execute(client, 'postEntries', [operationId, accountId, amount]);
    await execute(client, 'completePayment', [operationId]);
    await execute(client, 'markMessageSent', [messageId]);
    await execute(client, 'storeResponse', [MERCHANT, key, body]);
    return true;
  });
}

/**
 * @param {string} key
 * @param {PaymentRequest} request
 * @returns {Promise<Response>}
 */
async function pay(key, { invoiceId, amount, currency, accountId }) {
  const hash = createHash('sha256').update(`${invoiceId}|${amount.toFixed(2)}|${currency}`).digest('hex');
  const operationId = randomUUID();
  const payment = { key, hash, operationId, messageId: randomUUID(), invoiceId, amount, currency, accountId };

  const claimed = await execute(database, 'claimKey', [MERCHANT, key, hash, operationId]);
  if (!claimed.rowCount) return replay(payment);
  if (!(await accept(payment))) return { status: 402 };
  const { status, providerReference } = await charge(payment);
  if (status !== 'captured') return { status: 502 };
  const body = { operationId, status: 'Completed', providerReference };
  await finish(payment, body);
  return { status: 201, body };
}

const app = Fastify({ logger: false });
app.post('/payments', async (request, reply) => {
  const key = request.headers['idempotency-key'];
  if (!key || typeof key !== 'string') return reply.code(400).send();
  const { status, body } = await pay(key, /** @type {PaymentRequest} */ (request.body));
  return reply.code(status).send(body);
});
console.log(JSON.stringify({ http: await app.listen({ host: '127.0.0.1', port: 0 }) }));
