// Saves a CSV file of a closed day. The database writes its lines, so the bytes do not depend on who exports it.
#pragma once

#include <QString>

class QWidget;

namespace tekil::ui {
class Session;
}

namespace tekil::ui::days {

// report: trial-balance, journal or detailed-journal.
void exportDay(QWidget* owner, const Session& session, const QString& day, const QString& report);

} // namespace tekil::ui::days
