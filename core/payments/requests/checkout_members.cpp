#include "core/payments/requests/checkout_members.h"

#include "core/http/url/url.h"
#include "core/payments/requests/request_members.h"

#include <algorithm>
#include <array>

namespace tekil::payments {

namespace {

using providers::BasketItem;
using providers::PageOptions;

constexpr std::size_t kMaxItems = 100, kMaxPageText = 250;
constexpr std::size_t kMaxUrlLength = 2'000;

bool isLoopback(const std::string& host)
{
    return host == "localhost" || host == "::1"
           || (host.starts_with("127.") && host.find_first_not_of("0123456789.") == std::string::npos);
}

// A browser must read it as libcurl does, so anything on which URL parsers differ is refused.
Result<std::string> readUrl(std::string_view member, const JsonValue& value)
{
    if (value.isNull())
        return wrong(member, "is missing");
    auto text = readText(member, value, kMaxUrlLength);
    if (!text)
        return text;
    if (std::ranges::any_of(*text, [](unsigned char c) { return c <= ' ' || c > '~' || c == '\\'; }))
        return wrong(member, "must be percent-encoded ASCII, without spaces or backslashes");
    std::string lower = *text;
    std::ranges::transform(lower, lower.begin(),
                           [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });
    const bool isSecure = lower.starts_with("https://");
    const auto url = url::parse(lower, url::Mode::Request);
    if (!url || lower.find(":///") == lower.find(':')
        || !(isSecure || (lower.starts_with("http://") && isLoopback(url->host))))
        return wrong(member, "must be an absolute https:// URL; http:// is allowed only on loopback");
    if (url->hasCredentials)
        return wrong(member, "must not contain a user name or password");
    return text;
}

Result<void> checkMembers(const std::string& member, const JsonValue& object, std::string_view noun,
                          std::initializer_list<std::string_view> names)
{
    for (const JsonMember& each : object.members)
        if (std::ranges::count(names, each.name) == 0)
            return wrong(member + "." + each.name,
                         "is not a member of " + std::string(noun) + "; card data is not accepted");
    return {};
}

// An absent member leaves its target empty.
Result<void> readTexts(const std::string& member, const JsonValue& object,
                       std::initializer_list<std::pair<const char*, std::string*>> targets)
{
    for (const auto& [name, target] : targets) {
        if (object.at(name).isNull())
            continue;
        auto text = readText(member + "." + name, object.at(name), kMaxPageText);
        if (!text)
            return text.error();
        *target = *std::move(text);
    }
    return {};
}

Result<std::int64_t> readCount(std::string_view member, const JsonValue& value, std::int64_t least, std::int64_t most)
{
    auto count = minorFromDecimal(value.text, 0);
    if (!value.isNumber() || !count || *count < least || *count > most)
        return wrong(member, "must be an integer from " + std::to_string(least) + " to " + std::to_string(most));
    return count;
}

Result<BasketItem> readItem(const std::string& member, const JsonValue& value, Currency currency)
{
    BasketItem item{.isPhysical = value.at("physical").boolean};
    auto valid = checkMembers(member, value, "an item", {"id", "name", "category", "quantity", "price", "physical"});
    if (valid)
        valid = readTexts(member, value, {{"id", &item.id}, {"name", &item.name}, {"category", &item.category}});
    if (!valid)
        return valid.error();
    if (item.name.empty())
        return wrong(member + ".name", "is missing");
    if (!value.at("physical").isNull() && !value.at("physical").isBool())
        return wrong(member + ".physical", "must be true or false");
    const auto price = minorFromDecimal(value.textOf("price"), currency.exponent());
    if (!price || *price < 0)
        return wrong(member + ".price", "must be an amount of zero or more, in the payment's currency");
    item.priceMinor = *price;
    if (value.at("quantity").isNull())
        return item;
    const auto quantity = readCount(member + ".quantity", value.at("quantity"), 1, 999'999);
    if (!quantity)
        return quantity.error();
    item.quantity = *quantity;
    return item;
}

Result<void> readBasket(const JsonValue& value, Money amount, PageOptions& page)
{
    if (value.isNull())
        return {};
    if (value.items.empty() || value.items.size() > kMaxItems)
        return wrong("checkout.items", "must be an array of 1 to 100 items");
    if (!page.productName.empty())
        return wrong("checkout.productName", "cannot be used with items, which have their own names");
    std::int64_t sum = 0;
    for (const JsonValue& each : value.items) {
        auto item = readItem("checkout.items[" + std::to_string(page.items.size()) + "]", each, amount.currency());
        if (!item)
            return item.error();
        if (item->priceMinor > (kMaxAmountMinor - sum) / item->quantity)
            return wrong("checkout.items", "add up to more than the amount");
        sum += item->priceMinor * item->quantity;
        page.items.push_back(*std::move(item));
    }
    if (sum != amount.minor())
        return wrong("checkout.items", "add up to " + Money(sum, amount.currency()).decimal() + ", but the amount is "
                                           + amount.decimal());
    return {};
}

Result<void> readInstalments(const JsonValue& value, PageOptions& page)
{
    if (!value.isNull() && value.items.empty())
        return wrong("checkout.instalments", "must be an array of the counts to offer, such as [1, 3, 6]");
    for (const JsonValue& each : value.items) {
        const auto count = readCount("checkout.instalments", each, 1, 99);
        if (!count)
            return count.error();
        if (std::ranges::count(page.instalments, *count) == 0)
            page.instalments.push_back(static_cast<int>(*count));
    }
    std::ranges::sort(page.instalments);
    return {};
}

Result<void> readShippingAddress(const JsonValue& value, PageOptions& page)
{
    constexpr std::array<std::string_view, 5> kNames{"address", "zipCode", "contactName", "city", "country"};
    if (value.isNull())
        return {};
    auto address = readFields("checkout.shippingAddress", value, kNames);
    if (!address)
        return address.error();
    for (const std::string_view name : kNames)
        if (name != "zipCode" && (*address)[name].empty())
            return wrong("checkout.shippingAddress." + std::string(name), "is missing");
    page.shippingAddress = *std::move(address);
    return {};
}

Result<void> readPageTexts(const JsonValue& value, PageOptions& page)
{
    if (auto read = readTexts("checkout", value,
                              {{"locale", &page.locale},
                               {"productName", &page.productName},
                               {"email", &page.email},
                               {"customer", &page.customer}});
        !read)
        return read;
    constexpr std::string_view kTagCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-";
    if (page.locale.starts_with('-') || page.locale.find_first_not_of(kTagCharacters) != std::string::npos)
        return wrong("checkout.locale", R"(must be a language tag, such as "tr" or "en-GB")");
    const std::string& email = page.email;
    if (!email.empty()
        && (std::ranges::count(email, '@') != 1 || email.starts_with('@') || email.ends_with('@')
            || email.find(' ') != std::string::npos))
        return wrong("checkout.email", "must be an e-mail address");
    if (isCardNumber(page.customer))
        return wrong("checkout.customer", "is a card number; send the provider's customer id instead");
    if (value.at("cancelUrl").isNull())
        return {};
    auto cancelUrl = readUrl("checkout.cancelUrl", value.at("cancelUrl"));
    if (!cancelUrl)
        return cancelUrl.error();
    page.cancelUrl = *std::move(cancelUrl);
    return {};
}

Result<PageOptions> readPage(const JsonValue& value, Money amount)
{
    PageOptions page;
    for (const Result<void>& read :
         {readPageTexts(value, page), readBasket(value.at("items"), amount, page),
          readInstalments(value.at("instalments"), page), readShippingAddress(value.at("shippingAddress"), page)})
        if (!read)
            return read.error();
    if (value.at("expiresIn").isNull())
        return page;
    const auto seconds = readCount("checkout.expiresIn", value.at("expiresIn"), 1'800, 86'400);
    if (!seconds)
        return seconds.error();
    page.expiresIn = *seconds;
    return page;
}

} // namespace

Result<providers::Checkout> readCheckout(const JsonValue& value, Money amount)
{
    if (!value.isObject())
        return wrong("checkout", "must be an object with a returnUrl");
    if (const auto valid = checkMembers("checkout", value, "a checkout",
                                        {"returnUrl", "saveMethod", "locale", "productName", "email", "cancelUrl",
                                         "customer", "expiresIn", "items", "instalments", "shippingAddress"});
        !valid)
        return valid.error();
    const JsonValue& saveMethod = value.at("saveMethod");
    if (!saveMethod.isNull() && !saveMethod.isBool())
        return wrong("checkout.saveMethod", "must be true or false");
    auto returnUrl = readUrl("checkout.returnUrl", value.at("returnUrl"));
    if (!returnUrl)
        return returnUrl.error();
    auto page = readPage(value, amount);
    if (!page)
        return page.error();
    const bool offersInstalments = !page->instalments.empty() && page->instalments.back() > 1;
    return providers::Checkout{.returnUrl = *std::move(returnUrl),
                               .saveMethod = saveMethod.boolean,
                               .offersInstalments = offersInstalments,
                               .page = *std::move(page)};
}

} // namespace tekil::payments
