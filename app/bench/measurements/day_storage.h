// What a day's payments add to the database, in all and by part.
#pragma once

#include "app/bench/measurements/report.h"
#include "core/base/result.h"
#include "core/db/connection.h"

#include <cstdint>
#include <map>
#include <string>

namespace tekil::bench {

using PartBytes = std::map<std::string, std::int64_t>;

// The sizes at the start and the end of each step that stores something for the day's payments.
struct DayStorage {
    PartBytes empty, evening;
    PartBytes beforeExpiry, afterExpiry;
    PartBytes morning, closed;
    std::int64_t payments = 0;
    std::int64_t laterPayments = 0; // of the next day, between `morning` and `closed`

    void addFigures(Report& report) const;
};

Result<void> measureParts(db::Connection& owner, PartBytes& parts);

} // namespace tekil::bench
