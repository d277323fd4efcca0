// Saves a file of closed days. The database writes its lines, so the bytes do not depend on who exports it.
#pragma once

#include <QByteArray>
#include <QString>

#include <optional>

class QWidget;

namespace tekil::ui {
class Session;
}

namespace tekil::ui::days {

struct ExportOptions {
    bool isSummed = false; // the days are one period
    std::optional<QByteArray> chart = {}; // the contents of a chart file
};

// report: trial-balance, journal, detailed-journal, hledger or period.
void exportDays(QWidget* owner, const Session& session, const QString& first, const QString& last,
                const QString& report, const ExportOptions& options = {});

} // namespace tekil::ui::days
