// The ledger's time zone, in which Day close, Reports and Insights count days.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/text/day.h"

#include <QTimeZone>

namespace tekil::ui {

// UTC if this computer does not know the zone.
inline QTimeZone businessZone(const Session& session)
{
    const QTimeZone zone(session.facts().businessZone);
    return zone.isValid() ? zone : QTimeZone::utc();
}

inline QDate businessToday(const Session& session)
{
    return dayAt(session.serverNowUs(), businessZone(session));
}

} // namespace tekil::ui
