#include "core/payments/requests/stage_members.h"

#include "core/payments/requests/checkout_members.h"
#include "core/payments/requests/request_members.h"

namespace tekil::payments {

Result<void> readStageMembers(const JsonValue& payment, operations::Request& request)
{
    const std::string_view capture = payment.textOf("capture");
    if (payment.find("capture") != nullptr && capture != "manual" && capture != "automatic")
        return wrong("capture", R"(must be "manual" or "automatic")");
    if (capture == "manual")
        request.kind = OperationKind::Authorization;
    if (const JsonValue* value = payment.find("checkout")) {
        auto checkout = readCheckout(*value, request.amount);
        if (!checkout)
            return checkout.error();
        checkout->isManual = capture == "manual";
        // A wallet would be credited with the surcharge, and a partial capture has no rule for it.
        if (checkout->offersInstalments && (checkout->isManual || payment.find("creditAccountId") != nullptr))
            return wrong("checkout.instalments", "cannot be used with manual capture or creditAccountId");
        request.checkout = *std::move(checkout);
        request.kind = OperationKind::Checkout;
    }
    return {};
}

} // namespace tekil::payments
