#include "core/payments/requests/request_members.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace tekil::payments {

namespace {

constexpr std::size_t kMaxFieldLength = 255;

std::size_t codePoints(std::string_view utf8)
{
    std::size_t count = 0;
    for (const char c : utf8)
        count += (static_cast<unsigned char>(c) & 0xC0) != 0x80;
    return count;
}

bool hasControl(std::string_view text)
{
    for (const char c : text)
        if (static_cast<unsigned char>(c) < 0x20 || c == 0x7F)
            return true;
    return false;
}

bool passesLuhn(std::string_view digits)
{
    int sum = 0;
    for (std::size_t place = 0; place < digits.size(); ++place) {
        const int digit = (digits[digits.size() - 1 - place] - '0') * (place % 2 == 0 ? 1 : 2);
        sum += digit > 9 ? digit - 9 : digit;
    }
    return sum % 10 == 0;
}

} // namespace

// A text without letters that starts with 12 to 19 digits with a valid check digit. Any other character may group them,
// and an expiry date or security code may follow.
bool isCardNumber(std::string_view text)
{
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    if (std::ranges::any_of(text, [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }))
        return false;
    std::string digits;
    for (std::size_t at = 0; at < text.size(); ++at) {
        if (!isDigit(text[at]))
            continue;
        digits += text[at];
        const bool endsGroup = at + 1 == text.size() || !isDigit(text[at + 1]);
        if (endsGroup && digits.size() >= 12 && digits.size() <= 19 && passesLuhn(digits))
            return true;
    }
    return false;
}

// The fields in the order of `names`, so that the order in the request does not change its hash.
Result<providers::TextFields> readFields(const std::string& member, const JsonValue& value,
                                         std::span<const std::string_view> names)
{
    if (!value.isObject() || std::ranges::any_of(value.members, [names](const JsonMember& each) {
            return std::ranges::count(names, each.name) == 0;
        })) {
        std::string list;
        for (const std::string_view name : names)
            list.append(list.empty() ? "" : ", ").append(name);
        return wrong(member, "must be an object with only these members: " + list + "; card data is not accepted");
    }
    providers::TextFields fields;
    for (const std::string_view name : names) {
        if (value.at(name).isNull())
            continue;
        auto text = readText(member + "." + std::string(name), value.at(name), kMaxFieldLength);
        if (!text)
            return text.error();
        fields.add(std::string(name), *std::move(text));
    }
    return fields;
}

Error wrong(std::string_view member, std::string_view what, ErrorCode code)
{
    return Error{code, std::string(member) + ": " + std::string(what)};
}

Result<JsonValue> readObject(std::string_view body, std::string_view noun, std::span<const std::string_view> required,
                             std::span<const std::string_view> optional)
{
    auto json = parseJson(body);
    if (!json)
        return json;
    if (!json->isObject())
        return Error{ErrorCode::RequestInvalid, "the body must be a JSON object"};
    for (const JsonMember& member : json->members)
        if (std::ranges::count(required, member.name) + std::ranges::count(optional, member.name) == 0)
            return wrong(member.name, "is not a member of " + std::string(noun));
    for (const std::string_view name : required)
        if (!json->find(name))
            return wrong(name, "is missing");
    std::erase_if(json->members, [optional](const JsonMember& member) {
        return member.value.isNull() && std::ranges::count(optional, member.name) > 0;
    });
    return json;
}

Result<void> checkText(std::string_view member, std::string_view text, std::size_t maxLength)
{
    const std::size_t length = codePoints(text);
    if (length == 0 || length > maxLength)
        return wrong(member, "must have 1 to " + std::to_string(maxLength) + " characters");
    if (hasControl(text))
        return wrong(member, "must not contain control characters");
    return {};
}

Result<std::string> readText(std::string_view member, const JsonValue& value, std::size_t maxLength)
{
    if (!value.isString())
        return wrong(member, "must be a string");
    if (const auto checked = checkText(member, value.text, maxLength); !checked)
        return checked.error();
    return value.text;
}

Result<Money> readMinor(std::string_view text, Currency currency)
{
    const auto minor = minorFromDecimal(text, currency.exponent());
    if (!minor) {
        const bool overflow = minor.error().code == ErrorCode::AmountOverflow;
        return wrong("amount", overflow ? "must be at most 10^15 minor units" : minor.error().detail,
                     ErrorCode::AmountInvalid);
    }
    if (*minor <= 0)
        return wrong("amount", "must be greater than zero", ErrorCode::AmountInvalid);
    if (*minor > kMaxAmountMinor)
        return wrong("amount", "must be at most 10^15 minor units", ErrorCode::AmountInvalid);
    return Money(*minor, currency);
}

Result<Currency> readCurrency(const JsonValue& currency)
{
    if (!currency.isString())
        return wrong("currency", "must be a string: an ISO 4217 code such as \"TRY\"");
    auto known = Currency::fromCode(upperCaseCode(currency.text));
    return known ? known : wrong("currency", "must be an ISO 4217 code, such as \"TRY\"", ErrorCode::CurrencyInvalid);
}

Result<Money> readAmount(const JsonValue& amount, const JsonValue& currency)
{
    const auto known = readCurrency(currency);
    if (!known)
        return known.error();
    if (!amount.isNumber() && !amount.isString())
        return wrong("amount", "must be a number or a decimal string, in major units");
    return readMinor(amount.text, *known);
}

Result<std::int64_t> readAccount(std::string_view member, const JsonValue& value)
{
    std::int64_t id = 0;
    const char* end = value.text.data() + value.text.size();
    if (value.isNumber()) {
        const auto [stop, error] = std::from_chars(value.text.data(), end, id);
        if (error == std::errc() && stop == end && id > 0)
            return id;
    }
    return wrong(member, "must be a positive integer");
}

Result<providers::TextFields> readPaymentMethod(const JsonValue& value)
{
    constexpr std::array<std::string_view, 2> kNames{"token", "customer"};
    auto method = readFields("paymentMethod", value, kNames);
    if (!method)
        return method;
    if ((*method)["token"].empty())
        return wrong("paymentMethod.token", "is missing");
    for (const std::string_view name : kNames)
        if (isCardNumber((*method)[name]))
            return wrong("paymentMethod." + std::string(name), "is a card number; send the provider's token instead");
    return method;
}

Result<std::string> readDestination(const JsonValue& value)
{
    constexpr std::array<std::string_view, 1> kNames{"token"};
    const auto fields = readFields("destination", value, kNames);
    if (!fields)
        return fields.error();
    const std::string token((*fields)["token"]);
    if (token.empty())
        return wrong("destination.token", "is missing");
    if (isCardNumber(token))
        return wrong("destination.token", "is a card number; send the provider's token instead");
    return token;
}

Result<providers::TextFields> readBuyer(const JsonValue& value)
{
    // The order is part of the request hash: add new names at the end.
    constexpr std::array<std::string_view, 11> kNames{
        "id",      "name",    "surname", "identityNumber", "email", "gsmNumber", "registrationAddress", "city",
        "country", "zipCode", "ip"};
    return readFields("buyer", value, kNames);
}

} // namespace tekil::payments
