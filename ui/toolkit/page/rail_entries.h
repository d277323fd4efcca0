// Groups a session's pages into the entries of the rail, and says which entries a role sees by default.
#pragma once

#include "ui/toolkit/page/desk_page.h"
#include "ui/toolkit/widgets/panels/rail.h"

namespace tekil::ui {

struct RailEntry {
    Rail::Item item; // its id is that of the first page
    QVector<DeskPage*> pages; // several are tabs
};

// The role's own entries, then those under "More". The pages "record", "requests" and "handover" have none.
QVector<RailEntry> railEntries(const QVector<DeskPage*>& pages, const QString& role);
bool sharesRailEntry(const QString& pageId);
QString firstPageOf(const QString& role);

// Cases, suggestions and parked messages are in the inbox, whichever page a link or an alarm names.
// A link to "reconciliation" or "setup" names its kind of record, such as "payout/ID", which decides the tab.
std::pair<QString, QString> placeOfRecord(const QString& pageId, const QString& recordId);
std::pair<QString, QString> placeOfList(const QString& pageId, const QString& filter); // the page and its filter

} // namespace tekil::ui
