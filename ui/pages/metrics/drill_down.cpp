#include "ui/pages/metrics/drill_down.h"

#include "ui/toolkit/charts/payments_filter.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui::metrics {

using namespace Qt::Literals::StringLiterals;

namespace {

// The search needs a bound on the creation time, which is indexed.
constexpr std::int64_t kRetryLookbackSeconds = 600;
constexpr std::int64_t kUnknownLookbackSeconds = 5;

struct Text {
    Q_DECLARE_TR_FUNCTIONS(DrillDown)
};

std::int64_t oldestUnreconciled(const charts::MetricHistory& history)
{
    std::int64_t oldest = history.range.from;
    for (const charts::Sample& sample : history.total)
        oldest = std::min(oldest, sample.at - sample[charts::Value::ReconcileAge].value_or(0) / 1'000);
    return oldest - kUnknownLookbackSeconds;
}

// Whether the highest reconcile age has another cause than an Unknown payment.
bool ageIsNotFromPayments(const charts::MetricHistory& history)
{
    const auto age = [](const charts::Sample& sample) { return sample[charts::Value::ReconcileAge]; };
    const auto oldest = std::ranges::max_element(history.total, {}, age);
    return oldest != history.total.end() && age(*oldest) > 0 && (*oldest)[charts::Value::UnknownPayments] == 0;
}

std::int64_t hottestAccount(const charts::MetricHistory& history)
{
    const auto load = [](const charts::Sample& sample) {
        return sample[charts::Value::HotAccount].value_or(0) * (sample[charts::Value::Tps].value_or(0) + 1);
    };
    return history.total.isEmpty() ? 0 : std::ranges::max(history.total, {}, load).hotAccountId;
}

} // namespace

std::optional<DrillDown> drillDownOf(const QString& metric, const charts::MetricHistory& history,
                                     const QString& subject)
{
    const auto payments = [&](const QString& field, std::int64_t createdFrom) {
        return charts::periodTerm(field, history.range) + u' '
               + charts::paymentsFilter({createdFrom, history.range.until}, history.breakdown, subject);
    };
    if (metric == u"index_size"_s)
        return DrillDown{Text::tr("Show table sizes"), u"engines"_s};
    if (metric == u"db_lock_wait"_s)
        return DrillDown{Text::tr("Show current lock waits"), u"engines"_s};
    if (const std::int64_t account = hottestAccount(history); metric == u"hot_account_rate"_s && account != 0)
        return DrillDown{Text::tr("Show account %1").arg(account), u"accounts"_s, {}, QString::number(account)};
    if (metric == u"duplicate_ratio"_s || metric == u"unique_conflict_rate"_s)
        return DrillDown{Text::tr("Show retried payments"), u"payments"_s,
                         payments(u"retried"_s, history.range.from - kRetryLookbackSeconds)};
    const auto occurs = [&history](charts::Value value) {
        return std::ranges::any_of(history.total, [value](const charts::Sample& sample) { return sample[value] > 0; });
    };
    if (metric == u"unknown_count"_s && occurs(charts::Value::UnknownRefunds)
        && !occurs(charts::Value::UnknownPayments))
        return DrillDown{Text::tr("Show Unknown refunds"), u"unknown"_s, u"tab:refunds"_s};
    if (metric == u"reconcile_age"_s && ageIsNotFromPayments(history))
        return DrillDown{Text::tr("Open Reconciliation"), u"reconciliation"_s};
    if (metric == u"unknown_count"_s || metric == u"reconcile_age"_s)
        return DrillDown{Text::tr("Show Unknown payments"), u"payments"_s,
                         payments(u"unknown"_s, oldestUnreconciled(history))};
    return std::nullopt;
}

} // namespace tekil::ui::metrics
