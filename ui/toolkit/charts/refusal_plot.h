// The two charts of refused requests: by cause, and by merchant.
#pragma once

#include "ui/toolkit/charts/plot.h"

namespace tekil::ui::charts {

QStringList refusalCharts();
Plot refusalPlot(const QString& chart, const MetricHistory& history);

} // namespace tekil::ui::charts
