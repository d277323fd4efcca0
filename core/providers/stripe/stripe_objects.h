// Reads Stripe's objects as reports.
#pragma once

#include "core/providers/adapter.h"

namespace tekil::providers::stripe {

std::string declineCodeOf(const JsonValue& error);

// A refund, or an intent as a plain charge, for which a hold is Pending.
Report readObject(const JsonValue& object);
// A manual payout. An automatic one is Unrecognized, because it is no withdrawal.
Report readPayout(const JsonValue& payout);
// The intent of an authorization or a checkout.
Report readStagedIntent(const JsonValue& intent, OperationKind kind);
// A Checkout Session. Only its expanded intent can show a payment.
Report readSession(const JsonValue& session);

} // namespace tekil::providers::stripe
