// The rows of the Overview's two side lists: Providers, and What happened.
#pragma once

#include "ui/pages/overview/side_list.h"
#include "ui/records/overview/overview_reading.h"
#include "ui/toolkit/charts/metric_history.h"

namespace tekil::ui::overview {

// What changes slowly, and is read only every ten seconds.
struct SideFacts {
    Rows providers, events;
};
QVector<Query> sideQueries(charts::TimeRange period);
SideFacts sideFactsOf(const QVector<Rows>& rows);

QVector<SideRow> providerRows(const Reading& reading, const SideFacts& facts); // those in trouble first
QVector<SideRow> eventRows(const charts::MetricHistory& history, const SideFacts& facts,
                           std::int64_t nowUs); // the newest first

} // namespace tekil::ui::overview
