#include "tests/db/monitoring/metrics/two_engines.h"

namespace tekil::test {

TwoEngines::TwoEngines()
{
    tick(0);
}

void TwoEngines::tick(int seconds)
{
    do {
        second += seconds > 0 ? 1 : 0;
        for (metrics::Sampler* sampler : {&samplerA, &samplerB})
            if (const auto sampled = sampler->step(); !sampled)
                qFatal("%s", sampled.error().detail.c_str());
    } while (--seconds > 0);
}

void TwoEngines::accept(metrics::Recorder& engine, int payments) const
{
    for (int i = 0; i < payments; ++i) {
        engine.claimed(books.merchant, false);
        engine.accepted(books.merchant, books.provider);
    }
}

std::string TwoEngines::plotted(const std::string& expression, std::int64_t span, const std::string& breakdown) const
{
    return books.sql("select " + expression + " from console.metric_series(to_timestamp("
                     + std::to_string(second - span) + "), to_timestamp(" + std::to_string(second) + "), '" + breakdown
                     + "')");
}

std::string TwoEngines::exported(const std::string& series)
{
    std::istringstream text(b.registry().text());
    for (std::string line; std::getline(text, line);)
        if (line.starts_with(series + " "))
            return line.substr(series.size() + 1);
    return "missing";
}

} // namespace tekil::test
