// Validates the body of a message: {"type":…,"timestamp":…,"sequence":…,"data":{"operationId":…}}.
#pragma once

#include "core/base/result.h"
#include "core/base/uuid.h"

#include <string>
#include <string_view>

namespace tekil::messages {

struct Envelope {
    std::string type;
    Uuid operationId;
};

// RequestInvalid, with the cause in printable ASCII.
Result<Envelope> readEnvelope(std::string_view body);
Error messageTooLarge();

// Makes untrusted bytes safe to store and log: at most `limit` of them, with '?' for all but printable ASCII.
std::string printable(std::string_view bytes, std::size_t limit);

} // namespace tekil::messages
