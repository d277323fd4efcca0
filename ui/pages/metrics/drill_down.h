// Where to find the rows behind a chart's time range.
#pragma once

#include "ui/toolkit/charts/plot.h"

namespace tekil::ui::metrics {

struct DrillDown {
    QString label; // of the button
    QString page;
    QString filter = {};
    QString record = {}; // opened instead of a list
};

// Nothing where those rows are simply the payments of the range. `subject` is an isolated merchant or provider.
std::optional<DrillDown> drillDownOf(const QString& metric, const charts::MetricHistory& history,
                                     const QString& subject);

} // namespace tekil::ui::metrics
