// Stored metric samples for a time range, and each metric's current state.
#pragma once

#include "ui/toolkit/charts/marks.h"

#include <QMap>

#include <array>

namespace tekil::ui::charts {

// Unix seconds; `until` is excluded.
struct TimeRange {
    std::int64_t from = 0, until = 0;
    std::int64_t seconds() const { return until - from; }
    friend bool operator==(const TimeRange&, const TimeRange&) = default;
};
// Ends before the second that some engines may not have stored yet.
TimeRange latest(std::int64_t seconds, std::int64_t nowUs);

enum class Breakdown : std::uint8_t { None, Merchant, Provider };
QString codeOf(Breakdown breakdown); // "all", "merchant", "provider"

enum class Value : std::uint8_t {
    Tps,
    PeakTps,
    P50,
    P95,
    P99,
    PeakP99,
    Duplicates,
    PeakDuplicates,
    Conflicts,
    PeakConflicts,
    LockWait,
    PeakLockWait,
    HotAccount,
    PeakHotAccount,
    UnknownPayments,
    UnknownRefunds,
    ReconcileAge,
    OutboxBacklog,
    IndexSize,
};

struct Sample {
    std::int64_t at = 0;
    std::int64_t hotAccountId = 0;
    std::array<std::optional<std::int64_t>, static_cast<std::size_t>(Value::IndexSize) + 1> values{}; // thousandths
    std::optional<std::int64_t> operator[](Value value) const { return values.at(static_cast<std::size_t>(value)); }
};

struct MetricState {
    std::optional<std::int64_t> value, threshold; // thousandths
    int alarmPriority = 0; // 0: no active alarm
    QString note = {}; // stands beside the value, in place of its period
};

// Refused requests per second, in thousandths, of the buckets that had any.
struct RefusalSeries {
    std::int64_t merchantId = 0;
    QMap<std::int64_t, std::int64_t> rates; // by the start of the bucket
};

struct MetricHistory {
    TimeRange range;
    std::int64_t step = 1; // seconds per sample
    Breakdown breakdown = Breakdown::None;
    QVector<Sample> total;
    QMap<QString, QVector<Sample>> bySubject;
    QMap<QString, std::int64_t> subjectIds;
    QMap<QString, QMap<QString, RefusalSeries>> refusals; // by "all", "cause" or "merchant", then by name
    QMap<QString, MetricState> states; // by metric
    QVector<Mark> marks;
    bool endsNow = true; // false for a zoomed range, to which the current values do not belong
};

// The current values, the samples, and last the sparse rows: marks and refusals.
QVector<Query> historyQueries(TimeRange range, Breakdown breakdown);
inline constexpr int kSparseQueries = 2;
MetricHistory historyOf(TimeRange range, Breakdown breakdown, const QVector<Rows>& rows);

} // namespace tekil::ui::charts
