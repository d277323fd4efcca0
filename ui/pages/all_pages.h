// Every page of the console, in the order of the rail.
#pragma once

#include "ui/shell/setup/key_history.h"
#include "ui/toolkit/page/desk_page.h"

namespace tekil::ui {

QVector<MakePage> allPages();
KeyHistory makeKeyHistory(Session& session); // for Try a payment

} // namespace tekil::ui
