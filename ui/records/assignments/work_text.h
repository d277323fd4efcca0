// The wording of inbox items.
#pragma once

#include <QStringList>

namespace tekil::ui::recovery {

QStringList itemKinds(); // as console.inbox names them
QString itemKindText(const QString& kind);

} // namespace tekil::ui::recovery
