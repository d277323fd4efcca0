// Signs the demo's operators in and out. Each function aborts if the window does not respond.
#pragma once

#include "ui/shell/main_window.h"

namespace tekil::test::walk {

// A locked window is unlocked by its own operator, whatever the role.
void signInAs(ui::MainWindow* window, const QString& role);
void signOutByMenu(ui::MainWindow* window);
void lockAndSignOut(ui::MainWindow* window); // as after an idle time, so dialogs may be open

} // namespace tekil::test::walk
