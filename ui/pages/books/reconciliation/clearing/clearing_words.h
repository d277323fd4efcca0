// Labels for the kinds of open clearing items.
#pragma once

#include "ui/toolkit/widgets/tables/record_model.h"

namespace tekil::ui::reconciliation {

StateWord clearingKindWord(const QString& kind);
// Why such an item is open, and what closes it.
QString clearingKindSentence(const QString& kind);

} // namespace tekil::ui::reconciliation
