// A provider's errors by class, as one table for charges and refunds.
#pragma once

#include "core/providers/adapter.h"

namespace tekil::providers {

// `types` and `codes` are lists separated by spaces, in which "3-9" is a range of numbers. An empty list matches all.
struct ErrorRule {
    std::string_view httpStatuses, types, codes;
    Report::Status charge, refund;
};

// The class of an error with this HTTP status, `providerStatus` and `code`. The first matching rule decides, and after
// the adapter's rules come those of HTTP itself. Without a match it is Unrecognized, which may hide a movement.
Report::Status classifyError(std::span<const ErrorRule> rules, int httpStatus, const Report& error);

} // namespace tekil::providers
