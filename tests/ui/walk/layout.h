// Finds what does not fit at 1366x768: clipped or overlapping labels, and a main list with room for fewer than ten
// rows.
#pragma once

#include "ui/shell/main_window.h"

namespace tekil::test::walk {

inline constexpr QSize kSmallScreen{1366, 768};

QStringList labelFaults(QWidget* window);
// Of every page and tab, in both languages, without and with a selection. `awaitResults` lets their queries finish.
QStringList layoutFaults(ui::MainWindow* window, const std::function<void()>& awaitResults);

} // namespace tekil::test::walk
