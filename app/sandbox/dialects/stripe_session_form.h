// Reads the request for a Checkout Session, and refuses the parameters that Stripe refuses.
#pragma once

#include "app/sandbox/bank_request.h"
#include "app/sandbox/bank_script.h"

#include <variant>

namespace tekil::sandbox {

struct InvalidParameter {
    std::string name, message;
};

// 0 if the field is no amount.
std::int64_t stripeMinorOf(const http::Query& form, Currency currency, std::string_view name = "amount");

std::variant<BankOperation, InvalidParameter> readSessionForm(const http::Request& request, const BankScript& script);

} // namespace tekil::sandbox
