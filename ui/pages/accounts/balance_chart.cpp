#include "ui/pages/accounts/balance_chart.h"

#include "sql_console.h"
#include "ui/pages/accounts/account_record.h"
#include "ui/records/overview/overview_words.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/moment.h"

#include <QElapsedTimer>

#include <algorithm>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

// Of ledger.history.
enum SeriesField : std::uint8_t { PointUs, AvailableMinor, ReservedMinor, TotalIn, TotalOut, IsCut };

// Whole amounts without their decimals, which an axis does not need.
QString axisAmount(std::int64_t minor, int exponent)
{
    std::int64_t unit = 1;
    for (int digit = 0; digit < exponent; ++digit)
        unit *= 10;
    return minor % unit == 0 ? formatter().amount(minor / unit, 0) : formatter().amount(minor, exponent);
}

} // namespace

BalanceChart::BalanceChart(Session* session, charts::RangeBox* period) : m_session(session), m_period(period)
{
    link({this}); // connects the crosshair
    m_later.setSingleShot(true);
    connect(&m_later, &QTimer::timeout, this, &BalanceChart::read);
    connect(period, &charts::RangeBox::chosen, this, &BalanceChart::read);
    connect(this, &MetricChart::rangeSelected, this, [this](charts::TimeRange range) {
        m_period->setCustom(range);
        read();
    });
}

void BalanceChart::follow(const AccountRecord& account)
{
    m_exponent = account.exponent;
    const std::pair balance(account.availableMinor, account.reservedMinor);
    const bool hasChanged = std::exchange(m_balance, balance) != balance;
    if (std::exchange(m_accountId, account.id) != account.id) {
        m_points.reset();
        m_problem.clear();
        showPoints();
        read();
    } else if (((hasChanged && m_period->endsNow()) || !m_points) && !m_later.isActive()) {
        m_later.start(static_cast<int>(m_pause.remainingTime()));
    }
}

void BalanceChart::read()
{
    static constexpr qint64 kLeastPauseMs = 5'000, kPausePerMs = 200; // half a percent of a database core
    m_later.stop();
    m_session->cancel(m_request);
    m_pause.setRemainingTime(kLeastPauseMs);
    QElapsedTimer reading;
    reading.start();
    charts::TimeRange range = m_period->range();
    const Query query = statement(sql::console::ledger::history,
                                  {{u":account_id"_s, qint64{m_accountId}},
                                   {u":from"_s, qint64{range.from}},
                                   {u":until"_s, qint64{m_period->endsNow() ? 0 : range.until}}});
    if (m_period->endsNow())
        range.until = m_session->serverNowUs() / 1'000'000 + 2;
    m_request = m_session->ask(Lane::Inspector, {query}, this, [this, reading, range](const Answer& answer) {
        m_pause.setRemainingTime(std::clamp<qint64>(kPausePerMs * reading.elapsed(), kLeastPauseMs, 300'000));
        m_range = range;
        m_problem = answer.failed() ? problemOf(*answer.error).what : QString();
        m_points = answer.failed() ? std::nullopt : std::optional(answer.rows.front());
        showPoints();
    });
}

void BalanceChart::showPoints()
{
    charts::Plot plot;
    plot.title = tr("Available and reserved money over time");
    plot.hasHeadline = false;
    plot.isStepped = plot.isStacked = true;
    plot.axisText = [exponent = m_exponent](std::int64_t minor) { return axisAmount(minor, exponent); };
    plot.valueText = [exponent = m_exponent](std::int64_t minor) { return formatter().amount(minor, exponent); };
    plot.lines = {{u"available"_s, {}, tr("Available"), {}, {.color = 0}},
                  {u"reserved"_s, {}, tr("Reserved"), {}, {.color = 1}}};
    for (const Row& row : m_points.value_or(Rows())) {
        const std::int64_t second = row.int64(PointUs) / 1'000'000;
        for (const auto& [line, field] : {std::pair(0, AvailableMinor), std::pair(1, ReservedMinor)}) {
            QVector<charts::Point>& points = plot.lines[line].points;
            if (!points.isEmpty() && points.back().at == second)
                points.removeLast();
            points << charts::Point{second, row.int64(field)};
        }
    }
    if (const QVector<charts::Point>& points = plot.lines.front().points; !points.isEmpty()) {
        plot.range = {points.front().at, std::max(m_range.until, points.back().at + 1)};
        plot.step = std::max<std::int64_t>(1, plot.range.seconds() / 240); // of the keyboard's crosshair
    }
    setPlot(plot);
    Q_EMIT historyRead();
}

QString BalanceChart::totalsText() const
{
    if (!m_points)
        return m_problem;
    if (m_points->isEmpty())
        return tr("too many later entries to chart this period; use Statement");
    const Row& first = m_points->front();
    const QString in = overview::totalText(first.text(TotalIn), m_exponent),
                  out = overview::totalText(first.text(TotalOut), m_exponent);
    if (!first.boolean(IsCut))
        return tr("in %1 · out %2 in this period").arg(in, out);
    return tr("in %1 · out %2 since %3; Statement has the rest")
        .arg(in, out, momentText(first.int64(PointUs), m_session->serverNowUs()));
}

} // namespace tekil::ui::ledger
