// What is wrong now and what people said to it, as read from the database; and the sentences for it. Nowhere else.
#pragma once

#include "ui/toolkit/db/acts.h"
#include "ui/toolkit/db/worker.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QVector>

namespace tekil::ui {

struct Alarm {
    enum class Standing : std::uint8_t { Open, Acknowledged, Shelved };
    QString kind, subject; // together its name: what people answer to
    int priority = 3;      // 1: act now, 2: act this hour, 3: look today
    std::int64_t thousandths = 0; // of the metric's value, or of the number of affected items
    std::int64_t sinceUs = 0, threshold = 0;
    QString cause; // "merchant:shop", "provider:bank", "account:101" or empty
    Standing standing = Standing::Open;
    QString answeredBy, reason; // empty where nobody has answered
    std::int64_t answeredUs = 0, untilUs = 0;
    bool isEffect = false; // of the outage that stands before it in the list

    QString name() const { return kind + QChar(u' ') + subject; }
    friend bool operator==(const Alarm&, const Alarm&) = default;
};

Query alarmsQuery();
QVector<Alarm> alarmsOf(const Rows& rows); // the most urgent first, then the oldest
// Outages first, each followed by its effects; acknowledged and snoozed alarms last.
QVector<Alarm> byCause(QVector<Alarm> alarms);

Act acknowledgeAct(const Alarm& alarm, std::int64_t nowUs);
Act shelveAct(const Alarm& alarm, int minutes, const QString& reason, std::int64_t nowUs);

Shape shapeOf(const Alarm& alarm);
QString alarmTitle(const Alarm& alarm, std::int64_t nowUs);  // "Oldest unknown 26 h 40 min"
// The same without a metric's reading, which is older than the one that a chart shows.
QString liveAlarmTitle(const Alarm& alarm, std::int64_t nowUs);
QString alarmDetail(const Alarm& alarm, std::int64_t nowUs); // "limit 24 h · 3 payments"
QString alarmNextStep(const Alarm& alarm);
// "acknowledged by operations1 at 14:03:09"; empty where it is open.
QString standingWords(const Alarm& alarm, std::int64_t nowUs);

// Where it is worked on: a page, and its filter where it has one.
struct AlarmPlace {
    QString page, filter;
};
AlarmPlace placeOf(const Alarm& alarm);

} // namespace tekil::ui
