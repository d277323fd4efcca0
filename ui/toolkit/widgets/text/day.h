// Calendar days as operators type them.
#pragma once

#include <QDate>
#include <QTimeZone>

#include <cstdint>

namespace tekil::ui {

// 2026-03-05 or 05.03.2026, today or yesterday in either language, or -7d for seven days ago.
// Otherwise an invalid date.
QDate parseDay(const QString& text, QDate today);
QDate dayAt(std::int64_t us, const QTimeZone& zone);
std::int64_t dayStartUs(QDate day, const QTimeZone& zone);

} // namespace tekil::ui
