// What a request's path names in the merchant API.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace tekil::api {

struct Target {
    enum class Kind : std::uint8_t {
        None,
        Payments,
        Payment,
        Refunds,
        Refund,
        Accounts,
        Account,
        Entries,
        Disputes,
        Dispute
    };
    Kind kind = Kind::None;
    std::string id = {}; // of the payment, account or dispute
    std::string refund = {};
};

Target targetOf(std::string_view path);
std::string_view allowedFor(Target::Kind kind); // as in the Allow header

} // namespace tekil::api
