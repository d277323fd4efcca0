// The columns are those of provider_figures.sql and events.sql in sql/console/overview.
#include "ui/pages/overview/side_rows.h"

#include "sql_console.h"
#include "ui/records/actions/action_words.h"
#include "ui/toolkit/charts/payments_filter.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/metric_text.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>
#include <QSet>

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;
using charts::Mark;

namespace {

constexpr std::int64_t kUs = 1'000'000;
constexpr int kNotable = 1, kRoutine = 2; // these rows give way to outages and the peak

struct SideText {
    Q_DECLARE_TR_FUNCTIONS(OverviewSide)
};

struct Event {
    std::int64_t at = 0;
    SideRow row;
};

// "14:12" today, and otherwise "3 Mar".
QString whenText(std::int64_t us, std::int64_t nowUs)
{
    if (formatter().date(us) == formatter().date(nowUs))
        return formatter().shortTime(us).left(5);
    const QLocale locale(formatter().language() == Language::Turkish ? QLocale::Turkish : QLocale::English);
    return locale.toString(QDateTime::fromSecsSinceEpoch(us / kUs, formatter().zone()).date(), u"d MMM"_s);
}

// Empty unless a circuit breaker is open.
QString troubleText(const QString& health)
{
    if (health == u"responding" || health == u"idle" || health == u"disabled")
        return {};
    if (health == u"unauthorized")
        return SideText::tr("rejects authentication");
    return health == u"rate_limited" ? SideText::tr("limiting requests") : SideText::tr("not responding");
}

QString figuresText(const Reading& reading, const QString& provider, std::optional<std::int64_t> p95)
{
    const std::int64_t completed = reading.completed(provider), ended = completed + reading.failed(provider);
    QString none = u"–"_s;
    if (ended == 0 && !p95)
        return none;
    // Rounded down, so that 100% means no failure.
    return (ended > 0 ? valueText(completed * 100 / ended * 1'000, Unit::Percent) : none) + u" · "_s
           + (p95 ? valueText(*p95 < 1'000'000 ? (*p95 + 500) / 1'000 * 1'000 : *p95, Unit::Milliseconds) : none);
}

SideRow providerRow(const Reading& reading, const ProviderHealth& provider, const Row* figures)
{
    SideRow row{.title = provider.name,
                .value = figuresText(reading, provider.name, figures ? figures->optionalInt64(1) : std::nullopt),
                .target = {u"setup"_s, {}, u"provider/"_s + provider.name}};
    QStringList details;
    if (const std::int64_t unknown = reading.openNow(u"unknown"_s, provider.name); unknown > 0) {
        details << SideText::tr("%1 Unknown").arg(formatter().count(unknown));
        row.detailHue = &Tokens::unknown;
    }
    if (const QString trouble = troubleText(provider.health); !trouble.isEmpty()) {
        details.prepend(trouble);
        row.detailHue = &Tokens::failed;
    } else if (provider.health == u"disabled") {
        details << SideText::tr("disabled", "a provider");
    } else if (figures && !figures->isNull(2)) { // a file that ends at midnight covers the day before
        const std::int64_t endUs = figures->int64(2);
        const bool endsDay = formatter().date(endUs) != formatter().date(endUs - 1);
        details << SideText::tr("files cover to %1").arg(whenText(endsDay ? endUs - 1 : endUs, reading.serverNowUs));
    } else {
        details << SideText::tr("no files yet");
    }
    row.detail = details.join(u" · "_s);
    return row;
}

// The charts of a moment or a time, with some of what came before and after.
Target chartsAround(const Mark& mark, const charts::MetricHistory& history)
{
    constexpr std::int64_t kContextSeconds = 300;
    const std::int64_t until = std::min(mark.endedAt.value_or(history.range.until) + kContextSeconds,
                                        history.range.until);
    return {u"metrics"_s, u"peak_tps %1 %2 %3 %4"_s.arg(mark.kind == Mark::Kind::Outage ? u"provider"_s : u"all"_s)
                              .arg(history.range.seconds())
                              .arg(mark.at - kContextSeconds)
                              .arg(until)};
}

Event eventOf(const Mark& mark, const charts::MetricHistory& history)
{
    const QString lasted = mark.endedAt
                               ? SideText::tr("lasted %1").arg(formatter().age((*mark.endedAt - mark.at) * kUs))
                               : SideText::tr("still active");
    switch (mark.kind) {
    case Mark::Kind::Outage:
        return {mark.at,
                {.title = mark.text,
                 .detail = mark.cause.isEmpty() || mark.cause == u"unreachable"
                               ? lasted
                               : lasted + u" · "_s + troubleText(mark.cause),
                 .target = chartsAround(mark, history)}};
    case Mark::Kind::Alarm:
        return {mark.at,
                {.title = mark.text,
                 .detail = SideText::tr("alarm, %1").arg(lasted),
                 .target = chartsAround(mark, history),
                 .dropOrder = kNotable}};
    case Mark::Kind::Import:
        return {mark.at,
                {.title = SideText::tr("Latest file imported"),
                 .detail = mark.subject,
                 .target = {u"reconciliation"_s},
                 .dropOrder = kRoutine}};
    case Mark::Kind::Restart:
        return {mark.at,
                {.title = SideText::tr("Engine started"),
                 .detail = mark.subject,
                 .target = {u"engines"_s},
                 .dropOrder = kRoutine}};
    }
    return {};
}

Event eventOf(const Row& row)
{
    if (row.text(0) == u"recovery") {
        const QString resolved = SideText::tr("%1 of %2 Unknown resolved")
                                     .arg(formatter().count(row.int64Or(9, 0)), formatter().count(row.int64Or(8, 0)));
        return {row.int64(1),
                {.title = SideText::tr("%1 responds again").arg(row.text(2)),
                 .detail = row.int64Or(8, 0) > 0 ? resolved : SideText::tr("nothing became Unknown"),
                 .target = {u"unknown"_s}}};
    }
    QString object = actions::kindWord(row.text(4));
    if (!row.isNull(5) && !row.isNull(6))
        object += u" · "_s + formatter().money(row.int64(5), static_cast<int>(row.int64(6)), row.text(7));
    const QString title = row.text(0) == u"approve" ? SideText::tr("%1 approved", "an operator")
                                                    : SideText::tr("%1 rejected", "an operator");
    return {row.int64(1),
            {.title = title.arg(row.text(2)),
             .detail = object,
             .target = {u"approvals"_s, {}, row.text(3)},
             .dropOrder = kNotable}};
}

// Only a peak that stands out: twice that of the median bucket.
std::optional<Event> peakOf(const charts::MetricHistory& history)
{
    const auto peak = [](const charts::Sample& sample) { return sample[charts::Value::PeakTps].value_or(0); };
    QVector<charts::Sample> samples = history.total;
    std::ranges::stable_sort(samples, std::greater(), peak);
    if (samples.isEmpty()
        || peak(samples.front()) < 2 * std::max<std::int64_t>(peak(samples.at(samples.size() / 2)), 2'000))
        return std::nullopt;
    const std::int64_t at = samples.front().at;
    return Event{at,
                 {.title = SideText::tr("Peak of %1 a second").arg(formatter().count(peak(samples.front()) / 1'000)),
                  .detail = SideText::tr("the highest in this period"),
                  .target = {u"payments"_s, charts::paymentsFilter({at, at + history.step})}}};
}

} // namespace

QVector<Query> sideQueries(charts::TimeRange period)
{
    const QVector<std::pair<QString, QVariant>> bounds{{u":since"_s, qint64(period.from)},
                                                       {u":until"_s, qint64(period.until)}};
    return kept({statement(sql::console::overview::providerFigures, bounds),
                 statement(sql::console::overview::events, bounds)});
}

SideFacts sideFactsOf(const QVector<Rows>& rows)
{
    return {rows.at(0), rows.at(1)};
}

QVector<SideRow> providerRows(const Reading& reading, const SideFacts& facts)
{
    QVector<SideRow> rows;
    for (const ProviderHealth& provider : reading.providers) {
        const auto figures = std::ranges::find(facts.providers, provider.name,
                                               [](const Row& row) { return row.text(0); });
        rows << providerRow(reading, provider, figures == facts.providers.end() ? nullptr : &*figures);
    }
    return rows;
}

QVector<SideRow> eventRows(const charts::MetricHistory& history, const SideFacts& facts, std::int64_t nowUs)
{
    QVector<Event> events;
    for (const Row& row : facts.events)
        events << eventOf(row);
    QSet<QString> imported; // only each provider's latest file, because some send one every few minutes
    for (auto mark = history.marks.crbegin(); mark != history.marks.crend(); ++mark) {
        const bool isImport = mark->kind == Mark::Kind::Import;
        if (!isImport || !imported.contains(mark->subject))
            events << eventOf(*mark, history);
        if (isImport)
            imported << mark->subject;
    }
    if (const std::optional<Event> peak = peakOf(history))
        events << *peak;
    std::ranges::stable_sort(events, std::greater(), &Event::at);
    QVector<SideRow> rows;
    for (Event& event : events) {
        event.row.lead = whenText(event.at * kUs, nowUs);
        rows << event.row;
    }
    return rows;
}

} // namespace tekil::ui::overview
