// Client for Tekil's merchant API. See docs/clients.md in Tekil's manual.
export * from './bodies.js';
export { Tekil, type Filters, type Options } from './client.js';
export { statusOf, type PaymentResult, type Result } from './results.js';
export { TekilError } from './transport.js';
export { InvalidWebhook, verifyWebhook } from './webhooks.js';
