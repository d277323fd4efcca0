// The rows of a customer's history: a heading for each invoice, with its requests and their responses beneath it.
#pragma once

#include "ui/toolkit/db/list_source.h"

namespace tekil::ui::customers {

ListDeclaration timelineList(std::function<QString()> anchor);

QString linkOfRow(const QString& rowId);

} // namespace tekil::ui::customers
