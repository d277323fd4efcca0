#pragma once

#include <QString>

namespace tekil::ui::reconciliation {

// In the window's language, with %1 to %9 for the arguments. Empty for an unknown code.
QString reasonSentence(const QString& code);

} // namespace tekil::ui::reconciliation
