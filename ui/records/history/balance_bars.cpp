#include "ui/records/history/balance_bars.h"

#include "ui/records/history/history_steps.h"
#include "ui/toolkit/widgets/text/figures.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/money_colors.h"

#include <QPainter>

namespace tekil::ui::history {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kBarBlockHeight = 62;

} // namespace

void BalanceBars::setBalances(const payments::PaymentRecord& record, const Rows& rows)
{
    const QVector<payments::StateChange> changes = statusChangesOf(record);
    const bool wasUnknown = std::ranges::find(changes, Shape::Unknown, &payments::StateChange::to) != changes.end();
    m_bars.clear();
    QStringList spoken;
    for (const Row& row : rows) {
        const QString moment = row.text(0);
        const auto amount = [&](int column) { return formatter().amount(row.int64(column), record.exponent); };
        m_bars << Bar{moment == u"before"  ? tr("Before")
                      : moment == u"after" ? wordOf(record.status())
                      : wasUnknown         ? tr("Processing and Unknown")
                                           : tr("While reserved"),
                      tr("%1 available").arg(amount(1)),
                      row.int64(2) == 0 ? QString() : tr("%1 reserved").arg(amount(2)), row.int64(1), row.int64(2)};
        spoken << u"%1: %2 %3"_s.arg(m_bars.back().title, m_bars.back().availableText, m_bars.back().reservedText);
    }
    setAccessibleName(spoken.join(u"; "_s));
    setVisible(!m_bars.isEmpty());
    updateGeometry();
    update();
}

QSize BalanceBars::sizeHint() const
{
    return {px(240), px(kBarBlockHeight) * static_cast<int>(m_bars.size())};
}

void BalanceBars::paintEvent(QPaintEvent*)
{
    const Tokens& tokens = tokensFor(this);
    QPainter painter(this);
    qreal whole = 1;
    for (const Bar& bar : std::as_const(m_bars))
        whole = std::max(whole,
                         std::max<qreal>(0, static_cast<qreal>(bar.available)) + static_cast<qreal>(bar.reserved));
    const auto length = [&](std::int64_t minor) {
        return minor <= 0 ? 0 : std::max(px(2), qRound(static_cast<qreal>(minor) / whole * (width() - 1)));
    };
    QColor available = availableColor();
    available.setAlphaF(0.6F);
    int top = 0;
    for (const Bar& bar : std::as_const(m_bars)) {
        painter.setFont(faceFont(Face::Second));
        painter.setPen(tokens.ink3);
        painter.drawText(QPoint(0, top + px(14)), bar.title);
        const int reserved = length(bar.reserved), free = std::min(length(bar.available), width() - 1 - reserved);
        painter.fillRect(0, top + px(22), free, px(12), available);
        painter.fillRect(free + 1, top + px(22), reserved, px(12), reservedColor());
        painter.setFont(
            fontWithRoom(Face::Second, QFont::Normal, width() - px(8), bar.availableText + bar.reservedText));
        painter.setPen(tokens.ink);
        painter.drawText(QPoint(0, top + px(51)), bar.availableText);
        painter.drawText(QPoint(width() - painter.fontMetrics().horizontalAdvance(bar.reservedText), top + px(51)),
                         bar.reservedText);
        top += px(kBarBlockHeight);
    }
}

} // namespace tekil::ui::history
