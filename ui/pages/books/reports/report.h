// The reports: their statements, columns and headings.
#pragma once

#include "ui/toolkit/exports/table_export.h"

#include <QDate>

#include <array>

namespace tekil::ui::reports {

enum class Report : std::uint8_t { Period, TrialBalance, Statement, Corrections, Reconciliation };
inline constexpr std::array kReports{Report::Period, Report::TrialBalance, Report::Statement, Report::Corrections,
                                     Report::Reconciliation};

// The provider or merchant of a period report: a row of console.report_owner.
struct Owner {
    QString kind = {};
    std::int64_t id = 0;
    QString name = {};

    bool isProvider() const { return kind == u"provider"; }
    QString key() const { return kind + u' ' + QString::number(id); }
    bool operator==(const Owner&) const = default;
};

// Both days are included.
struct Parameters {
    QDate firstDay, lastDay;
    QTimeZone zone;
    std::int64_t accountId = 0;
    QString accountName = {};
    Owner owner = {};
};

QString titleOf(Report report);
QString descriptionOf(Report report);
TableExport reportTable(Report report, const Parameters& parameters);

} // namespace tekil::ui::reports
