#include "app/sandbox/bank_request.h"

#include "app/sandbox/bank_page.h"
#include "app/sandbox/test_cards.h"
#include "core/base/clock.h"
#include "core/base/instant.h"
#include "core/base/json.h"
#include "core/base/money.h"

#include <algorithm>
#include <array>
#include <limits>
#include <span>

namespace tekil::sandbox {

namespace {

constexpr std::int64_t kSecondUs = 1'000'000;
constexpr std::int64_t kDayUs = 86'400 * kSecondUs;

constexpr std::array<std::string_view, 5> kChargeMembers{"operationId", "merchantReference", "amount", "currency",
                                                         "paymentMethod"};
constexpr std::array<std::string_view, 7> kCheckoutMembers{"operationId", "merchantReference", "amount", "currency",
                                                           "returnUrl",   "saveMethod",        "capture"};
constexpr std::array<std::string_view, 4> kRefundMembers{"operationId", "originalOperationId", "amount", "currency"};
constexpr std::array<std::string_view, 5> kWithdrawalMembers{"operationId", "merchantReference", "amount", "currency",
                                                             "destination"};
// A request of version 2 has an order number. A gateway ignores the members of it that it does not need.
constexpr std::string_view kVersion2Member = "orderNumber";

Error invalid(std::string detail)
{
    return Error{ErrorCode::RequestInvalid, std::move(detail)};
}

// In UTC only.
std::optional<std::int64_t> parseInstant(std::string_view text)
{
    return text.ends_with('Z') ? parseRfc3339(text) : std::nullopt;
}

// A day with its text, or an interval that has none yet.
Result<BankPeriod> askedPeriod(const http::Request& request)
{
    const auto one = [&request](std::string_view name) {
        const auto values = request.queryValues(name);
        return values.size() == 1 ? std::string(values[0]) : std::string();
    };
    if (request.query.size() == 1)
        if (const auto day = parseDay(one("date")))
            return *day;
    if (request.query.size() == 2) {
        const auto from = parseInstant(one("from"));
        const auto to = parseInstant(one("to"));
        if (from && to && *from < *to)
            return BankPeriod{{}, *from, *to};
    }
    return invalid(
        "ask for one day in UTC, ?date=YYYY-MM-DD, or for an interval, ?from=INSTANT&to=INSTANT, of RFC 3339 "
        "instants in UTC (…Z)");
}

Result<std::string> readText(const JsonValue& body, std::string_view name, bool needed)
{
    constexpr std::size_t kLongest = 128;
    const JsonValue* value = body.find(name);
    if (!value && !needed)
        return std::string();
    if (!value || !value->isString() || value->text.size() > kLongest || (needed && value->text.empty()))
        return invalid("member \"" + std::string(name) + "\" must be a string of up to 128 bytes");
    return value->text;
}

Result<Money> readAmount(const JsonValue& body)
{
    const auto text = readText(body, "amount", true);
    if (!text)
        return text.error();
    const auto code = readText(body, "currency", true);
    if (!code)
        return code.error();
    const auto currency = Currency::fromCode(*code);
    if (!currency)
        return currency.error();
    auto amount = Money::fromDecimal(*text, *currency);
    if (amount.ok() && amount->minor() <= 0)
        return Error{ErrorCode::AmountInvalid, "the amount must be above zero"};
    return amount;
}

Result<BankPage> readPage(const JsonValue& body, const http::Request& request)
{
    const std::string_view capture = body.find("capture") ? body.textOf("capture") : "automatic";
    if (capture != "manual" && capture != "automatic")
        return invalid("member \"capture\" must be manual or automatic");
    if (body.find("saveMethod") && !body.at("saveMethod").isBool())
        return invalid("member \"saveMethod\" must be true or false");
    return openPage({.label = std::string(body.textOf("merchantReference")),
                     .returnUrl = std::string(body.textOf("returnUrl")),
                     .savesMethod = body.at("saveMethod").boolean,
                     .isManual = capture == "manual"},
                    request);
}

} // namespace

std::optional<BankKind> bankKindOf(std::string_view name)
{
    for (std::size_t kind = 0; kind < kBankKinds; ++kind)
        if (kBankKindNames[kind] == name)
            return static_cast<BankKind>(kind);
    return std::nullopt;
}

http::Query formOf(const http::Request& request)
{
    std::string path;
    http::Query form;
    return http::parseTarget("/?" + request.body, path, form) ? form : http::Query();
}

std::string valueOf(const http::Query& fields, std::string_view name)
{
    const auto found = std::ranges::find(fields, name, &http::Query::value_type::first);
    return found == fields.end() ? std::string() : found->second;
}

std::vector<std::int64_t> positiveNumbersOf(const JsonValue& array)
{
    std::vector<std::int64_t> numbers;
    for (const JsonValue& item : array.items)
        if (const auto number = minorFromDecimal(item.text, 0); number && *number > 0)
            numbers.push_back(*number);
    return numbers;
}

bool samePayload(const BankOperation& a, const BankOperation& b)
{
    return a.kind == b.kind && a.operationId == b.operationId && a.originalOperationId == b.originalOperationId
           && a.merchantReference == b.merchantReference && a.amountMinor == b.amountMinor && a.currency == b.currency
           && a.page.returnUrl == b.page.returnUrl && a.page.savesMethod == b.page.savesMethod
           && a.page.isManual == b.page.isManual && a.destination == b.destination;
}

Result<BankOperation> readOperation(const http::Request& request, BankKind kind)
{
    const auto keys = request.headers.values("Idempotency-Key");
    if (keys.size() != 1 || keys[0].empty() || keys[0].size() > 255)
        return Error{keys.empty() ? ErrorCode::KeyMissing : ErrorCode::KeyInvalid,
                     "send one header Idempotency-Key of 1 to 255 characters"};
    const auto body = parseJson(request.body);
    if (!body)
        return body.error();
    if (!body->isObject())
        return invalid("the body must be an object");
    const bool isNew = isPayment(kind) || kind == BankKind::Withdrawal;
    using Names = std::span<const std::string_view>;
    const Names known = kind == BankKind::Checkout     ? Names(kCheckoutMembers)
                        : kind == BankKind::Withdrawal ? Names(kWithdrawalMembers)
                        : isNew                        ? Names(kChargeMembers)
                                                       : Names(kRefundMembers);
    for (const JsonMember& member : body->members)
        if (!body->find(kVersion2Member) && std::find(known.begin(), known.end(), member.name) == known.end())
            return invalid("member \"" + member.name + "\" is not known");
    const auto operationId = readText(*body, "operationId", true);
    if (!operationId)
        return operationId.error();
    const auto other = isNew ? readText(*body, "merchantReference", false)
                             : readText(*body, "originalOperationId", true);
    if (!other)
        return other.error();
    const auto amount = readAmount(*body);
    if (!amount)
        return amount.error();
    const auto page = kind == BankKind::Checkout ? readPage(*body, request) : BankPage();
    if (!page)
        return page.error();
    const auto destination = readText(body->at("destination"), "token", kind == BankKind::Withdrawal);
    if (!destination)
        return destination.error();
    return BankOperation{.kind = kind,
                         .idempotencyKey = std::string(keys[0]),
                         .operationId = *operationId,
                         .originalOperationId = isNew ? "" : *other,
                         .merchantReference = isNew ? *other : "",
                         .amountMinor = amount->minor(),
                         .currency = amount->currency(),
                         .page = *page,
                         .destination = *destination,
                         .card = testCardOf(body->at("paymentMethod").textOf("token"))};
}

Result<std::int64_t> readSendBefore(const http::Request& request)
{
    const auto instants = request.headers.values("Send-Before");
    if (instants.empty())
        return std::numeric_limits<std::int64_t>::max();
    const auto instant = instants.size() == 1 ? parseInstant(instants[0]) : std::nullopt;
    if (!instant)
        return invalid("Send-Before must be one RFC 3339 instant in UTC (…Z)");
    return *instant;
}

Result<BankPeriod> readPeriod(const http::Request& request, std::int64_t nowUs)
{
    auto period = askedPeriod(request);
    if (!period)
        return period;
    if (period->startUs >= nowUs)
        return invalid("that period has not begun");
    if (period->text.empty() || period->endUs > nowUs) {
        period->endUs = std::min(period->endUs, nowUs);
        period->text = rfc3339(period->startUs) + "/" + rfc3339(period->endUs);
    }
    return period;
}

std::optional<BankPeriod> parseDay(std::string_view text)
{
    const auto startUs = parseRfc3339(std::string(text) + "T00:00:00Z");
    return startUs ? std::optional(BankPeriod{std::string(text), *startUs, *startUs + kDayUs}) : std::nullopt;
}

} // namespace tekil::sandbox
