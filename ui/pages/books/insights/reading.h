// What the rollups say about one selection, read in one snapshot.
#pragma once

#include "ui/pages/books/insights/figures.h"
#include "ui/pages/books/insights/period.h"

namespace tekil::ui::insights {

enum class Tab : std::uint8_t { Providers, Merchants, Periods, Declines };

struct Selection {
    Period period;
    Tab tab = Tab::Providers;
    QString merchant, provider, currency; // empty for all

    // The ranges of the tab's rows: the current ones, then as many previous ones.
    QVector<TimeRange> tabRanges() const;
    Query tabQuery() const;
};

struct Reading {
    Selection selection;
    std::optional<std::int64_t> countedFromUs; // nothing once the backfill is complete
    std::optional<std::int64_t> countedUntilUs; // nothing until an engine has begun
    std::int64_t backfillPercent = 0;
    Rows subjects; // by provider or merchant. Slot 0 is the period, and 1 the one before
    Rows slices; // the period's slices, then the previous ones
    Rows declines; // only for their tab
    Rows names; // for ChoiceBox

    static QVector<Query> queriesFor(const Selection& selection);
    static Reading from(const Selection& selection, const QVector<Rows>& rows);

    bool isCounted(TimeRange range) const; // false while the backfill has not reached its start
    // Finds the payments of `range` that the rollups hold, among those of the selection that match `terms`.
    QString paymentsFilter(TimeRange range, const QString& terms) const;
};

} // namespace tekil::ui::insights
