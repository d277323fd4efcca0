#include "core/reconciliation/readers/date_format.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/csv_columns.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

void addWithTimes(std::vector<std::string>& patterns, const std::string& date)
{
    for (const char* time : {"", " HH:mm:ssF", " HH:mm", "THH:mm:ssF", "THH:mm:ssFZ", " HH:mm:ssFZ", " HH:mm:ssF Z"})
        if (std::ranges::find(patterns, date + time) == patterns.end())
            patterns.push_back(date + time);
}

// readTime(), and a twelve-hour clock.
Result<CivilTime> readClock(std::string_view text, const std::vector<std::string>& patterns)
{
    constexpr int kNoon = 12;
    if (!text.ends_with(" AM") && !text.ends_with(" PM"))
        return readTime(text, patterns);
    auto time = readTime(text.substr(0, text.size() - 3), patterns);
    if (time && time->hour <= kNoon)
        time->hour = time->hour % kNoon + (text.ends_with(" PM") ? kNoon : 0);
    return time;
}

// "3/9/2026" or "09-03-2026", as against "2026/03/09" and "9.03.2026".
bool hasOpenOrder(std::string_view text)
{
    const std::size_t mark = text.find_first_not_of("0123456789");
    return (mark == 1 || mark == 2) && (text[mark] == '/' || text[mark] == '-');
}

// "9.03.2026" too.
bool beginsWithDay(std::string_view text)
{
    const std::size_t mark = text.find_first_not_of("0123456789");
    return mark == 1 || mark == 2;
}

constexpr int kMonths = 12;

} // namespace

DateFormat::DateFormat(const Profile& profile, bool resaved)
    : m_profile(profile), m_resaved(resaved), m_patterns(profile.dates),
      m_order(profile.monthFirst ? Order::MonthFirst : Order::Undecided)
{
    // A source that always writes an offset has no times without one. Such a cell was cut.
    if (std::ranges::all_of(profile.dates, [](const std::string& each) { return each.ends_with('Z'); }))
        return;
    for (const std::string& pattern : profile.dates)
        if (const std::string date = pattern.substr(0, pattern.find_first_of(" TH"));
            date.find("dd") != std::string::npos && date.find("MM") != std::string::npos
            && date.find("yy") != std::string::npos)
            addWithTimes(m_patterns, date);
    if (std::ranges::none_of(profile.dates, [](const std::string& each) { return each.starts_with("yyyy-dd"); }))
        addWithTimes(m_patterns, "yyyy-MM-dd");
    if (!profile.detectFormats)
        return;
    for (const char* date : {"dd.MM.yyyy", "dd.MM.yy", "yyyy/MM/dd"})
        addWithTimes(m_patterns, date);
    for (const char* date : {"dd/MM/yyyy", "dd-MM-yyyy", "dd/MM/yy"})
        addWithTimes(m_dayFirst, date);
    for (const char* date : {"MM/dd/yyyy", "MM-dd-yyyy", "MM/dd/yy"})
        addWithTimes(m_monthFirst, date);
}

bool DateFormat::isDate(std::string_view text) const
{
    return readClock(text, m_patterns) || readClock(text, m_dayFirst) || readClock(text, m_monthFirst);
}

Result<CivilTime> DateFormat::readEitherOrder(std::string_view text, const CellPlace& place)
{
    if (m_order != Order::Undecided) {
        const bool isDayFirst = m_order == Order::DayFirst;
        auto time = readClock(text, isDayFirst ? m_dayFirst : m_monthFirst);
        if (time || !readClock(text, isDayFirst ? m_monthFirst : m_dayFirst))
            return time;
        return failure(ErrorCode::RequestInvalid, reason("date_order_changed", inQuotes(text)));
    }
    auto dayFirst = readClock(text, m_dayFirst), monthFirst = readClock(text, m_monthFirst);
    if (!dayFirst) {
        if (monthFirst && m_hasGuessed && !m_ambiguity)
            m_ambiguity = Ambiguity{place, reason("date_order_changed", inQuotes(text))};
        if (monthFirst)
            m_order = Order::MonthFirst;
        return monthFirst;
    }
    // The source's own format has two digits each; a spreadsheet drops the zeros.
    const bool isOwn = !m_resaved && text.size() > 5 && text[2] == text[5] && readTime(text, m_profile.dates);
    const bool hasTwoReadings = monthFirst && !(dayFirst->date == monthFirst->date);
    m_hasGuessed = m_hasGuessed || hasTwoReadings;
    if (!monthFirst)
        m_order = Order::DayFirst;
    else if (!m_ambiguity && !isOwn && hasTwoReadings)
        m_ambiguity = Ambiguity{
            place, reason("date_ambiguous", inQuotes(text), dayFirst->date.text(), monthFirst->date.text())};
    return dayFirst;
}

Result<CivilTime> DateFormat::read(std::string_view text, const CellPlace& place)
{
    auto time = !m_dayFirst.empty() && hasOpenOrder(text) ? readEitherOrder(text, place) : readClock(text, m_patterns);
    m_hasLateDay = m_hasLateDay || (time && time->date.day > kMonths && beginsWithDay(text));
    if (time || reasonOf(time.error()).code != "date_invalid" || m_profile.dates.empty())
        return time;
    return failure(time.error().code, reason("date_format", time.error(), m_profile.dates.front()));
}

void DateFormat::checkValueDate(std::string_view sold, std::string_view paid, const CellPlace& place)
{
    if (m_dayFirst.empty() || m_hasLateDay || m_paidEarly || m_order != Order::Undecided)
        return;
    const auto dayOf = [this](std::string_view text, bool isSwapped) -> std::optional<std::int64_t> {
        auto time = readClock(text, hasOpenOrder(text) ? m_dayFirst : m_patterns);
        if (!time)
            return std::nullopt;
        if (isSwapped && beginsWithDay(text))
            std::swap(time->date.day, time->date.month);
        return exists(time->date) ? std::optional(daysSince1970(time->date)) : std::nullopt;
    };
    const auto isInOrder = [&](bool isSwapped) {
        const auto from = dayOf(sold, isSwapped), to = dayOf(paid, isSwapped);
        return from && to && *from <= *to;
    };
    if (!isInOrder(false) && isInOrder(true))
        m_paidEarly = Ambiguity{place, reason("date_before_sale", inQuotes(paid), inQuotes(sold))};
}

std::optional<Ambiguity> DateFormat::ambiguity() const
{
    if (m_order == Order::DayFirst)
        return std::nullopt;
    return m_ambiguity || m_hasLateDay ? m_ambiguity : m_paidEarly;
}

std::optional<int> readOffset(std::string_view zone)
{
    constexpr std::int64_t kMostHours = 15, kMinutes = 60;
    if (zone.starts_with("GMT") || zone.starts_with("UTC"))
        zone.remove_prefix(3);
    if (zone.size() < 2 || (zone.front() != '+' && zone.front() != '-'))
        return std::nullopt;
    const std::string_view digits = zone.substr(1);
    const bool hasMinutes = digits.size() > 3;
    const auto hours = readCount(digits.substr(0, hasMinutes ? std::min<std::size_t>(digits.find(':'), 2) : 3));
    const auto minutes = readCount(hasMinutes ? digits.substr(digits.size() - 2) : "0");
    if (!hours || !minutes || *hours > kMostHours || *minutes >= kMinutes)
        return std::nullopt;
    return static_cast<int>((*hours * kMinutes + *minutes) * kMinutes) * (zone.front() == '-' ? -1 : 1);
}

} // namespace tekil::reconciliation
