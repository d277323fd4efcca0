#include "core/providers/page_options.h"

#include "core/base/money.h"

#include <algorithm>
#include <array>

namespace tekil::providers {

namespace {

constexpr std::array kTextOptions{
    std::pair("locale", &PageOptions::locale), std::pair("productName", &PageOptions::productName),
    std::pair("email", &PageOptions::email), std::pair("cancelUrl", &PageOptions::cancelUrl),
    std::pair("customer", &PageOptions::customer)};

std::int64_t wholeNumberOf(const JsonValue& value)
{
    const auto number = minorFromDecimal(value.text, 0);
    return number ? *number : 0;
}

std::string itemsJson(const std::vector<BasketItem>& items)
{
    std::string list;
    for (const BasketItem& item : items) {
        JsonWriter json;
        json.member("id", item.id).member("name", item.name).member("category", item.category);
        json.number("quantity", item.quantity).number("priceMinor", item.priceMinor);
        list.append(list.empty() ? "" : ",").append(json.boolean("physical", item.isPhysical).take());
    }
    return "[" + list + "]";
}

void hide(std::initializer_list<std::string*> texts)
{
    for (std::string* text : texts)
        if (!text->empty())
            *text = "***";
}

} // namespace

std::string PageOptions::instalmentsJson() const
{
    std::string list;
    for (const int count : instalments)
        list.append(list.empty() ? "" : ",").append(std::to_string(count));
    return "[" + list + "]";
}

std::optional<std::string> PageOptions::json() const
{
    JsonWriter object;
    for (const auto& [name, member] : kTextOptions)
        if (!(this->*member).empty())
            object.member(name, this->*member);
    if (expiresIn != 0)
        object.number("expiresIn", expiresIn);
    if (!items.empty())
        object.raw("items", itemsJson(items));
    if (!instalments.empty())
        object.raw("instalments", instalmentsJson());
    if (const auto address = shippingAddress.json())
        object.raw("shippingAddress", *address);
    std::string text = object.take();
    return text == "{}" ? std::nullopt : std::optional(std::move(text));
}

PageOptions PageOptions::fromJson(std::string_view text)
{
    const auto object = parseJson(text);
    if (!object)
        return {};
    PageOptions page{.expiresIn = wholeNumberOf(object->at("expiresIn"))};
    for (const auto& [name, member] : kTextOptions)
        page.*member = object->textOf(name);
    for (const JsonValue& item : object->at("items").items)
        page.items.push_back({.id = item.at("id").text,
                              .name = item.at("name").text,
                              .category = item.at("category").text,
                              .quantity = wholeNumberOf(item.at("quantity")),
                              .priceMinor = wholeNumberOf(item.at("priceMinor")),
                              .isPhysical = item.at("physical").boolean});
    for (const JsonValue& count : object->at("instalments").items)
        page.instalments.push_back(static_cast<int>(wholeNumberOf(count)));
    for (const JsonMember& member : object->at("shippingAddress").members)
        page.shippingAddress.add(member.name, member.value.text);
    return page;
}

PageOptions PageOptions::masked() const
{
    PageOptions page = *this;
    hide({&page.productName, &page.email, &page.cancelUrl, &page.customer});
    for (BasketItem& item : page.items)
        hide({&item.id, &item.name, &item.category});
    page.shippingAddress = {};
    for (const auto& [name, value] : shippingAddress.all())
        page.shippingAddress.add(name, "***");
    return page;
}

Result<void> PageOptions::checkSupported(std::string_view provider,
                                         std::initializer_list<std::string_view> supported) const
{
    const auto options = parseJson(json().value_or("{}"));
    if (!options)
        return options.error();
    for (const JsonMember& option : options->members)
        if (std::ranges::count(supported, option.name) == 0)
            return Error{ErrorCode::RequestInvalid,
                         "checkout." + option.name + ": is not supported by " + std::string(provider)};
    return {};
}

TextFields withPage(TextFields buyer, const PageOptions& page)
{
    if (auto json = page.json())
        buyer.add(kPageField, *std::move(json));
    return buyer;
}

} // namespace tekil::providers
