#include "core/reconciliation/readers/common/reasons.h"

#include "core/base/json.h"
#include "core/reconciliation/readers/common/json_list.h"
#include "core/reconciliation/readers/common/storable.h"

#include <memory>

namespace tekil::reconciliation {

Reason reasonOf(const Error& error)
{
    if (error.reason)
        return *error.reason;
    // These come from Money and Currency, which have no catalog.
    switch (error.code) {
    case ErrorCode::AmountOverflow: return reason("amount_overflow");
    case ErrorCode::CurrencyInvalid: return reason("currency_invalid");
    case ErrorCode::CurrencyMixed: return reason("currencies_mixed");
    default: return reasonOf(error.detail);
    }
}

Reason makeReason(const ReasonEntry& entry, std::vector<Reason> args)
{
    std::string text;
    std::string_view rest = entry.english;
    for (std::size_t at = rest.find('%'); at != std::string_view::npos; at = rest.find('%')) {
        text += rest.substr(0, at);
        text += args.at(static_cast<std::size_t>(rest[at + 1] - '1')).text;
        rest.remove_prefix(at + 2);
    }
    text += rest;
    return {.code = entry.code, .text = std::move(text), .args = std::move(args)};
}

Error failure(ErrorCode code, Reason reason)
{
    Error error{.code = code, .detail = reason.text};
    error.reason = std::make_shared<const Reason>(std::move(reason));
    return error;
}

bool hasCode(const Reason& reason, std::string_view code)
{
    return reason.code == code
           || std::ranges::any_of(reason.args, [&](const Reason& argument) { return hasCode(argument, code); });
}

std::optional<std::string> reasonJson(const Reason& reason)
{
    if (reason.code.empty())
        return std::nullopt;
    const auto argumentJson = [](const Reason& argument) {
        return reasonJson(argument).value_or(quoteJson(storable(argument.text)));
    };
    return JsonWriter().member("code", reason.code).raw("args", listJson(reason.args, argumentJson)).take();
}

} // namespace tekil::reconciliation
