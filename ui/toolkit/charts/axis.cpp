#include "ui/toolkit/charts/axis.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <array>

namespace tekil::ui::charts {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::int64_t kMinute = 60, kHour = 3'600, kDay = 86'400, kMonth = 30 * kDay;

constexpr auto kTimeSteps = std::to_array<std::int64_t>(
    {1,          2,           5,           10,           15,           30,
     kMinute,    2 * kMinute, 5 * kMinute, 10 * kMinute, 15 * kMinute, 30 * kMinute,
     kHour,      2 * kHour,   3 * kHour,   6 * kHour,    12 * kHour,   kDay,
     2 * kDay,   7 * kDay,    14 * kDay,   kMonth,       2 * kMonth,   3 * kMonth,
     6 * kMonth, 12 * kMonth, 24 * kMonth, 60 * kMonth});

QDateTime localTime(std::int64_t second)
{
    return QDateTime::fromSecsSinceEpoch(second, formatter().zone());
}

QString timeLabel(std::int64_t second, std::int64_t step)
{
    const QDateTime time = localTime(second);
    const QLocale locale(formatter().language() == Language::Turkish ? QLocale::Turkish : QLocale::English);
    if (step >= kMonth)
        return locale.toString(time.date(), u"MMM yyyy"_s);
    if (step >= kDay || (step >= kHour && time.time().hour() == 0))
        return locale.toString(time.date(), u"d MMM"_s);
    return formatter().shortTime(second * 1'000'000).left(step < kMinute ? 8 : 5);
}

// Counted on the wall clock, so that ticks stay round across a change of daylight saving time.
QVector<std::int64_t> roundTimes(TimeRange range, std::int64_t step)
{
    QVector<std::int64_t> times;
    if (step < kDay) {
        const std::int64_t stride = std::min(step, 15 * kMinute); // every zone's offset is a multiple of this
        for (std::int64_t at = (range.from + stride - 1) / stride * stride; at <= range.until; at += stride)
            if ((at + localTime(at).offsetFromUtc()) % step == 0)
                times << at;
        return times;
    }
    const QDate last = localTime(range.until).date();
    for (QDate day = localTime(range.from - 1).date().addDays(1); day <= last; day = day.addDays(1))
        if (step < kMonth ? day.toJulianDay() % (step / kDay) == 0 // weeks start on Monday
                          : day.day() == 1 && (day.year() * 12 + day.month() - 1) % (step / kMonth) == 0)
            times << day.startOfDay(formatter().zone()).toSecsSinceEpoch();
    return times;
}

} // namespace

QVector<Tick> valueTicks(std::int64_t highest, Unit unit, int intervals)
{
    const std::int64_t scale = displayScale(highest, unit);
    const bool isWhole = unit == Unit::Count || unit == Unit::Seconds || unit == Unit::Hours;
    const auto stepFrom = [&](std::int64_t power) {
        for (;; power *= 10)
            for (const int factor : {1, 2, 5})
                if (const std::int64_t step = factor * power; (highest + step - 1) / step <= std::max(intervals, 1))
                    return step;
    };
    const std::int64_t step = stepFrom(scale * (isWhole ? 1'000 : 100));
    QVector<Tick> ticks{{0, u"0"_s}};
    while (ticks.size() == 1 || ticks.last().at < highest) {
        const std::int64_t value = ticks.last().at + step;
        ticks.append({value, valueText(value, unit, scale)});
    }
    return ticks;
}

QVector<Tick> valueTicks(std::int64_t lowest, std::int64_t highest, int intervals,
                         const std::function<QString(std::int64_t)>& textOf)
{
    constexpr std::int64_t kFarthest = 1'000'000'000'000'000'000; // so that no tick overflows
    const std::int64_t below = -std::clamp<std::int64_t>(lowest, -kFarthest, 0);
    const std::int64_t above = std::clamp<std::int64_t>(highest, below == 0 ? 1 : 0, kFarthest);
    const auto stepsOver = [](std::int64_t length, std::int64_t step) { return (length + step - 1) / step; };
    const auto roundStep = [&] {
        for (std::int64_t power = 1;; power *= 10)
            for (const int factor : {1, 2, 5})
                if (stepsOver(below, factor * power) + stepsOver(above, factor * power) <= std::max(intervals, 2))
                    return factor * power;
    };
    const std::int64_t step = roundStep();
    QVector<Tick> ticks;
    for (std::int64_t i = -stepsOver(below, step); i <= stepsOver(above, step); ++i)
        ticks.append({i * step, textOf(i * step)});
    return ticks;
}

QVector<Tick> timeTicks(TimeRange range, int width, const std::function<int(const QString&)>& widthOfLabel)
{
    if (range.seconds() <= 0)
        return {};
    // Measured on a fixed date, so that the step does not change while the range moves.
    constexpr std::int64_t kSample = 1'795'000'000;
    const auto fits = [&](std::int64_t step) {
        const std::int64_t spacing = step * width / range.seconds();
        return spacing > 0 && spacing >= widthOfLabel(timeLabel(kSample, step));
    };
    const auto* found = std::ranges::find_if(kTimeSteps, fits);
    const std::int64_t step = found == kTimeSteps.end() ? kTimeSteps.back() : *found;
    QVector<Tick> ticks;
    for (const std::int64_t at : roundTimes(range, step))
        ticks.append({at, timeLabel(at, step)});
    return ticks;
}

} // namespace tekil::ui::charts
