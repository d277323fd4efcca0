// Only compiled: mistakes that the TypeScript client's types must refuse.
import type { IncomingMessage } from 'node:http';
import { statusOf, verifyWebhook, type Tekil, type TekilEvent } from 'tekil';

export async function results(client: Tekil) {
  const result = await client.refund('key', 'id', { amount: '1.00' });
  // @ts-expect-error: no boolean stands for the outcome
  result.ok;
  // @ts-expect-error: a result that has not succeeded need not have failed
  if (result.outcome !== 'succeeded') result.data.declineCode;
  if (result.outcome === 'succeeded' || result.outcome === 'failed') result.data.refundId satisfies string;
  else result.outcome satisfies 'pending' | 'rejected' | 'conflict';
}

export async function requests(client: Tekil) {
  // @ts-expect-error: the caller supplies the key
  await client.openWallet({ currency: 'TRY' });
  // @ts-expect-error: an amount is no floating-point number
  await client.pay('key', { invoiceId: 1, amount: 0.1, currency: 'TRY' });
  // @ts-expect-error: only refundAll refunds everything
  await client.refund('key', 'id', {});
}

export async function reads(client: Tekil, request: IncomingMessage, id: string) {
  for await (const refund of client.list(`/payments/${id}/refunds`)) refund.refundId satisfies string;
  for await (const event of client.events()) event.cursor satisfies string;
  const event = verifyWebhook('secret', request.headers, '');
  // @ts-expect-error: not every event has a refund
  event.data.refundId satisfies string;
  if (event.type === 'refund.completed') event.data.refundId satisfies string;
}

export async function precision(client: Tekil, event: TekilEvent) {
  const result = await client.pay('key', { invoiceId: '1', amount: '1.00', currency: 'TRY' });
  if (result.outcome === 'succeeded') {
    result.data.providerReference satisfies string | null;
    // @ts-expect-error: a status is capitalized
    result.data.status === 'completed';
    // @ts-expect-error: also after a correction
    statusOf(result.data) === 'completed';
    // @ts-expect-error: a misspelled member
    result.data.operationID;
    // @ts-expect-error: a refund's member
    result.data.refundId;
  }
  // @ts-expect-error: a misspelled member
  if (result.outcome === 'conflict') result.existing.operationID;
  // @ts-expect-error: there is no such problem
  if (result.outcome === 'rejected') result.problem.type === 'provider-unavailable';
  // @ts-expect-error: there is no such event
  event.type === 'payment.succeeded';
  // @ts-expect-error: a misspelled member
  event.data.operationID;
  if (event.type === 'payment.completed') event.data.invoiceId satisfies string | number;
  const found = await client.find('key');
  if (found?.kind === 'refund') found.data.refundId satisfies string;
  // @ts-expect-error: a misspelled option
  await client.pay('key', { invoiceId: '1', amount: '1.00', currency: 'TRY', checkout: { returnUrl: '', installments: [1] } });
}
