#include "app/bench/with_ui/console.h"

#include "app/bench/console_runs/desk_run.h"
#include "app/bench/measurements/desk_place.h"
#include "app/bench/measurements/load.h"
#include "ui/records/payments/payment_filter.h"
#include "ui/shell/appearance.h"
#include "ui/toolkit/db/worker.h"

#include <QApplication>
#include <QSettings>
#include <QTemporaryDir>

#include <algorithm>
#include <cstdlib>

namespace tekil::bench {

using namespace Qt::Literals::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr std::int64_t kKeys = 50;
// What people ask of a list: the offered fields, alone and together, that find much, little and nothing.
const QStringList kFilters{{},
                           u"state:unknown"_s,
                           u"state:failed"_s,
                           u"created:today"_s,
                           u"amount>500 state:completed"_s,
                           u"invoice:1000000"_s,
                           u"invoice:77*"_s,
                           u"key:nothing-has-this-key"_s,
                           u"currency:EUR"_s,
                           {}};

// Values that a seeded workspace has rarely or never.
const QStringList kRareFilters{u"merchant:nobody"_s,   u"provider:nobody"_s,  u"account:1"_s,
                               u"account:1..2"_s,      u"amount:0.01"_s,      u"amount>100000"_s,
                               u"amount<1.01"_s,       u"type:nothing"_s,     u"customer:nobody"_s,
                               u"reference:nothing"_s, u"metadata:nothing"_s, u"reason:do_not_honor"_s,
                               u"reason:nothing"_s,    u"retried:today"_s,    u"unknown:today"_s,
                               u"key:nothing*"_s,      u"nothing"_s};

// Every offered filter and ready-made view. The first ones keep their places, which name their figures.
Result<QStringList> filtersOf(const DeskPlace& place)
{
    QStringList more = kRareFilters;
    for (const std::string& filter : place.filters)
        more << QString::fromStdString(filter);
    const ui::FilterSyntax syntax = ui::payments::paymentSyntax();
    for (const ui::PresetView& view : syntax.presets)
        more << view.filter;
    for (const QString& offer : syntax.completions()) {
        if (!offer.endsWith(u':'))
            more << offer;
        else if (std::ranges::none_of(more + syntax.completions(), [&offer](const QString& filter) {
                     return filter != offer && filter.startsWith(offer);
                 }))
            return Error{ErrorCode::NotFound, "no filter has a value for " + offer.toStdString()};
    }
    more.removeDuplicates();
    more.removeIf([](const QString& filter) { return kFilters.contains(filter); });
    return kFilters + more;
}

std::string milliseconds(std::int64_t us)
{
    return fixed(us, 3);
}

std::string milliseconds(const QVector<qint64>& timesUs, int permille)
{
    std::vector<std::uint32_t> times;
    for (const qint64 us : timesUs)
        times.push_back(static_cast<std::uint32_t>(us));
    return milliseconds(percentile(times, permille));
}

void tell(const ui::bench::DeskTimes& times, Report& report)
{
    report.figure("lookupP50", "a key looked up, from Enter to its record painted, p50",
                  milliseconds(times.lookupsUs, 500), "ms");
    report.figure("lookupMax", "the slowest of them", milliseconds(times.lookupsUs, 1000), "ms");
    report.figure("recordP50", "a record opened by its id, p50", milliseconds(times.recordsUs, 500), "ms");
    report.figure("recordMax", "the slowest of them", milliseconds(times.recordsUs, 1000), "ms");
    report.figure("retriedKey", "the history of a key with 10,000 retries, p50", milliseconds(times.retriedKeyUs),
                  "ms");
    report.figure("busiestAccount", "the account with the most entries, with its chart, p50",
                  milliseconds(times.busiestAccountUs), "ms");
    report.circumstance("waitingItems", "Unknown operations in the inbox", std::to_string(times.waitingItems));
    report.circumstance("inboxRows", "rows that they make", std::to_string(times.problems));
    report.figure("inboxFirst", "the inbox's rows painted, the first time", milliseconds(times.firstInboxUs), "ms");
    report.figure("wholeInboxFirst", "the Unknown page with its causes, the first time",
                  milliseconds(times.firstCausesUs), "ms");
    report.figure("inboxP50", "the inbox opened from another page, p50", milliseconds(times.inboxUs, 500), "ms");
    report.figure("wholeInboxP50", "a refresh of its rows and counts, p50", milliseconds(times.wholeInboxUs, 500),
                  "ms");
    int filter = 0, page = 0;
    for (const ui::bench::TimedStep& step : times.filters)
        report.figure("filter" + std::to_string(++filter),
                      "payments narrowed to " + step.what.toStdString() + (step.failed ? ", which was given up" : ""),
                      milliseconds(step.us), "ms");
    if (const auto slowest = std::ranges::max_element(times.filters, {}, &ui::bench::TimedStep::us);
        slowest != times.filters.end())
        report.figure("filterMax", "the slowest of them, " + slowest->what.toStdString(), milliseconds(slowest->us),
                      "ms");
    for (const ui::bench::TimedStep& step : times.pages)
        report.figure("page" + std::to_string(++page), "page " + step.what.toStdString(), milliseconds(step.us), "ms");
    report.figure("hourCharts", "all charts of an hour, read and painted", milliseconds(times.hourChartsUs), "ms");
    report.figure("yearCharts", "all charts of a year", milliseconds(times.yearChartsUs), "ms");
    report.figure("yearToHour", "a year's time divided by an hour's", ratio(times.yearChartsUs, times.hourChartsUs));
    int period = 0;
    for (const ui::bench::TimedStep& step : times.insights)
        report.figure("insights" + std::to_string(++period), "Insights, " + step.what.toStdString(),
                      milliseconds(step.us), "ms");
    report.figure("signInStall", "GUI thread away from its event loop while signing in, at most",
                  milliseconds(times.signInStall.us), "ms");
    report.figure("longestStall", "GUI thread away from its event loop after it, at most",
                  milliseconds(times.longestStall.us), "ms");
    report.circumstance("longestStallAt", "and that was during", times.longestStall.what.toStdString());
}

} // namespace

