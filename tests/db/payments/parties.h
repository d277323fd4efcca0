// Providers and merchants for fixtures. They are inserted directly, so they write no audit row and need no credentials.
#pragma once

#include "core/db/connection.h"

#include <chrono>

namespace tekil::test {

struct NewProvider {
    std::string name;
    std::string url;
    bool canIdempotent = false;
    bool canInquiry = false;
    std::chrono::milliseconds timeout{5'000};
    std::chrono::milliseconds keyWindow{86'400'000};
    std::chrono::milliseconds inquiryGrace{30'000};
    bool notFoundFinal = false;
    std::string kind = "generic";
};

struct NewMerchant {
    std::string name;
    std::int64_t defaultAccountId = 0; // 0: none
    std::string provider;
};

// Each returns the new row's id.
std::int64_t insertProvider(db::Connection& owner, const NewProvider& provider);
std::int64_t insertMerchant(db::Connection& owner, const NewMerchant& merchant);

} // namespace tekil::test
