#include "core/payments/outbox/envelope.h"

#include "core/base/json.h"
#include "core/payments/outbox/broker.h"

#include <algorithm>

namespace tekil::messages {

namespace {

constexpr std::size_t kMaxCause = 200;

Error invalid(std::string cause)
{
    return Error{ErrorCode::RequestInvalid, std::move(cause)};
}

} // namespace

Error messageTooLarge()
{
    return invalid("the message is larger than " + std::to_string(kMaxMessageBytes / 1024) + " KiB");
}

Result<Envelope> readEnvelope(std::string_view body)
{
    if (body.size() > kMaxMessageBytes)
        return messageTooLarge();
    const auto json = parseJson(body);
    if (!json)
        return invalid("cannot parse the message: " + printable(json.error().detail, kMaxCause));
    const JsonValue* const type = json->find("type");
    if (type == nullptr || !type->isString())
        return invalid("the message has no type");
    const std::string member = type->text.starts_with("withdrawal.") ? "withdrawalId" : "operationId";
    const auto operationId = Uuid::fromText(json->at("data").textOf(member));
    if (!operationId)
        return invalid("the message's data." + member + " is missing or not a UUID");
    return Envelope{.type = type->text, .operationId = *operationId};
}

std::string printable(std::string_view bytes, std::size_t limit)
{
    std::string text(bytes.substr(0, limit));
    std::ranges::replace_if(text, [](char c) { return c < ' ' || c > '~'; }, '?');
    return text;
}

} // namespace tekil::messages
