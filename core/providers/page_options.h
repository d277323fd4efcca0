// What a merchant asks a payment page to show. It may be personal data, so it is stored only with the encrypted buyer.
#pragma once

#include "core/providers/text_fields.h"

#include <initializer_list>

namespace tekil::providers {

struct BasketItem {
    std::string id = {}, name = {}, category = {};
    std::int64_t quantity = 1;
    std::int64_t priceMinor = 0; // of one unit
    bool isPhysical = false;
};

struct PageOptions {
    std::string locale = {}, productName = {}, email = {}, cancelUrl = {};
    std::string customer = {};  // the provider's id of a customer with saved cards
    std::int64_t expiresIn = 0; // seconds; 0 is the provider's default
    std::vector<BasketItem> items = {};
    std::vector<int> instalments = {}; // ascending
    TextFields shippingAddress = {};

    // Nothing if no option is set. It is part of the request hash, so a new option goes last, and only if it is set.
    std::optional<std::string> json() const;
    static PageOptions fromJson(std::string_view text);

    std::string_view language() const { return std::string_view(locale).substr(0, locale.find('-')); }
    std::string instalmentsJson() const;
    // For the stored attempt: every text except the locale is replaced.
    PageOptions masked() const;
    // RequestInvalid, naming the first option that is set and not listed.
    Result<void> checkSupported(std::string_view provider, std::initializer_list<std::string_view> supported) const;
};

// The text of tekil.idempotency_record.buyer before its encryption: the buyer's fields, and the options as one more.
inline constexpr const char* kPageField = "page";
TextFields withPage(TextFields buyer, const PageOptions& page);

} // namespace tekil::providers
