#include "core/providers/stripe/stripe_session.h"

#include "core/providers/id_time.h"
#include "core/providers/stripe/stripe_amounts.h"

#include <algorithm>
#include <sstream>

namespace tekil::providers::stripe {

namespace {

// Both are from "Create a Checkout Session": the values of locale, and the methods that have a capture_method.
constexpr std::string_view kLocales = " ar bg cs da de el en en-GB es es-419 et fi fil fr fr-CA he hi-IN hr hu id it "
                                      "ja ko lt lv ms mt nb nl pl pt pt-BR "
                                      "ro ru sk sl sv th tr vi zh zh-HK zh-TW ";
constexpr std::string_view kMethodsWithHolds
    = " affirm afterpay_clearpay alma amazon_pay billie card cashapp kakao_pay klarna kr_card link mobilepay naver_pay "
      "payco paypal revolut_pay samsung_pay satispay scalapay sequra sunbit ";

bool isListed(std::string_view list, std::string_view word)
{
    return list.find(" " + std::string(word) + " ") != std::string_view::npos;
}

Result<void> addLineItems(Form& form, const Subject& subject)
{
    const PageOptions& page = subject.checkout.page;
    const std::vector<BasketItem> whole{{.name = page.productName.empty() ? subject.invoiceId : page.productName,
                                         .priceMinor = subject.amount.minor()}};
    int index = 0;
    for (const BasketItem& item : page.items.empty() ? whole : page.items) {
        const std::string place = "[" + std::to_string(index++) + "]", line = "line_items" + place;
        const auto price = toStripeAmount(Money(item.priceMinor, subject.amount.currency()));
        if (!price)
            return Error{ErrorCode::AmountInvalid,
                         "checkout.items" + place + ".price: has too many decimals for Stripe"};
        form.emplace_back(line + "[quantity]", std::to_string(item.quantity));
        form.emplace_back(line + "[price_data][currency]", currencyOf(subject.amount));
        form.emplace_back(line + "[price_data][unit_amount]", std::to_string(*price));
        form.emplace_back(line + "[price_data][product_data][name]", item.name);
    }
    return {};
}

// Token payments take only cards, so nothing else is saved.
Result<void> addMethods(Form& form, const Checkout& checkout)
{
    std::istringstream methods(checkout.paymentMethods.empty() ? "card" : checkout.paymentMethods);
    int index = 0;
    for (std::string method; std::getline(methods, method, ',');)
        if (checkout.saveMethod ? method == "card" : !checkout.isManual || isListed(kMethodsWithHolds, method))
            form.emplace_back("allowed_payment_method_types[" + std::to_string(index++) + "]", method);
    if (index > 0)
        return {};
    return Error{ErrorCode::RequestInvalid, checkout.saveMethod
                                                ? "checkout.saveMethod: this provider's payment methods include no card"
                                                : "capture: none of this provider's payment methods can be held"};
}

// Stripe refuses customer_email and customer_creation beside a customer. A card that Tekil saved is not marked for
// display, so the filter is widened.
void addCustomer(Form& form, const Checkout& checkout)
{
    if (checkout.saveMethod)
        form.emplace_back("payment_intent_data[setup_future_usage]", "off_session");
    if (!checkout.page.customer.empty()) {
        form.emplace_back("customer", checkout.page.customer);
        int index = 0;
        for (const char* filter : {"always", "limited", "unspecified"})
            form.emplace_back("saved_payment_method_options[allow_redisplay_filters][" + std::to_string(index++) + "]",
                              filter);
        return;
    }
    if (checkout.saveMethod)
        form.emplace_back("customer_creation", "always");
    if (!checkout.page.email.empty())
        form.emplace_back("customer_email", checkout.page.email);
}

// Stripe allows 30 minutes to 24 hours from when it gets the request, by its own clock. Its default is 24 hours.
void addExpiry(Form& form, const Subject& subject)
{
    constexpr std::int64_t kMargin = 120, kShortest = 1'800 + kMargin, kLongest = 86'400 - kMargin;
    if (const std::int64_t seconds = subject.checkout.page.expiresIn; seconds > 0 && seconds <= kLongest)
        form.emplace_back("expires_at",
                          std::to_string((timeOfId(subject.operationId) / 1'000) + std::max(seconds, kShortest)));
}

} // namespace

Result<Form> sessionForm(const Subject& subject)
{
    const Checkout& checkout = subject.checkout;
    const PageOptions& page = checkout.page;
    const std::string id = subject.operationId.text();
    Form form{{"mode", "payment"}};
    if (const auto added = addLineItems(form, subject); !added)
        return added.error();
    form.emplace_back("success_url", checkout.returnUrl);
    form.emplace_back("cancel_url", page.cancelUrl.empty() ? checkout.returnUrl : page.cancelUrl);
    form.emplace_back("client_reference_id", id);
    if (const auto added = addMethods(form, checkout); !added)
        return added.error();
    form.emplace_back("managed_payments[enabled]", "false"); // otherwise Stripe may be the seller, and add tax
    form.emplace_back("metadata[operation_id]", id);
    form.emplace_back("payment_intent_data[metadata][operation_id]", id);
    if (checkout.isManual)
        form.emplace_back("payment_intent_data[capture_method]", "manual");
    addCustomer(form, checkout);
    addExpiry(form, subject);
    if (page.locale.empty())
        return form;
    form.emplace_back("locale", isListed(kLocales, page.locale) ? std::string_view(page.locale) : page.language());
    if (!isListed(kLocales, form.back().second))
        return Error{ErrorCode::RequestInvalid, "checkout.locale: Stripe has no page in this language"};
    return form;
}

} // namespace tekil::providers::stripe
