#include "core/payments/api/list_filter.h"

#include "core/base/instant.h"
#include "core/base/uuid.h"
#include "core/payments/requests/metadata.h"
#include "core/payments/requests/request_members.h"

#include <algorithm>
#include <charconv>
#include <set>

namespace tekil::api {

namespace {

using payments::wrong;

constexpr std::size_t kLongestText = 255;

JsonValue stringOf(std::string text)
{
    JsonValue value;
    value.kind = JsonValue::Kind::String;
    value.text = std::move(text);
    return value;
}

bool isUtf8(std::string_view text)
{
    return parseJson(quoteJson(text)).ok();
}

// Generated clients write metadata.order as metadata[order].
std::string dotted(const std::string& name)
{
    constexpr std::string_view kStart = "metadata[";
    if (!name.starts_with(kStart) || !name.ends_with(']'))
        return name;
    return "metadata." + name.substr(kStart.size(), name.size() - kStart.size() - 1);
}

Error unknownParameter(std::string_view name, std::span<const Filter> filters)
{
    std::string names;
    for (const Filter& filter : filters)
        names.append(filter.name).append(filter.type == Filter::Type::Metadata ? "NAME, " : ", ");
    return wrong(name, "is unknown; the query parameters of this list are " + names + "limit and cursor");
}

Error badChoice(const Filter& filter)
{
    std::string choices;
    for (const std::string_view choice : filter.choices)
        choices.append(choices.empty() ? "" : choice == filter.choices.back() ? " or " : ", ").append(choice);
    return wrong(filter.name, "must be " + choices);
}

// As JSON.
Result<std::string> readValue(const Filter& filter, std::string text)
{
    switch (filter.type) {
    case Filter::Type::Choice:
        if (std::ranges::count(filter.choices, text) == 0)
            return badChoice(filter);
        break;
    case Filter::Type::Id:
        if (const auto id = Uuid::fromText(text))
            return quoteJson(id->text());
        return wrong(filter.name, "must be a UUID");
    case Filter::Type::Number:
        if (const std::int64_t number = positiveNumberOf(text); number > 0)
            return std::to_string(number);
        return wrong(filter.name, "must be a positive integer");
    case Filter::Type::Instant:
        std::ranges::replace(text, ' ', '+'); // an offset whose plus sign was not percent-encoded
        if (const auto instant = parseRfc3339(text))
            return std::to_string(*instant);
        return wrong(filter.name, "must be an RFC 3339 time, such as 2026-03-05T14:07:09Z");
    case Filter::Type::Day:
        if (!parseDay(text))
            return wrong(filter.name, "must be a day from 1970 on, such as 2026-03-05");
        break;
    case Filter::Type::Text:
    case Filter::Type::Metadata:
        if (const auto read = payments::checkText(filter.name, text, kLongestText); !read)
            return read.error();
        break;
    }
    return quoteJson(text);
}

} // namespace

std::int64_t positiveNumberOf(std::string_view text)
{
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc() && end == text.data() + text.size() && number > 0 ? number : 0;
}

Result<std::string> readFilters(std::span<const Filter> filters, const http::Query& query)
{
    JsonWriter json;
    JsonValue pairs;
    pairs.kind = JsonValue::Kind::Object;
    std::set<std::string> seen;
    for (const auto& [given, value] : query) {
        const std::string name = dotted(given);
        if (!isUtf8(name) || !isUtf8(value))
            return wrong(isUtf8(name) ? name : "query", "must be UTF-8");
        if (!seen.insert(name).second)
            return wrong(name, "is repeated");
        if (name == "limit" || name == "cursor")
            continue;
        const auto filter = std::ranges::find_if(filters, [&name](const Filter& each) {
            return each.type == Filter::Type::Metadata ? name.starts_with(each.name) : name == each.name;
        });
        if (filter == filters.end())
            return unknownParameter(name, filters);
        if (filter->type == Filter::Type::Metadata)
            pairs.members.push_back({name.substr(filter->name.size()), stringOf(value)});
        else if (const auto read = readValue(*filter, value))
            json.raw(name, *read);
        else
            return read.error();
    }
    const auto metadata = payments::readMetadata(pairs);
    if (!metadata)
        return metadata.error();
    if (const auto& wanted = *metadata)
        json.raw("metadata", *wanted);
    return json.take();
}

} // namespace tekil::api
