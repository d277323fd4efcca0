#include "core/payments/requests/metadata.h"

#include "core/payments/requests/request_members.h"

#include <algorithm>
#include <map>

namespace tekil::payments {

namespace {

// Tabs and line breaks are allowed. Other control characters take six bytes each in JSON, so they could make a message
// too large to send.
Result<void> checkValue(const JsonMember& pair)
{
    const std::string member = "metadata." + pair.name;
    if (!pair.value.isString())
        return wrong(member, "must be a string");
    std::string oneLine = pair.value.text;
    std::ranges::replace_if(oneLine, [](char c) { return c == '\n' || c == '\r' || c == '\t'; }, ' ');
    return oneLine.empty() ? Result<void>() : checkText(member, oneLine, kMaxMetadataValue);
}

} // namespace

Result<std::optional<std::string>> readMetadata(const JsonValue& value)
{
    if (!value.isNull() && (!value.isObject() || value.members.size() > kMaxMetadataPairs))
        return wrong("metadata", "must be an object with at most " + std::to_string(kMaxMetadataPairs) + " members");
    if (value.members.empty())
        return std::optional<std::string>();
    std::map<std::string_view, std::string_view> sorted;
    for (const JsonMember& pair : value.members) {
        if (!checkText("metadata", pair.name, kMaxMetadataName))
            return wrong("metadata", "each name must have 1 to " + std::to_string(kMaxMetadataName)
                                         + " characters, and no control characters");
        if (const auto checked = checkValue(pair); !checked)
            return checked.error();
        sorted.emplace(pair.name, pair.value.text);
    }
    JsonWriter json;
    for (const auto& [name, text] : sorted)
        json.member(name, text);
    return std::optional(json.take());
}

} // namespace tekil::payments
