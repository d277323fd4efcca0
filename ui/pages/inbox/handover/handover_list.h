// The rows of the Handover page.
#pragma once

#include "ui/toolkit/db/list_source.h"

namespace tekil::ui::handover {

ListDeclaration handoverList(const Session* session, std::function<std::int64_t()> sinceUs);

struct RecordLink {
    QString page, record; // the page is empty if there is nothing to open
};
RecordLink linkOf(const QString& rowId);

} // namespace tekil::ui::handover
