// Dates and times as one source writes them, and the instant that they are in its time zone.
#pragma once

#include "core/base/result.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::reconciliation {

struct CivilDate {
    int year = 0, month = 0, day = 0;

    std::string text() const; // 2026-03-05
    friend bool operator==(const CivilDate& a, const CivilDate& b) = default;
};

// Whether the calendar has that day; years 1970 to 2199, which keeps misread columns out.
bool exists(const CivilDate& date);
std::int64_t daysSince1970(const CivilDate& date);

// [from, to) in microseconds since 1970, UTC.
struct Interval {
    std::int64_t fromUs = 0, toUs = 0;

    friend bool operator==(const Interval& a, const Interval& b) = default;
};

struct CivilTime {
    CivilDate date;
    bool hasTime = false;
    int hour = 0, minute = 0, second = 0, micros = 0;
    std::optional<int> offsetSeconds; // where the text has one
};

// Reads text by a pattern: yyyy yy MM dd HH mm ss, F (a fraction, with its dot, or nothing), Z (an offset: Z, +0300,
// +03:00), and every other character as itself. Between separators, dd, MM and HH also take one digit.
// RequestInvalid: it does not fit, or there is no such day.
Result<CivilTime> readTime(std::string_view text, const std::string& pattern);
Result<CivilTime> readTime(std::string_view text, const std::vector<std::string>& patterns);

// A zone by its IANA name; local times that a change of the clock skips or repeats count as before the change.
class Zone {
public:
    static Result<Zone> fromName(const std::string& name);
    std::int64_t toUtcUs(const CivilTime& time) const;
    // Business days [start, end) that begin at `cutOffMinute` of the local clock. From noon on it is the next day's
    // business that begins: with 23:00 the 5th of March begins on the 4th.
    std::int64_t startOf(const CivilDate& day, int cutOffMinute) const;

private:
    std::string m_name;
    mutable std::map<std::int64_t, int> m_offsets; // by local day, where the whole day has one offset
};

std::int64_t utcUs(const CivilTime& time, int offsetSeconds);

// What a file says that it covers: a business day of that zone, in one of the forms of dates or ISO 8601's, or an
// interval of two instants (ISO 8601): 2026-03-05T14:00:00Z/2026-03-05T15:00:00Z.
Result<Interval> readPeriod(std::string_view text, const std::vector<std::string>& dates, const Zone& zone,
                            int cutOffMinute);

} // namespace tekil::reconciliation
