// What the decline codes of card issuers and providers mean.
#pragma once

#include <QString>

namespace tekil::ui {

QString declineText(const QString& code); // empty if the code is not known

} // namespace tekil::ui
