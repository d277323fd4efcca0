// Turns a mapping into a profile (resources/settlement/README.md).
#pragma once

#include "ui/pages/books/reconciliation/mapping/mapping.h"

namespace tekil::ui::reconciliation {

// The base profile's settings with the mapping's choices laid over them. Values and column names that a saved base
// knows from earlier files are kept.
QJsonObject draftOf(const Mapping& mapping);

// Equal for texts that the engine's reader takes for the same word.
QString comparable(const QString& text);

} // namespace tekil::ui::reconciliation