Result<void> measureConsole(const Options& options, Report& report)
{
    const auto place = openDesk(options.site.keep, options.payments > 0 ? options.payments : kKeys);
    if (!place)
        return place.error();
    if (std::getenv("DISPLAY") == nullptr && std::getenv("WAYLAND_DISPLAY") == nullptr)
        qputenv("QT_QPA_PLATFORM", "offscreen");
    int count = 1;
    std::string name = "tekil-bench";
    char* arguments[] = {name.data(), nullptr};
    QApplication app(count, arguments);
    const QTemporaryDir settings; // no person's own are read or changed
    QSettings::setDefaultFormat(QSettings::IniFormat);
    QSettings::setPath(QSettings::IniFormat, QSettings::UserScope, settings.path());
    QCoreApplication::setOrganizationName(u"tekil"_s);
    QCoreApplication::setApplicationName(u"tekil-bench"_s);
    ui::applyAppearance({});

    ui::bench::DeskRun run;
    run.login = QString::fromStdString(place->login);
    run.conninfo = QString::fromStdString(place->workspace.dsn(place->login));
    run.password = QString::fromStdString(place->password);
    for (const std::string& key : place->keys)
        run.keys << QString::fromStdString(key);
    run.retriedPayment = QString::fromStdString(place->retriedPayment);
    run.busiestAccount = QString::number(place->busiestAccount);
    const auto filters = filtersOf(*place);
    if (!filters)
        return filters.error();
    run.filters = *filters;
    const ui::bench::DeskResult result = ui::bench::useDesk(run);
    ui::waitForThreads(6s);
    if (result.problem)
        report.refuse(result.problem->toStdString());
    report.circumstance("payments", "payments in the workspace", std::to_string(place->payments));
    report.circumstance("busiestEntries", "entries of the busiest account", std::to_string(place->busiestEntries));
    tell(result.times, report);
    return {};
}

} // namespace tekil::bench
