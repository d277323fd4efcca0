// The causes of refused requests in words.
#pragma once

#include <QString>

namespace tekil::ui {

QString refusalCause(const QString& problemType); // "provider-unavailable"; an unknown one as it is written

} // namespace tekil::ui
