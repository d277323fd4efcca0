#include "ui/shell/alarm_notifier.h"

#include <utility>

namespace tekil::ui {

AlarmNotifier& AlarmNotifier::instance()
{
    static AlarmNotifier notifier;
    return notifier;
}

void AlarmNotifier::update(const QString& database, const QVector<Alarm>& alarms, std::int64_t nowUs)
{
    const QSet<QString> before = std::exchange(m_announced[database], {});
    for (const Alarm& alarm : alarms) {
        if (alarm.priority != 1 || alarm.standing != Alarm::Standing::Open)
            continue;
        m_announced[database] << alarm.name();
        if (!before.contains(alarm.name()))
            Q_EMIT raised(liveAlarmTitle(alarm, nowUs), alarmDetail(alarm, nowUs) + u'\n' + alarmNextStep(alarm));
    }
}

} // namespace tekil::ui
