// A provider's errors by class, as tables of rules.
#pragma once

#include "core/providers/adapter.h"

#include <span>

namespace tekil::providers {

// `types` and `codes` are lists separated by spaces, in which "3-9" is a range of numbers. An empty list matches all.
struct ErrorRule {
    std::string_view httpStatuses, types, codes;
    Report::Status status;
};

// The class of an error with this HTTP status, `providerStatus` and `code`. The first matching rule decides: of
// the first table, then of the second, then of HTTP itself. Without a match it is Unrecognized, which may hide a
// movement.
Report::Status matchError(int httpStatus, const Report& error, std::span<const ErrorRule> first,
                          std::span<const ErrorRule> second = {});

} // namespace tekil::providers
