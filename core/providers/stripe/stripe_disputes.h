// Stripe's dispute object as a dispute object of the Tekil protocol.
#pragma once

#include "core/base/json.h"

namespace tekil::providers {

std::string translateStripeDispute(const JsonValue& dispute);

// A member that is an id, or the expanded object.
inline std::string stripeIdOf(const JsonValue& member)
{
    return member.isObject() ? std::string(member.textOf("id")) : member.text;
}

} // namespace tekil::providers
