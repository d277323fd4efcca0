// Continues an operation that this engine has leased from its stored rows.
#pragma once

#include "core/payments/pipeline/context.h"

namespace tekil::operations {

struct Resumed {
    Uuid operationId;
    std::int64_t epoch = 0;
    std::int64_t merchantId = 0;
    std::string key;
    std::int64_t providerId = 0;
    Request request;
    Parties parties = {};
    std::string method = {}, buyer = {}; // as stored, perhaps encrypted; they replace the request's
    std::string body = {}; // of its first attempt
    std::string reference = {}, paymentReference = {};
    int openAttempt = 0;
    std::int64_t sent = 0; // attempts that may have reached the provider
    std::int32_t providerVersion = 0; // the current one when it was leased
    IfNotFound ifNotFound = IfNotFound::StayUnknown;
    Outcome outcome = {}; // for Stage::Finish
    bool isOverdue = false; // see providers::Subject
    int spentKeys = 0; // likewise
    bool isHeld = false; // see Operation::Call
    Origin origin = Origin::Takeover;
    bool wasUnknown = false;
};

// What to finish an attempt with when its sender is gone.
inline Outcome senderLost()
{
    return {Outcome::Kind::Unknown, {.code = "sender_lost"}};
}

// From any thread.
void resume(Context& context, Flow& flow, Resumed resumed, Stage stage);

} // namespace tekil::operations
