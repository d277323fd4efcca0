#include "ui/toolkit/widgets/text/metric_text.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <bit>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(MetricText)
};

struct Entry {
    QStringView metric;
    Unit unit;
    const char *title, *definition, *nextStep;
};

constexpr std::array kEntries{
    Entry{u"peak_tps", Unit::PerSecond, QT_TRANSLATE_NOOP("MetricText", "Peak TPS"),
          QT_TRANSLATE_NOOP("MetricText", "Most payments accepted in one second."),
          QT_TRANSLATE_NOOP("MetricText", "Check which merchant sends the traffic, and watch latency.")},
    Entry{u"latency", Unit::Milliseconds, QT_TRANSLATE_NOOP("MetricText", "Latency"),
          QT_TRANSLATE_NOOP("MetricText", "Time from a payment request to its response. By provider: the charge call."),
          QT_TRANSLATE_NOOP("MetricText", "Compare the providers' latency, then check lock waits.")},
    Entry{u"duplicate_ratio", Unit::Percent, QT_TRANSLATE_NOOP("MetricText", "Duplicate ratio"),
          QT_TRANSLATE_NOOP("MetricText", "Share of payment requests whose idempotency key already existed."),
          QT_TRANSLATE_NOOP("MetricText", "Ask the merchant to check its timeout and retry backoff.")},
    Entry{u"unique_conflict_rate", Unit::PerSecond, QT_TRANSLATE_NOOP("MetricText", "Key conflicts"),
          QT_TRANSLATE_NOOP("MetricText", "Requests per second that hit an existing idempotency key or invoice."),
          QT_TRANSLATE_NOOP("MetricText", "Ask the merchant why it reuses keys or invoice numbers.")},
    Entry{u"db_lock_wait", Unit::MillisecondsPerSecond, QT_TRANSLATE_NOOP("MetricText", "Lock wait"),
          QT_TRANSLATE_NOOP("MetricText", "Time that engine connections wait for database locks, per second."),
          QT_TRANSLATE_NOOP("MetricText", "Find the blocking transaction on the Engines tab of Metrics.")},
    Entry{u"hot_account_rate", Unit::Percent, QT_TRANSLATE_NOOP("MetricText", "Hot account share"),
          QT_TRANSLATE_NOOP("MetricText", "Share of the last minute's payments that touch the busiest account."),
          QT_TRANSLATE_NOOP("MetricText", "If lock waits rise, change the account's posting mode.")},
    Entry{u"unknown_count", Unit::Count, QT_TRANSLATE_NOOP("MetricText", "Unknown payments"),
          QT_TRANSLATE_NOOP("MetricText", "Payments whose outcome is not known. Refunds have their own line."),
          QT_TRANSLATE_NOOP("MetricText", "Contact the provider, then review the Unknown page.")},
    Entry{
        u"reconcile_age", Unit::Seconds, QT_TRANSLATE_NOOP("MetricText", "Reconciliation lag"),
        QT_TRANSLATE_NOOP("MetricText", "Age of the oldest Unknown payment or refund, or unapplied settlement result."),
        QT_TRANSLATE_NOOP("MetricText", "Import or approve the provider's settlement file.")},
    Entry{u"outbox_backlog", Unit::Count, QT_TRANSLATE_NOOP("MetricText", "Outbox backlog"),
          QT_TRANSLATE_NOOP("MetricText", "Messages not yet handed to the broker."),
          QT_TRANSLATE_NOOP("MetricText", "Open the Messages tab of Metrics, and check the relay and the broker.")},
    Entry{u"index_size", Unit::Bytes, QT_TRANSLATE_NOOP("MetricText", "Index size"),
          QT_TRANSLATE_NOOP("MetricText", "Size of all indexes. The Engines tab lists each table."), ""},
    Entry{u"refusals_by_cause", Unit::PerSecond, QT_TRANSLATE_NOOP("MetricText", "Refused requests"),
          QT_TRANSLATE_NOOP("MetricText",
                            "Requests refused without a payment, by cause. Ctrl+K finds one by its key for 7 days."),
          ""},
    Entry{u"refusals_by_merchant", Unit::PerSecond, QT_TRANSLATE_NOOP("MetricText", "Refusals by merchant"),
          QT_TRANSLATE_NOOP("MetricText", "Requests refused without a payment, by the merchant that sent them."), ""},
    Entry{u"unknown_age", Unit::Hours, QT_TRANSLATE_NOOP("MetricText", "Oldest Unknown payment"),
          QT_TRANSLATE_NOOP("MetricText", "Age of the oldest payment whose outcome is not known."),
          QT_TRANSLATE_NOOP("MetricText", "Get the outcome from the provider and request a resolution.")}};

