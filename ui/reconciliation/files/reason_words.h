// Why a record or a file was refused, in the person's language. Engines tell it in English.
#pragma once

#include <QString>

namespace tekil::ui::reconciliation {

// What is not known here stays as it was told; what it quotes from the file always does.
QString reasonWords(const QString& told);

} // namespace tekil::ui::reconciliation
