#include "ui/ledger/balance_chart.h"

#include "sql_console.h"
#include "ui/charts/axis.h"
#include "ui/charts/series_style.h"
#include "ui/db/list_query.h"
#include "ui/ledger/account_record.h"
#include "ui/widgets/text/format.h"

#include <QElapsedTimer>
#include <QPainter>

#include <algorithm>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

BalanceChart::BalanceChart(Session* session) : m_session(session)
{
    setFixedHeight(px(84));
    m_later.setSingleShot(true);
    connect(&m_later, &QTimer::timeout, this, &BalanceChart::read);
}

void BalanceChart::follow(const AccountRecord& account)
{
    setAccessibleName(tr("Available and reserved money over time"));
    m_exponent = account.exponent;
    const std::pair balance(account.availableMinor, account.reservedMinor);
    const bool hasChanged = std::exchange(m_balance, balance) != balance;
    if (std::exchange(m_accountId, account.id) != account.id) {
        m_points.clear();
        update();
        read();
    } else if ((hasChanged || m_points.isEmpty()) && !m_later.isActive()) {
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
    const Query query = statement(sql::console::ledger::history, {{u":account_id"_s, qint64{m_accountId}}});
    m_request = m_session->ask(Lane::Inspector, {query}, this, [this, reading](const Answer& answer) {
        m_pause.setRemainingTime(std::clamp<qint64>(kPausePerMs * reading.elapsed(), kLeastPauseMs, 300'000));
        m_points = answer.failed() ? Rows() : answer.rows.front();
        update();
    });
}

void BalanceChart::paintEvent(QPaintEvent* /*event*/)
{
    if (m_points.size() < 2)
        return;
    QPainter painter(this);
    painter.setFont(faceFont(Face::Small));
    const int half = (width() - px(56)) / 2;
    paintSeries(painter, QRect(px(16), 0, half, height()), 1, tr("Available"));
    paintSeries(painter, QRect(width() - px(16) - half, 0, half, height()), 2, tr("Reserved"));
}

void BalanceChart::paintSeries(QPainter& painter, const QRect& box, int field, const QString& title) const
{
    const Tokens& t = tokensFor(this);
    const auto [lowest, highest] = std::ranges::minmax(m_points, {},
                                                       [field](const Row& row) { return row.int64(field); });
    const std::int64_t low = lowest.int64(field), high = highest.int64(field);
    const QString lowText = formatter().amount(low, m_exponent), highText = formatter().amount(high, m_exponent);
    const QRect area = box.adjusted(0, px(20), 0, -px(18));
    const charts::TimeRange range{m_points.front().int64(0) / 1'000'000, m_points.back().int64(0) / 1'000'000};
    const auto xOf = [&](std::int64_t us) {
        return area.left()
               + area.width() * qreal(us - m_points.front().int64(0))
                     / qreal(m_points.back().int64(0) - m_points.front().int64(0));
    };
    const auto widthOf = [&painter](const QString& text) { return painter.fontMetrics().horizontalAdvance(text); };
    painter.setPen(t.ink2);
    painter.drawText(box, Qt::AlignLeft | Qt::AlignTop, title);
    painter.drawText(box, Qt::AlignRight | Qt::AlignTop,
                     low == high ? lowText : tr("%1 to %2", "the lowest and highest amount").arg(lowText, highText));
    for (const Qt::Edge edge : {Qt::TopEdge, Qt::BottomEdge})
        drawHairline(painter, area, edge, t.line);
    painter.setPen(t.ink3);
    for (const charts::Tick& tick : charts::timeTicks(range, area.width(), widthOf))
        if (const qreal x = xOf(tick.at * 1'000'000) - widthOf(tick.text) / 2.0;
            x >= box.left() && x + widthOf(tick.text) <= box.right())
            painter.drawText(QPointF(x, box.bottom() - px(4)), tick.text);
    QPolygonF line;
    for (const Row& point : m_points) {
        const qreal share = low == high ? (high > 0 ? 0.5 : 0)
                                        : (qreal(point.int64(field)) - qreal(low)) / (qreal(high) - qreal(low));
        if (!line.isEmpty())
            line << QPointF(xOf(point.int64(0)), line.back().y());
        line << QPointF(xOf(point.int64(0)), area.bottom() - (area.height() - 1) * share);
    }
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(charts::seriesPen({.color = field - 1}, t));
    painter.drawPolyline(line);
    painter.restore();
}

} // namespace tekil::ui::ledger
