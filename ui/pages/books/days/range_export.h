// Asks for a range of closed days and a report, and exports it.
#pragma once

#include <QDate>

class QWidget;

namespace tekil::ui {
class Session;
}

namespace tekil::ui::days {

void askForRangeExport(QWidget* owner, const Session& session, QDate first, QDate last);

} // namespace tekil::ui::days
