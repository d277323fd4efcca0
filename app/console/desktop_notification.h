// Desktop notifications through org.freedesktop.Notifications.
#pragma once

#include <QString>

namespace tekil::console {

// Does not wait. Without a notification service nothing is shown; the window's alarm strip remains.
void notifyDesktop(const QString& title, const QString& body);

} // namespace tekil::console
