#include "app/sandbox/dialects/stripe_session_form.h"

#include "app/sandbox/bank_page.h"
#include "core/base/clock.h"
#include "core/base/digest.h"
#include "core/providers/stripe/stripe_amounts.h"

#include <algorithm>

namespace tekil::sandbox {

namespace {

constexpr std::string_view kLocales
    = " ar auto bg cs da de el en en-GB es es-419 et fi fil fr fr-CA he hi-IN hr hu id it"
      " ja ko lt lv ms mt nb nl pl pt pt-BR ro ru sk sl sv th tr vi zh zh-HK zh-TW ";

std::int64_t integerOf(const http::Query& form, const std::string& name)
{
    const auto number = minorFromDecimal(valueOf(form, name), 0);
    return number ? *number : 0;
}

// 0 if a line is incomplete or has another currency.
std::int64_t totalOfLines(const http::Query& form, Currency currency)
{
    constexpr std::int64_t kLargestQuantity = 999'999, kLargestTotal = 999'999'999'999;
    std::int64_t total = 0;
    for (int place = 0;; ++place) {
        const std::string line = "line_items[" + std::to_string(place) + "]", price = line + "[price_data]";
        const std::string unit = valueOf(form, price + "[unit_amount]");
        if (unit.empty())
            return total;
        const std::int64_t minor = stripeMinorOf(form, currency, price + "[unit_amount]");
        const std::int64_t quantity = integerOf(form, line + "[quantity]");
        if ((minor == 0 && unit != "0") || quantity < 1 || quantity > kLargestQuantity
            || minor > (kLargestTotal - total) / quantity || valueOf(form, price + "[product_data][name]").empty()
            || upperCaseCode(valueOf(form, price + "[currency]")) != currency.code())
            return 0;
        total += minor * quantity;
    }
}

std::optional<InvalidParameter> checkOptions(const http::Query& form, const BankScript& script)
{
    const auto has = [&form](std::string_view name) { return !valueOf(form, name).empty(); };
    if (script.managedPayments && valueOf(form, "managed_payments[enabled]") != "false")
        return InvalidParameter{"line_items[0]", "With Managed Payments, a product needs a tax code."};
    if (has("locale") && kLocales.find(" " + valueOf(form, "locale") + " ") == std::string_view::npos)
        return InvalidParameter{"locale", "The page does not have this language."};
    for (const std::string other : {"customer_email", "customer_creation"})
        if (has("customer") && has(other))
            return InvalidParameter{"customer", "Send either customer or " + other + "."};
    if (const std::string email = valueOf(form, "customer_email");
        !email.empty() && email.find('@') == std::string::npos)
        return InvalidParameter{"customer_email", "Invalid email address: " + email};
    for (const auto& [name, value] : form)
        if (name.starts_with("saved_payment_method_options[allow_redisplay_filters]") && value != "always"
            && value != "limited" && value != "unspecified")
            return InvalidParameter{name, "A filter is always, limited or unspecified."};
    const std::int64_t now = wallClockMs() / 1'000, end = integerOf(form, "expires_at");
    if (has("expires_at") && (end < now + 1'800 || end > now + 86'400))
        return InvalidParameter{"expires_at", "A session lasts from 30 minutes to 24 hours."};
    return std::nullopt;
}

// The list of methods is a filter: a debit is offered only in euros, and cannot be held.
BankPage pageOfSession(const http::Query& form, Currency currency, const BankScript& script)
{
    const bool isManual = valueOf(form, "payment_intent_data[capture_method]") == "manual";
    const bool allowsDebit = std::ranges::any_of(form, [](const auto& field) {
        return field.first.starts_with("allowed_payment_method_types[") && field.second == "sepa_debit";
    });
    const std::string customer = valueOf(form, "customer");
    const bool saves = valueOf(form, "payment_intent_data[setup_future_usage]") == "off_session"
                       || valueOf(form, "payment_method_options[card][setup_future_usage]") == "off_session";
    return {.label = valueOf(form, "line_items[0][price_data][product_data][name]"),
            .returnUrl = valueOf(form, "success_url"),
            .savesMethod = saves && (!customer.empty() || valueOf(form, "customer_creation") == "always"),
            .isManual = isManual,
            .dialect = BankDialect::Stripe,
            .takesDebit = allowsDebit && !isManual && currency.code() == "EUR",
            .cancelUrl = valueOf(form, "cancel_url"),
            .customer = customer,
            .expiresAtUs = script.pageLifetime ? 0 : integerOf(form, "expires_at") * 1'000'000};
}

} // namespace

std::int64_t stripeMinorOf(const http::Query& form, Currency currency, std::string_view name)
{
    const auto money = Money::fromDecimal(providers::fromStripeAmount(valueOf(form, name), currency), currency);
    return money && money->minor() > 0 && providers::toStripeAmount(*money) ? money->minor() : 0;
}

std::variant<BankOperation, InvalidParameter> readSessionForm(const http::Request& request, const BankScript& script)
{
    const http::Query form = formOf(request);
    if (auto invalid = checkOptions(form, script))
        return *std::move(invalid);
    const auto currency = Currency::fromCode(upperCaseCode(valueOf(form, "line_items[0][price_data][currency]")));
    const std::int64_t minor = currency ? totalOfLines(form, *currency) : 0;
    if (minor == 0)
        return InvalidParameter{"line_items", "Each line needs a name, a quantity and a price in the same currency."};
    const auto page = openPage(pageOfSession(form, *currency, script), request, "cs_");
    if (!page)
        return InvalidParameter{"success_url", "success_url and cancel_url must be HTTP or HTTPS URLs."};
    const std::string id = valueOf(form, "metadata[operation_id]"), intent = "pi_" + hex(randomToken(9));
    if (id.empty() || valueOf(form, "payment_intent_data[metadata][operation_id]") != id)
        return InvalidParameter{"metadata", "The session and its intent need the same operation_id."};
    return BankOperation{.kind = BankKind::Checkout,
                         .idempotencyKey = intent,
                         .operationId = id,
                         .originalOperationId = {},
                         .merchantReference = intent,
                         .amountMinor = minor,
                         .currency = *currency,
                         .page = *page};
}

} // namespace tekil::sandbox
