// A moment in words: of today the time alone, else with its day before it. What waits for proof waits for days.
#pragma once

#include <QString>

#include <cstdint>

namespace tekil::ui {

QString momentText(std::int64_t us, std::int64_t nowUs); // 14:07:09 | 2026-03-05 14:07:09

} // namespace tekil::ui
