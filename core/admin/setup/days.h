// The ledger's days for commands: their list, checklists, exports and time zone. Operators close them in the console.
#pragma once

#include "core/db/connection.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace tekil::ledger {

// JSON objects. A day is written YYYY-MM-DD; otherwise InvalidArgument.
Result<std::vector<std::string>> listDays(db::Connection& owner, std::int64_t limit);
Result<std::vector<std::string>> dayChecklist(db::Connection& owner, const std::string& day);
Result<void> requireClosedDay(db::Connection& owner, const std::string& day); // Refused

struct DayExport {
    std::string day;
    std::string report; // trial-balance, journal, detailed-journal, hledger or period
    bool withTotals = true;
    bool asJson = false;
    std::optional<std::string> lastDay = {}; // of a range that begins with `day`
    bool isSummed = false; // the days are one period
    std::optional<std::string> chart = {}; // the contents of a chart file
};
// Calls `write` for each CSV line or JSON object, and stops at its first error. Refused: a day is not closed.
Result<void> exportDay(db::Connection& owner, const DayExport& wanted,
                       const std::function<Result<void>(std::string_view)>& write);
Result<std::vector<std::string>> defaultChart(db::Connection& owner); // its CSV lines

Result<std::string> ledgerZone(db::Connection& owner);
Result<void> setLedgerZone(db::Connection& owner, const std::string& zone, std::string_view by); // InvalidArgument

} // namespace tekil::ledger
