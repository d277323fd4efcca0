#include "ui/shell/installation_alarms.h"

#include <QCoreApplication>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct AlarmText {
    const char *kind, *cause; // no cause: any
    const char* title; // %1 is the subject
    const char* nextStep;
    const char *page = "engines", *filter = "";
};

constexpr AlarmText kAlarmTexts[] = {
    {"doubtful_grant", nullptr, QT_TRANSLATE_NOOP("Alarms", "%1 can debit another merchant's account"),
     QT_TRANSLATE_NOOP("Alarms", "Revoke the access in Setup, or grant it again to confirm it."), "setup",
     "tab:merchant"},
    {"outgoing_paused", nullptr, QT_TRANSLATE_NOOP("Alarms", "Withdrawals and refunds are paused after a restore"),
     QT_TRANSLATE_NOOP("Alarms", "Compare them with the providers' records. An admin can then resume them."),
     "transfers"},
};

} // namespace

std::optional<InstallationAlarm> installationAlarm(const Alarm& alarm)
{
    for (const AlarmText& text : kAlarmTexts)
        if (alarm.kind == QLatin1StringView(text.kind) && (!text.cause || alarm.cause == QLatin1StringView(text.cause)))
            return InstallationAlarm{QCoreApplication::translate("Alarms", text.title).replace(u"%1"_s, alarm.subject),
                                     QCoreApplication::translate("Alarms", text.nextStep),
                                     {QString::fromLatin1(text.page), QString::fromLatin1(text.filter)}};
    return std::nullopt;
}

} // namespace tekil::ui
