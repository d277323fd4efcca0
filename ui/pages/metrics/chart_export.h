// The charts as the content of a CSV or PNG file.
#pragma once

#include "ui/toolkit/charts/plot.h"

class QWidget;

namespace tekil::ui::metrics {

// One row for each plotted point, in UTC and with a decimal point in every language. A gap has no row.
QByteArray chartsCsv(const charts::MetricHistory& history);
QByteArray chartsPng(QWidget& charts, const QString& caption);

} // namespace tekil::ui::metrics
