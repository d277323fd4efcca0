// Runs every suite on one engine, because creating a workspace takes longer than any of them.
import { after, before, describe } from 'node:test';
import { certification } from './suites/certification.js';
import { iyzicoRequests } from './suites/iyzico_requests.js';
import { settlementFetch } from './suites/settlement_fetch.js';
import { stripeEmulator } from './suites/stripe_emulator.js';
import { stripeEvents } from './suites/stripe_events.js';
import { stripePayouts } from './suites/stripe_payouts.js';
import { stripeRequests } from './suites/stripe_requests.js';
import { stripeRestore } from './suites/stripe_restore.js';
import { stripeStages } from './suites/stripe_stages.js';
import { transport } from './suites/transport.js';
import { cleanUp } from './support/cleanup.js';
import { Engine } from './support/engine.js';

describe('Tekil', () => {
  const engine = new Engine();
  before(() => engine.start());
  after(cleanUp);

  const suites = {
    'Stripe after a restore': stripeRestore, // first, so that its backup holds no other test's payment
    'Stripe requests': stripeRequests,
    'Stripe checkouts and authorizations': stripeStages,
    'Stripe payouts': stripePayouts,
    'Stripe events': stripeEvents,
    'Stripe emulator': stripeEmulator,
    'iyzico requests': iyzicoRequests,
    'Settlement fetch': settlementFetch,
    'Provider certification': certification,
    'Provider transport': transport,
  };
  for (const [name, suite] of Object.entries(suites)) describe(name, { concurrency: true }, () => suite(engine));
});
