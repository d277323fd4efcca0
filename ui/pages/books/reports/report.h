// The reports: their statements, columns and headings.
#pragma once

#include "ui/toolkit/exports/table_export.h"

#include <QDate>

#include <array>

namespace tekil::ui::reports {

enum class Report : std::uint8_t { TrialBalance, Statement, Corrections, Reconciliation, Movements };
inline constexpr std::array kReports{Report::TrialBalance, Report::Statement, Report::Corrections,
                                     Report::Reconciliation, Report::Movements};

// Both days are included. The trial balance uses only the last.
struct Parameters {
    QDate firstDay, lastDay;
    QTimeZone zone;
    std::int64_t accountId = 0;
    QString accountName = {};
};

QString titleOf(Report report);
QString descriptionOf(Report report);
TableExport reportTable(Report report, const Parameters& parameters);
// From a row of sql/console/reports/account.sql.
QString accountName(const Row& row);

} // namespace tekil::ui::reports
