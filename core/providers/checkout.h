// What a merchant asks of a provider's payment page.
#pragma once

#include "core/base/json.h"
#include "core/providers/page_options.h"

namespace tekil::providers {

struct Checkout {
    std::string returnUrl = {};
    bool saveMethod = false;
    bool isManual = false; // the page only authorizes
    std::string engineUrl = {}; // where the customer's browser reaches this engine, without a final slash
    std::string paymentMethods = {}; // the provider's setting at the claim, separated by commas; empty: cards
    bool offersInstalments = false; // known also after `page` is erased
    PageOptions page = {}; // not part of json()

    // As in tekil.idempotency_record.checkout.
    std::string json() const
    {
        JsonWriter object;
        object.member("returnUrl", returnUrl).boolean("saveMethod", saveMethod).boolean("isManual", isManual);
        if (!paymentMethods.empty())
            object.member("paymentMethods", paymentMethods);
        if (offersInstalments)
            object.boolean("offersInstalments", true);
        return object.member("engineUrl", engineUrl).take();
    }

    static std::optional<Checkout> fromJson(std::string_view text)
    {
        const auto object = parseJson(text);
        if (!object)
            return std::nullopt;
        return Checkout{.returnUrl = std::string(object->textOf("returnUrl")),
                        .saveMethod = object->at("saveMethod").boolean,
                        .isManual = object->at("isManual").boolean,
                        .engineUrl = std::string(object->textOf("engineUrl")),
                        .paymentMethods = std::string(object->textOf("paymentMethods")),
                        .offersInstalments = object->at("offersInstalments").boolean};
    }
};

} // namespace tekil::providers
