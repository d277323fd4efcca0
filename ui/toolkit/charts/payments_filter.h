// Filters for the Payments page that select what a chart shows.
#pragma once

#include "ui/toolkit/charts/metric_history.h"

namespace tekil::ui::charts {

// "created:2026-03-05T14:00:00+03:00..2026-03-05T14:04:59+03:00"
QString periodTerm(const QString& field, TimeRange range);

// " merchant:shop", to be appended to a filter. Empty without a subject.
QString subjectTerm(Breakdown breakdown, const QString& subject);

// The payments created in the range, of one merchant or provider if a subject is given.
QString paymentsFilter(TimeRange range, Breakdown breakdown = Breakdown::None, const QString& subject = {});

} // namespace tekil::ui::charts
