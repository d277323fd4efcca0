// Two samplers on one database, on a clock that the test advances.
#pragma once

#include "core/metrics/sampler.h"
#include "tests/db/payments/refunds/refund_books.h"

#include <sstream>

namespace tekil::test {

struct TwoEngines {
    TwoEngines();

    // Advances the clock a second at a time and lets both engines sample.
    void tick(int seconds = 1);
    void accept(metrics::Recorder& engine, int payments) const;
    // An aggregate over the chart of the last `span` seconds.
    std::string plotted(const std::string& expression, std::int64_t span = 300,
                        const std::string& breakdown = "all") const;
    std::string exported(const std::string& series);

    RefundBooks books; // has one completed payment
    std::int64_t second = wallClockUs() / 10'000'000 * 10; // the start of a 10 s bucket
    metrics::Recorder a{[this] { return second * 1'000'000; }};
    metrics::Recorder b{[this] { return second * 1'000'000 + 500'000; }};
    metrics::Sampler samplerA{a, {.dsn = books.database.dsn(), .followsDatabaseClock = false}};
    metrics::Sampler samplerB{b, {.dsn = books.database.dsn(), .followsDatabaseClock = false}};
};

} // namespace tekil::test
