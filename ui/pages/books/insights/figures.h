// The figures of the Insights page. Values are integers: minor units, hundredths of a percent, or milliseconds.
#pragma once

#include "ui/toolkit/db/connection.h"
#include "ui/toolkit/widgets/tables/record_model.h"

namespace tekil::ui::insights {

// One row of sql/console/insights/figures.sql, or the sum of several.
struct Totals {
    std::int64_t payments = 0, completed = 0, failed = 0, unknown = 0, refunded = 0, disputed = 0;
    std::int64_t checkoutsEnded = 0, checkoutsCompleted = 0, responses = 0, slowResponses = 0, responseMs = 0;
    std::optional<std::int64_t> volumeMinor = 0; // nothing if it is too large, or would mix currencies
    QString currency;
    int exponent = 2;

    static Totals from(const Row& row);
    void add(const Totals& other);
};

// The first kTiles have a tile.
enum class Figure : std::uint8_t { Volume, Success, Latency, Checkout, Refunds, Disputes, Failed, Unknown, Slow };
inline constexpr int kTiles = 6, kFigures = 9;

struct Measure {
    std::optional<Amount> value; // its currency is the unit: "TRY", "%" or "ms". Nothing without a base
    std::int64_t payments = 0; // those that filterOf() finds
    std::optional<std::int64_t> base; // what a rate divides by
};

Measure measureOf(Figure figure, const Totals& totals);
Measure rateOf(std::int64_t payments, std::int64_t base);
QString titleOf(Figure figure);
QString definitionOf(Figure figure);
QString filterOf(Figure figure); // for the Payments page

// In percentage points for a rate, and otherwise in percent. Nothing if there is nothing to compare with.
std::optional<Amount> changeOf(const Measure& now, const Measure& before);
QString figureText(const std::optional<Amount>& value); // "94.20%", "118 ms", "1,250.00 TRY", "–"
QString changeText(const Amount& change); // "+0.30 pp", "−4.1%"

} // namespace tekil::ui::insights
