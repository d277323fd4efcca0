// The calls that Tekil makes, written for the official package. That package sends any parameter it is given,
// so tsc checks the names here against its type declarations.
import Stripe from 'stripe';

export const SECRET = 'sk_test_oracle';

/** @param {string} url */
export function stripeSdk(url) {
  const { hostname, port } = new URL(url);
  const stripe = new Stripe(SECRET, { host: hostname, port, protocol: 'http', telemetry: false, maxNetworkRetries: 0 });
  const { balanceTransactions, charges, checkout, customers, paymentIntents, payouts, refunds, webhooks } = stripe;
  return {
    create: (operationId, { amount, currency, customer, token, manual = false }) => paymentIntents.create(
      {
        amount,
        currency,
        customer,
        payment_method: token,
        allowed_payment_method_types: ['card'],
        metadata: { operation_id: operationId },
        capture_method: manual ? 'manual' : undefined,
      },
      { idempotencyKey: `${operationId}-create` }),
    confirm: (operationId, intent) => paymentIntents.confirm(
      intent, { off_session: true }, { idempotencyKey: operationId }),
    retrieve: (intent) => paymentIntents.retrieve(intent),
    search: (operationId) => paymentIntents.search({ query: `metadata['operation_id']:'${operationId}'` }),
    cancel: (intent) => paymentIntents.cancel(intent, { cancellation_reason: 'abandoned' }),
    authorize: (operationId, intent) => paymentIntents.confirm(intent,
      { off_session: true, expand: ['latest_charge'] }, { idempotencyKey: operationId }),
    retrieveHold: (intent) => paymentIntents.retrieve(intent, { expand: ['latest_charge'] }),
    searchHolds: (operationId) =>
      paymentIntents.search({ query: `metadata['operation_id']:'${operationId}'`, expand: ['data.latest_charge'] }),
    capture: (idempotencyKey, intent, amount) =>
      paymentIntents.capture(intent, { amount_to_capture: amount }, { idempotencyKey }),
    release: (idempotencyKey, intent) => paymentIntents.cancel(intent, {}, { idempotencyKey }),
    createSession: (operationId, { amount, currency, name, returnUrl, manual = false, saveMethod = false,
      items = [{ name, amount, quantity: 1 }], cancelUrl = returnUrl, methods = ['card'], key = operationId,
      locale = undefined, email = undefined, customer = undefined, expiresAt = undefined }) =>
      checkout.sessions.create(
        {
          mode: 'payment',
          line_items: items.map(/** @returns {Stripe.Checkout.SessionCreateParams.LineItem} */ (item) => ({
            quantity: item.quantity,
            price_data: { currency, unit_amount: item.amount, product_data: { name: item.name } },
          })),
          success_url: returnUrl,
          cancel_url: cancelUrl,
          client_reference_id: operationId,
          allowed_payment_method_types: methods,
          managed_payments: { enabled: false },
          metadata: { operation_id: operationId },
          payment_intent_data: {
            metadata: { operation_id: operationId },
            capture_method: manual ? 'manual' : undefined,
            setup_future_usage: saveMethod ? 'off_session' : undefined,
          },
          customer_creation: saveMethod && !customer ? 'always' : undefined,
          customer,
          customer_email: email,
          saved_payment_method_options:
            customer ? { allow_redisplay_filters: ['always', 'limited', 'unspecified'] } : undefined,
          expires_at: expiresAt,
          locale,
        },
        { idempotencyKey: key }),
    retrieveSession: (session) => checkout.sessions.retrieve(session, { expand: ['payment_intent.latest_charge'] }),
    expireSession: (idempotencyKey, session) => checkout.sessions.expire(session, {}, { idempotencyKey }),
    refund: (refundId, intent, amount) => refunds.create(
      { payment_intent: intent, amount, metadata: { operation_id: refundId } }, { idempotencyKey: refundId }),
    listRefunds: (intent) => refunds.list({ payment_intent: intent, limit: 100 }),
    retrieveRefund: (refund) => refunds.retrieve(refund),
    payOut: (withdrawalId, { amount, currency, destination }) => payouts.create(
      { amount, currency, destination, metadata: { operation_id: withdrawalId } }, { idempotencyKey: withdrawalId }),
    retrievePayout: (payout) => payouts.retrieve(payout),
    listPayouts: (gte, lt) => payouts.list({ created: { gte, lt }, limit: 100 }),
    listPayoutLines: (payout) => balanceTransactions.list({ payout, expand: ['data.source'], limit: 100 }),
    listTransactions: (gte, lt, after) =>
      balanceTransactions.list({ created: { gte, lt }, expand: ['data.source'], limit: 100, starting_after: after }),

    createCustomer: () => customers.create({ description: 'Test customer' }),
    listCharges: (intent) => charges.list({ payment_intent: intent }),
    signEvent: (payload, secret, timestamp) => webhooks.generateTestHeaderString({ payload, secret, timestamp }),
  };
}
