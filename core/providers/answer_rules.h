// What an answer of a provider proves (docs/providers.md), read from its bytes alone.
#pragma once

#include "core/http/client.h"
#include "core/providers/provider.h"

namespace tekil::providers {

ChargeOutcome classify(const http::Outcome& outcome, const Charge& charge, const ProviderRow& provider);
InquiryOutcome classifyInquiry(const http::Outcome& outcome, Uuid operationId, Money amount, Call call = Call::Charge);

// The operation that an object of the provider protocol is about; nothing where it is no such object.
std::optional<Uuid> operationOf(std::string_view object);
// Whether it reports a capture or refund under a provider reference. One made in the provider's panel has no operation
// id.
bool reportsMovement(std::string_view object);
// What such an object proves of it, as an inquiry's answer would.
ChargeOutcome classifyObject(std::string_view object, Uuid operationId, Money amount, Call call);

} // namespace tekil::providers