Entry entryOf(const QString& metric)
{
    const auto* found = std::ranges::find(kEntries, QStringView(metric), &Entry::metric);
    return found == kEntries.end() ? Entry{{}, Unit::Count, "", "", ""} : *found;
}

// One decimal below 100, and three where one would round to zero.
QString numberText(std::int64_t thousandths)
{
    if (thousandths > 0 && thousandths < 50)
        return formatter().amount(thousandths, 3);
    const std::int64_t tenths = (thousandths + 50) / 100;
    return tenths >= 1'000 || tenths % 10 == 0 ? formatter().count((thousandths + 500) / 1'000)
                                               : formatter().amount(tenths, 1);
}

QString bytesText(const QString& number, std::int64_t scale)
{
    static const QStringList units{u"B"_s, u"KiB"_s, u"MiB"_s, u"GiB"_s, u"TiB"_s};
    return number + u' ' + units.at(std::countr_zero(static_cast<std::uint64_t>(scale)) / 10);
}

QString secondsText(const QString& number, std::int64_t scale)
{
    return (scale == 1 ? Text::tr("%1 s") : scale == 60 ? Text::tr("%1 min") : Text::tr("%1 h")).arg(number);
}

} // namespace

QString metricTitle(const QString& metric)
{
    const Entry entry = entryOf(metric);
    return entry.metric.isEmpty() ? metric : Text::tr(entry.title);
}

QString metricDefinition(const QString& metric)
{
    return Text::tr(entryOf(metric).definition);
}

QString metricNextStep(const QString& metric)
{
    return Text::tr(entryOf(metric).nextStep);
}

Unit unitOf(const QString& metric)
{
    return entryOf(metric).unit;
}

QString unitName(Unit unit)
{
    switch (unit) {
    case Unit::PerSecond: return Text::tr("per second");
    case Unit::Milliseconds: return Text::tr("milliseconds");
    case Unit::MillisecondsPerSecond: return Text::tr("milliseconds per second");
    case Unit::Percent: return Text::tr("percent");
    case Unit::Count: return Text::tr("count");
    case Unit::Seconds: return Text::tr("seconds");
    case Unit::Hours: return Text::tr("hours");
    case Unit::Bytes: return Text::tr("bytes");
    }
    return {};
}

QString unitCode(Unit unit)
{
    switch (unit) {
    case Unit::PerSecond: return u"per_second"_s;
    case Unit::Milliseconds: return u"milliseconds"_s;
    case Unit::MillisecondsPerSecond: return u"milliseconds_per_second"_s;
    case Unit::Percent: return u"percent"_s;
    case Unit::Count: return u"count"_s;
    case Unit::Seconds: return u"seconds"_s;
    case Unit::Hours: return u"hours"_s;
    case Unit::Bytes: return u"bytes"_s;
    }
    return {};
}

std::int64_t displayScale(std::int64_t thousandths, Unit unit)
{
    constexpr std::int64_t kTebibyte = std::int64_t{1} << 40;
    if (unit == Unit::Seconds)
        return thousandths < 120'000 ? 1 : thousandths < 7'200'000 ? 60 : 3'600;
    if (unit == Unit::Milliseconds && thousandths >= 1'000'000)
        return 1'000 * displayScale(thousandths / 1'000, Unit::Seconds);
    std::int64_t scale = 1;
    while (unit == Unit::Bytes && thousandths / scale >= 1'024'000 && scale < kTebibyte)
        scale *= 1'024;
    return scale;
}

QString valueText(std::int64_t thousandths, Unit unit)
{
    return valueText(thousandths, unit, displayScale(thousandths, unit));
}

QString valueText(std::int64_t thousandths, Unit unit, std::int64_t scale)
{
    QString number = numberText(thousandths / scale);
    switch (unit) {
    case Unit::PerSecond: return Text::tr("%1/s").arg(number);
    case Unit::Milliseconds: return scale == 1 ? number + u" ms"_s : secondsText(number, scale / 1'000);
    case Unit::MillisecondsPerSecond: return Text::tr("%1/s").arg(number + u" ms"_s);
    case Unit::Percent: return formatter().language() == Language::Turkish ? u'%' + number : number + u'%';
    case Unit::Count: return number;
    case Unit::Seconds: return secondsText(number, scale);
    case Unit::Hours: return Text::tr("%1 h").arg(number);
    case Unit::Bytes: return bytesText(number, scale);
    }
    return {};
}

QString thresholdText(const QString& metric, std::optional<std::int64_t> threshold)
{
    return threshold ? valueText(*threshold * 1'000, unitOf(metric)) : Text::tr("Off");
}

QString metricOfLimit(const QString& limitId)
{
    const QString prefix = u"alarm_"_s;
    return limitId.startsWith(prefix) ? limitId.mid(prefix.size()) : QString();
}

} // namespace tekil::ui
