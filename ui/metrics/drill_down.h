// Where to find the rows behind a chart's time range.
#pragma once

#include "ui/charts/plot.h"

namespace tekil::ui::metrics {

struct DrillDown {
    QString label; // of the button
    QString page;
    QString filter = {};
    QString record = {}; // opened instead of a list
};

DrillDown drillDownOf(const QString& metric, const charts::MetricHistory& history);

} // namespace tekil::ui::metrics
