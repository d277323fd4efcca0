// What a provider's response proves (docs/providers.md). The same rules apply to the report of every adapter.
#pragma once

#include "core/http/client.h"
#include "core/providers/provider.h"

namespace tekil::providers {

ChargeOutcome classify(const Adapter& adapter, const http::Outcome& outcome, const Charge& charge,
                       const ProviderRow& provider);
// Refused: the provider will never prepare it. Otherwise it is prepared if there is a reference.
ChargeOutcome classifyPreparation(const Adapter& adapter, const http::Outcome& outcome, const Subject& subject);
// Also for the response to a cancellation.
InquiryOutcome classifyInquiry(const Adapter& adapter, const http::Outcome& outcome, const Subject& subject,
                               std::string_view apiSecret = {});

// A response as it was stored with its attempt, by this release or an earlier one.
struct StoredResponse {
    int httpStatus = 0;
    std::string body;
    bool isListedRefusal = false; // the status is one of the provider's definite refusals
};
// Declined, Refused or NotSent if it proves that its own attempt moved nothing. Otherwise Unknown.
ChargeOutcome classifyStored(const Adapter& adapter, const StoredResponse& response, const Subject& subject);

// A report as an object of Tekil's provider protocol. Responses and events of other providers are stored in this form,
// which has no card data, no personal data and no client secret.
std::string reportJson(const Report& report);

// The operation that an object of the provider protocol is about; nothing where it is no such object.
std::optional<Uuid> operationOf(std::string_view object);
// Whether it reports a capture or refund under a provider reference. One made in the provider's panel has no operation
// id.
bool reportsMovement(std::string_view object);
bool reportsDispute(std::string_view object);
// The provider's other ids in a translated event.
std::vector<std::string> aliasesOf(const JsonValue& object);
// The card that an object of Tekil's protocol says was saved. Empty if there is none.
TextFields savedMethodOf(const JsonValue& object);
// What such an object proves of it, as an inquiry's answer would.
ChargeOutcome classifyObject(std::string_view object, Uuid operationId, Money amount, OperationKind kind,
                             bool offersInstalments = false);

} // namespace tekil::providers
