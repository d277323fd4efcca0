#include "ui/pages/books/insights/period.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QDateTime>

#include <algorithm>

namespace tekil::ui::insights {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kQuarterHour = 900; // the narrowest rollup

QDateTime timeAt(std::int64_t second, const QTimeZone& zone)
{
    return QDateTime::fromSecsSinceEpoch(second, zone);
}

std::int64_t startOf(QDate day, const QTimeZone& zone)
{
    return day.startOfDay(zone).toSecsSinceEpoch();
}

// The same time of day, also across a change of daylight saving time.
std::int64_t daysEarlier(std::int64_t second, qint64 days, const QTimeZone& zone)
{
    const QDateTime time = timeAt(second, zone);
    const QDate day = time.date().addDays(-days);
    const QDateTime earlier(day, time.time(), zone);
    return second == startOf(time.date(), zone) ? startOf(day, zone)
           : earlier.isValid()                  ? earlier.toSecsSinceEpoch()
                                                : startOf(day, zone) + second - startOf(time.date(), zone);
}

std::int64_t sliceEnd(std::int64_t from, Period::Step step, const QTimeZone& zone)
{
    const QDate day = timeAt(from, zone).date();
    switch (step) {
    case Period::Step::Hour: return from + 4 * kQuarterHour;
    case Period::Step::Day: return startOf(day.addDays(1), zone);
    case Period::Step::Week: return startOf(day.addDays(8 - day.dayOfWeek()), zone);
    case Period::Step::Month: return startOf(day.addDays(day.daysInMonth() - day.day() + 1), zone);
    case Period::Step::Year: break;
    }
    return startOf(QDate(day.year() + 1, 1, 1), zone);
}

} // namespace

Period periodOf(QDate first, QDate last, std::int64_t nowUs, const QTimeZone& zone)
{
    using Step = Period::Step;
    const QDate end = last.addDays(1);
    const qint64 days = first.daysTo(end);
    const int months = (end.year() - first.year()) * 12 + end.month() - first.month();
    const qint64 shift = first.day() == 1 && end.day() == 1 ? first.addMonths(-months).daysTo(first) : days;
    const std::int64_t now = (nowUs / 1'000'000 / kQuarterHour + 1) * kQuarterHour;

    Period period;
    period.zone = zone;
    period.current = {startOf(first, zone), startOf(end, zone)};
    period.previous = {startOf(first.addDays(-shift), zone), period.current.from};
    if (now < period.current.until)
        period.previous.until = std::clamp(daysEarlier(now, shift, zone), period.previous.from, period.previous.until);
    period.step = days <= 2       ? Step::Hour
                  : days <= 45    ? Step::Day
                  : days <= 180   ? Step::Week
                  : days <= 1'100 ? Step::Month
                                  : Step::Year;
    const auto before = [&](std::int64_t at) { return std::min(daysEarlier(at, shift, zone), period.previous.until); };
    for (std::int64_t from = period.current.from; from < std::min(period.current.until, now);) {
        const std::int64_t until = std::min(sliceEnd(from, period.step, zone), period.current.until);
        period.slices.append({from, until});
        period.previousSlices.append({before(from), before(until)});
        from = until;
    }
    return period;
}

QString Period::sliceName(qsizetype slice) const
{
    const std::int64_t us = slices.at(slice).from * 1'000'000;
    const Formatter format(formatter().language(), zone);
    if (step == Step::Hour)
        return format.date(us) + u' ' + format.shortTime(us).left(5);
    return rangeText(slices.at(slice), zone);
}

QString rangeText(TimeRange range, const QTimeZone& zone)
{
    const Formatter format(formatter().language(), zone);
    const auto timeOfDay = [&](std::int64_t second) {
        const bool isMidnight = second == startOf(timeAt(second, zone).date(), zone);
        return isMidnight ? QString() : QString(u' ' + format.shortTime(second * 1'000'000).left(5));
    };
    const QString first = format.date(range.from * 1'000'000) + timeOfDay(range.from);
    const QString last = format.date(std::max(range.from, range.until - 1) * 1'000'000) + timeOfDay(range.until);
    return first == last ? first : QString(first + u" – "_s + last);
}

} // namespace tekil::ui::insights
