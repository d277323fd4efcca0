// Every page of the console, in the order of the rail.
#pragma once

#include "ui/shell/desk_page.h"
#include "ui/shell/setup/key_history.h"

namespace tekil::ui {

QVector<MakePage> allPages();
KeyHistory makeKeyHistory(Session& session); // for Try a payment

} // namespace tekil::ui
