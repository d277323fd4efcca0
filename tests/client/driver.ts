// Makes one call of the TypeScript client for each line of JSON, and prints its result as driver.py does.
import { createInterface } from 'node:readline';
import { InvalidWebhook, Tekil, TekilError, verifyWebhook, type Options } from 'tekil';

/** Calls with the same settings share a client. */
const clients: Record<string, Tekil> = {};

async function call([url, apiKey, options, name, args]: [string, string, Options, keyof Tekil | 'verifyWebhook', any[]]) {
  if (name === 'verifyWebhook') {
    const event = verifyWebhook(args[0], args[1], Buffer.from(args[2]));
    return { ...event, ...verifyWebhook(args[0], new Headers(args[1]), args[2]) };
  }
  const client = (clients[JSON.stringify([url, apiKey, options])] ??= new Tekil(url, apiKey, options));
  const result = Reflect.apply(client[name], client, args);
  if (name !== 'list' && name !== 'events') return result;
  const items = [];
  for await (const item of result) items.push(item);
  return items;
}

function describe(error: unknown) {
  if (error instanceof TekilError) return { thrown: error.name, problem: error.response?.problem ?? '' };
  if (error instanceof InvalidWebhook) return { thrown: error.name };
  if (error instanceof TypeError) return { thrown: 'InvalidArgument' };
  throw error;
}

for await (const line of createInterface(process.stdin)) {
  console.log(JSON.stringify(await call(JSON.parse(line)).catch(describe)));
}
