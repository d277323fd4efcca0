// Writes a profile's settings as TOML.
#pragma once

#include <QJsonObject>

namespace tekil::ui::reconciliation {

// Objects become tables, and arrays of objects become arrays of tables, one level deep. Any text is escaped.
QString tomlOf(const QJsonObject& settings);

} // namespace tekil::ui::reconciliation
