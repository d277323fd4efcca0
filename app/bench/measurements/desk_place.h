// A workspace that `seed` has filled, with a person who may look at it.
#pragma once

#include "core/admin/workspace/workspace.h"

#include <string>
#include <vector>

namespace tekil::bench {

struct DeskPlace {
    workspace::Workspace workspace;
    std::string login, password; // of role support, made anew each time
    std::vector<std::string> keys; // of payments that are there
    std::int64_t payments = 0;     // how many there are, as the statistics say
    std::vector<std::string> filters = {}; // with the values of the oldest payment
    std::string retriedPayment = {}; // its key has 10,000 retries
    std::int64_t busiestAccount = 0, busiestEntries = 0; // as many as there are payments, up to a million
};

// NotFound where there is no payment.
Result<DeskPlace> openDesk(const std::filesystem::path& directory, std::int64_t keys);

} // namespace tekil::bench
