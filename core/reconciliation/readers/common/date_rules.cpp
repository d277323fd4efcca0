#include "core/reconciliation/readers/common/date_rules.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"

#include <QDateTime>
#include <QTimeZone>

#include <array>
#include <cstdio>

namespace tekil::reconciliation {

namespace {

constexpr std::int64_t kDaySeconds = 86'400;
constexpr std::int64_t kMicros = 1'000'000;

bool isDigit(char c)
{
    return c >= '0' && c <= '9';
}

// Takes exactly `digits` digits off the front.
bool takeNumber(std::string_view& text, std::size_t digits, int& value)
{
    if (text.size() < digits)
        return false;
    value = 0;
    for (std::size_t i = 0; i < digits; ++i) {
        if (!isDigit(text[i]))
            return false;
        value = value * 10 + (text[i] - '0');
    }
    text.remove_prefix(digits);
    return true;
}

void takeFraction(std::string_view& text, int& micros)
{
    if (text.size() < 2 || text.front() != '.' || !isDigit(text[1]))
        return;
    text.remove_prefix(1);
    int scale = 100'000;
    while (!text.empty() && isDigit(text.front())) {
        micros += (text.front() - '0') * scale;
        scale /= 10;
        text.remove_prefix(1);
    }
}

bool takeOffset(std::string_view& text, std::optional<int>& seconds)
{
    constexpr int kMostHours = 15;
    if (text.empty())
        return false;
    const char sign = text.front();
    text.remove_prefix(1);
    if (sign == 'Z') {
        seconds = 0;
        return true;
    }
    int hours = 0, minutes = 0;
    if ((sign != '+' && sign != '-') || !takeNumber(text, 2, hours))
        return false;
    if (!text.empty() && text.front() == ':')
        text.remove_prefix(1);
    if (!takeNumber(text, 2, minutes) || hours > kMostHours || minutes > 59)
        return false;
    const int offset = (hours * 60 + minutes) * 60;
    seconds = sign == '-' ? -offset : offset;
    return true;
}

bool takePart(std::string_view& text, std::string_view& pattern, bool afterDigits, CivilTime& time)
{
    const auto part = [&](std::string_view name, int& value) {
        if (!pattern.starts_with(name))
            return 0;
        pattern.remove_prefix(name.size());
        // A day, month or hour may have one digit where a separator or the end bounds it on both sides.
        const bool isBounded = !afterDigits
                               && (pattern.empty()
                                   || std::string_view("./-: T").find(pattern.front()) != std::string_view::npos);
        const bool isShort = isBounded && (name == "dd" || name == "MM" || name == "HH")
                             && (text.size() < 2 || !isDigit(text[1]));
        return takeNumber(text, isShort ? 1 : name.size(), value) ? 1 : -1;
    };
    for (auto [name, value] : {std::pair{std::string_view("yyyy"), &time.date.year},
                               {"MM", &time.date.month},
                               {"dd", &time.date.day},
                               {"HH", &time.hour},
                               {"mm", &time.minute},
                               {"ss", &time.second}}) {
        const int done = part(name, *value);
        time.hasTime = time.hasTime || (done == 1 && name == "HH");
        if (done != 0)
            return done == 1;
    }
    if (const int done = part("yy", time.date.year); done != 0) {
        time.date.year += 2000;
        return done == 1;
    }
    const char literal = pattern.front();
    pattern.remove_prefix(1);
    if (literal == 'F') {
        takeFraction(text, time.micros);
        return true;
    }
    if (literal == 'Z')
        return takeOffset(text, time.offsetSeconds);
    if (text.empty() || text.front() != literal)
        return false;
    text.remove_prefix(1);
    return true;
}

CivilDate dateOf(const QDate& date)
{
    return {date.year(), date.month(), date.day()};
}

} // namespace

std::string CivilDate::text() const
{
    std::array<char, 16> out{};
    std::snprintf(out.data(), out.size(), "%04d-%02d-%02d", year, month, day);
    return out.data();
}

bool exists(const CivilDate& date)
{
    constexpr std::array kDays{31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    if (date.year < 1970 || date.year > 2199 || date.month < 1 || date.month > 12 || date.day < 1)
        return false;
    const bool leap = date.year % 4 == 0 && (date.year % 100 != 0 || date.year % 400 == 0);
    return date.day <= kDays[static_cast<std::size_t>(date.month - 1)] + (leap && date.month == 2 ? 1 : 0);
}

std::int64_t daysSince1970(const CivilDate& date)
{
    return QDate(1970, 1, 1).daysTo(QDate(date.year, date.month, date.day));
}

Result<CivilTime> readTime(std::string_view cell, const std::string& pattern)
{
    const std::string_view whole = trimmed(cell);
    std::string_view text = whole;
    std::string_view left = pattern;
    CivilTime time;
    bool fits = true;
    while (fits && !left.empty())
        fits = takePart(text, left, text.size() < whole.size() && isDigit(whole[whole.size() - text.size() - 1]), time);
    if (!fits || !text.empty())
        return failure(ErrorCode::RequestInvalid, reason("date_invalid", whole.substr(0, 40)));
    if (!exists(time.date))
        return failure(ErrorCode::RequestInvalid, reason("date_no_such_day", trimmed(cell).substr(0, 40)));
    if (time.hour > 23 || time.minute > 59 || time.second > 59)
        return failure(ErrorCode::RequestInvalid, reason("date_no_such_time", trimmed(cell).substr(0, 40)));
    return time;
}

Result<CivilTime> readTime(std::string_view text, const std::vector<std::string>& patterns)
{
    std::optional<Error> last;
    for (const std::string& pattern : patterns) {
        auto time = readTime(text, pattern);
        if (time)
            return time;
        // "No such day" says more than "no date".
        if (!last || reasonOf(time.error()).code.starts_with("date_no_such_"))
            last = time.error();
    }
    return last.value_or(failure(ErrorCode::RequestInvalid, reason("setting_no_dates")));
}

std::int64_t utcUs(const CivilTime& time, int offsetSeconds)
{
    const std::int64_t seconds = daysSince1970(time.date) * kDaySeconds + (time.hour * 60 + time.minute) * 60
                                 + time.second - offsetSeconds;
    return seconds * kMicros + time.micros;
}

Result<Zone> Zone::fromName(const std::string& name)
{
    // Qt would open whatever file the name leads to.
    if (name.find("..") != std::string::npos || name.starts_with('/')
        || !QTimeZone(QByteArray::fromStdString(name)).isValid())
        return failure(ErrorCode::InvalidArgument, reason("zone_invalid", name));
    Zone zone;
    zone.m_name = name;
    return zone;
}

std::int64_t Zone::toUtcUs(const CivilTime& time) const
{
    const std::int64_t day = daysSince1970(time.date);
    if (const auto known = m_offsets.find(day); known != m_offsets.end())
        return utcUs(time, known->second);
    const QTimeZone zone(QByteArray::fromStdString(m_name));
    const QDate date(time.date.year, time.date.month, time.date.day);
    const auto offsetAt = [&](const QDateTime& local) { return zone.offsetFromUtc(local); };
    // A day around which nothing changes has one offset; it is kept, since files have many lines a day.
    const int before = offsetAt(QDateTime(date.addDays(-1), QTime(0, 0), QTimeZone::utc()));
    const int after = offsetAt(QDateTime(date.addDays(2), QTime(0, 0), QTimeZone::utc()));
    if (before == after) {
        constexpr std::size_t kKept = 4'000;
        if (m_offsets.size() < kKept)
            m_offsets[day] = before;
        return utcUs(time, before);
    }
    const auto offsetIn = [&](std::int64_t us) {
        return offsetAt(QDateTime::fromMSecsSinceEpoch(us / 1000, QTimeZone::utc()));
    };
    const std::int64_t asBefore = utcUs(time, before);
    // Where the clock had not yet changed at that instant the time counts as before the change, as the first of a
    // repeated time does.
    const int changed = offsetIn(asBefore);
    if (changed == before)
        return asBefore;
    // By the changed clock it is later than the change, or it was skipped.
    const std::int64_t asChanged = utcUs(time, changed);
    return offsetIn(asChanged) == changed ? asChanged : asBefore;
}

std::int64_t Zone::startOf(const CivilDate& day, int cutOffMinute) const
{
    constexpr int kNoon = 720;
    const QDate begins = QDate(day.year, day.month, day.day).addDays(cutOffMinute >= kNoon ? -1 : 0);
    CivilTime time;
    time.date = dateOf(begins);
    time.hour = cutOffMinute / 60;
    time.minute = cutOffMinute % 60;
    return toUtcUs(time);
}

Result<Interval> readPeriod(std::string_view text, const std::vector<std::string>& dates, const Zone& zone,
                            int cutOffMinute)
{
    auto day = readTime(text, std::string("yyyy-MM-dd"));
    if (!day)
        day = readTime(text, dates);
    if (day && !day->hasTime) {
        const CivilDate next = dateOf(QDate(day->date.year, day->date.month, day->date.day).addDays(1));
        return Interval{zone.startOf(day->date, cutOffMinute), zone.startOf(next, cutOffMinute)};
    }
    const std::string instant = "yyyy-MM-ddTHH:mm:ssFZ";
    const std::size_t slash = text.find('/');
    const auto from = readTime(text.substr(0, slash), instant);
    const auto to = readTime(slash == std::string_view::npos ? "" : text.substr(slash + 1), instant);
    if (!from || !to)
        return failure(ErrorCode::RequestInvalid, reason("period_invalid", text.substr(0, 80)));
    const Interval period{utcUs(*from, from->offsetSeconds.value_or(0)), utcUs(*to, to->offsetSeconds.value_or(0))};
    if (period.fromUs > period.toUs)
        return failure(ErrorCode::RequestInvalid, reason("period_reversed"));
    return period;
}

} // namespace tekil::reconciliation
