// Two samplers on one database, on a clock that the test advances.
#pragma once

#include "core/metrics/sampler.h"
#include "tests/db/refunds/refund_books.h"

#include <sstream>

namespace tekil::test {

struct TwoEngines {
    TwoEngines() { tick(0); }

    // Advances the clock a second at a time and lets both engines sample.
    void tick(int seconds = 1)
    {
        do {
            second += seconds > 0 ? 1 : 0;
            for (metrics::Sampler* sampler : {&samplerA, &samplerB})
                if (const auto sampled = sampler->step(); !sampled)
                    qFatal("%s", sampled.error().detail.c_str());
        } while (--seconds > 0);
    }
    void accept(metrics::Recorder& engine, int payments) const
    {
        for (int i = 0; i < payments; ++i) {
            engine.claimed(books.merchant, false);
            engine.accepted(books.merchant, books.provider);
        }
    }
    // An aggregate over the chart of the last `span` seconds.
    std::string plotted(const std::string& expression, std::int64_t span = 300,
                        const std::string& breakdown = "all") const
    {
        return books.sql("select " + expression + " from console.metric_series(to_timestamp("
                         + std::to_string(second - span) + "), to_timestamp(" + std::to_string(second) + "), '"
                         + breakdown + "')");
    }
    std::string exported(const std::string& series)
    {
        std::istringstream text(b.registry().text());
        for (std::string line; std::getline(text, line);)
            if (line.starts_with(series + " "))
                return line.substr(series.size() + 1);
        return "missing";
    }

    RefundBooks books; // has one completed payment
    std::int64_t second = wallClockUs() / 10'000'000 * 10; // the start of a 10 s bucket
    metrics::Recorder a{[this] { return second * 1'000'000; }};
    metrics::Recorder b{[this] { return second * 1'000'000 + 500'000; }};
    metrics::Sampler samplerA{a, {.dsn = books.database.dsn(), .followsDatabaseClock = false}};
    metrics::Sampler samplerB{b, {.dsn = books.database.dsn(), .followsDatabaseClock = false}};
};

} // namespace tekil::test
