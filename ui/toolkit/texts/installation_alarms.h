// The texts of alarms about the installation itself, rather than about payments.
#pragma once

#include "ui/toolkit/texts/alarms.h"

#include <optional>

namespace tekil::ui {

struct InstallationAlarm {
    QString title, nextStep;
    AlarmPlace place;
};
// Nothing for any other kind.
std::optional<InstallationAlarm> installationAlarm(const Alarm& alarm);

} // namespace tekil::ui
