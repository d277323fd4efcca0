// The statements and the hits of a search for any record.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/page/desk_page.h"

namespace tekil::ui::record {

QVector<Query> searchQueries(const QString& typed);
FindAnswer hitsOf(const Answer& answer);

} // namespace tekil::ui::record
