// The names of operators' roles.
#pragma once

#include <QString>

namespace tekil::ui {

// "Operations" for "operations", in the reader's language.
QString roleWord(const QString& role);
// "works unknown payments, requests"
QString roleMeaning(const QString& role);

} // namespace tekil::ui
