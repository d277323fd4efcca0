// Saves a file of closed days. The database writes its lines, so the bytes do not depend on who exports it.
#pragma once

#include <QString>

class QWidget;

namespace tekil::ui {
class Session;
}

namespace tekil::ui::days {

// report: trial-balance, journal, detailed-journal or hledger.
void exportDays(QWidget* owner, const Session& session, const QString& first, const QString& last,
                const QString& report);

} // namespace tekil::ui::days
