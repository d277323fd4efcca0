#include "core/providers/stripe/stripe_amounts.h"

namespace tekil::providers {

namespace {

constexpr std::int64_t kLargest = 999'999'999'999; // twelve digits

int stripeExponent(Currency currency)
{
    if (currency.code() == "ISK" || currency.code() == "UGX")
        return 2;
    return currency.code() == "MGA" ? 0 : currency.exponent();
}

} // namespace

Result<std::int64_t> toStripeAmount(Money money)
{
    const Currency currency = money.currency();
    // Stripe's documentation gives UGX both none and two decimals, and a wrong guess is off by a factor of 100.
    if (currency.code() == "UGX" || currency.exponent() > 3)
        return Error{ErrorCode::CurrencyInvalid,
                     "currency: " + std::string(currency.code()) + " is not supported with Stripe"};
    auto amount = minorFromDecimal(money.decimal(), stripeExponent(currency));
    if (!amount)
        return Error{ErrorCode::AmountInvalid,
                     "amount: Stripe takes only whole amounts of " + std::string(currency.code())};
    if (currency.exponent() == 3 && *amount % 10 != 0)
        return Error{ErrorCode::AmountInvalid, "amount: Stripe takes at most two decimals"};
    if (*amount > kLargest)
        return Error{ErrorCode::AmountInvalid, "amount: Stripe takes at most 12 digits"};
    return amount;
}

std::string fromStripeAmount(std::string_view amount, Currency currency)
{
    const auto units = minorFromDecimal(amount, 0);
    if (!units)
        return {};
    const std::string decimal = decimalFromMinor(*units, stripeExponent(currency));
    const auto money = Money::fromDecimal(decimal, currency);
    return money ? money->decimal() : decimal;
}

} // namespace tekil::providers
