// Reads what the simulated bank is sent, exactly: a doubtful request is refused by name and books nothing.
#pragma once

#include "app/sandbox/bank_operation.h"
#include "core/base/json.h"
#include "core/base/result.h"
#include "core/http/message.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tekil::sandbox {

http::Query formOf(const http::Request& request); // its form-encoded body; empty if that is malformed
std::string valueOf(const http::Query& fields, std::string_view name); // the first; empty if there is none
std::vector<std::int64_t> positiveNumbersOf(const JsonValue& array); // leaves out any other item

// A POST of the generic protocol. KeyMissing, KeyInvalid, RequestInvalid, AmountInvalid, CurrencyInvalid.
Result<BankOperation> readOperation(const http::Request& request, BankKind kind);

// The header Send-Before in microseconds since 1970; the end of time where it is not sent. RequestInvalid.
Result<std::int64_t> readSendBefore(const http::Request& request);

// What a settlement file covers: a day in UTC, as "2026-03-05", or any interval, as ISO 8601 writes it.
struct BankPeriod {
    std::string text;
    std::int64_t startUs = 0; // microseconds since 1970
    std::int64_t endUs = 0;   // the next one's start
};
std::optional<BankPeriod> parseDay(std::string_view text);
// GET /settlement with date, or with from and to. What has not passed by `nowUs` is not covered, and the text says so:
// a file never claims more than can be known. RequestInvalid.
Result<BankPeriod> readPeriod(const http::Request& request, std::int64_t nowUs);

} // namespace tekil::sandbox
