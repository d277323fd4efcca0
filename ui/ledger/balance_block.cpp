// The largest face in which the whole sum has room: digits are never cut.
#include "ui/ledger/balance_block.h"

#include "ui/records/overview/overview_words.h"
#include "ui/widgets/text/figures.h"
#include "ui/widgets/text/format.h"
#include "ui/widgets/text/language_change.h"
#include "ui/widgets/theme/theme.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>
#include <array>
#include <limits>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kGap = 20; // on each side of a sign
constexpr int kGapOfBar = 2; // between what is free and what is held
constexpr QChar kMinusSign(0x2212);

} // namespace

BalanceBlock::BalanceBlock(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    onLanguageChange(this, [this] {
        say();
        update();
    });
}

QSize BalanceBlock::sizeHint() const
{
    return {px(480), px(104)};
}

std::optional<int> BalanceBlock::heldTenths(const QString& postedMinor, std::int64_t reservedMinor)
{
    bool fits = false;
    const qlonglong posted = postedMinor.toLongLong(&fits);
    if (!fits || posted <= 0 || reservedMinor < 0 || reservedMinor > posted)
        return std::nullopt;
    // Rounded to the nearest, but what is not nothing and not all is never told as such. Where a thousand times the
    // money would not fit, both sides lose their last digits alike.
    const qlonglong scale = posted > std::numeric_limits<qlonglong>::max() / 2000 ? 2000 : 1;
    const auto tenths = static_cast<int>((reservedMinor / scale * 1000 + posted / scale / 2) / (posted / scale));
    if (reservedMinor > 0 && reservedMinor < posted)
        return std::clamp(tenths, 1, 999);
    return tenths;
}

void BalanceBlock::setAccount(const AccountRecord& record)
{
    m_record = record;
    say();
    update();
}

QVector<BalanceBlock::Figure> BalanceBlock::figures() const
{
    return {{tr("Posted"), overview::totalText(m_record->postedMinor, m_record->exponent)},
            {tr("Reserved"), formatter().amount(m_record->reservedMinor, m_record->exponent)},
            {tr("Available"), formatter().amount(m_record->availableMinor, m_record->exponent)}};
}

QString BalanceBlock::debtText() const
{
    return tr("Owes %1").arg(formatter().money(m_record->owedMinor, m_record->exponent, m_record->currency));
}

void BalanceBlock::say()
{
    if (!m_record)
        return;
    QStringList words;
    for (const Figure& figure : figures())
        words << u"%1 %2 %3"_s.arg(figure.caption, figure.text, m_record->currency);
    if (m_record->owedMinor > 0)
        words << debtText();
    m_sentence = words.join(u", "_s);
    setAccessibleName(m_sentence);
}

void BalanceBlock::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.fillRect(rect(), t.base);
    if (!m_record)
        return;
    const QRect room = rect().adjusted(px(16), 0, -px(16), 0);
    paintSum(painter, QRect(room.left(), 0, room.width(), px(60)));
    paintBar(painter, QRect(room.left(), px(64), room.width(), px(34)));
    if (!t.current)
        drawHatch(painter, rect(), t);
}

void BalanceBlock::paintSum(QPainter& painter, const QRect& room) const
{
    const Tokens& t = tokensFor(this);
    const QVector<Figure> all = figures();
    const std::array<QString, 3> signs{QString(kMinusSign), u"="_s, m_record->currency};
    const auto fontAt = [](Face face, qsizetype i) { return faceFont(face, i == 2 ? QFont::Bold : QFont::DemiBold); };
    const auto widthIn = [&](Face face) {
        qreal width = QFontMetricsF(faceFont(Face::Body)).horizontalAdvance(m_record->currency) + px(8) + px(kGap) * 4;
        for (qsizetype i = 0; i < all.size(); ++i)
            width += QFontMetricsF(fontAt(face, i)).horizontalAdvance(all.at(i).text);
        return width + QFontMetricsF(faceFont(face)).horizontalAdvance(signs[0] + signs[1]);
    };
    const Face face = faceWithRoom(Face::Sum, room.width(), widthIn);
    const int baseline = room.top() + px(48);
    qreal x = room.left();
    for (qsizetype i = 0; i < all.size(); ++i) {
        painter.setFont(faceFont(Face::Second));
        painter.setPen(t.ink2);
        painter.drawText(QPointF(x, baselineOf(QRect(0, room.top(), 1, px(20)))), all.at(i).caption);
        const QFont font = fontAt(face, i);
        painter.setFont(font);
        painter.setPen(t.ink);
        painter.drawText(QPointF(x, baseline), all.at(i).text);
        x += QFontMetricsF(font).horizontalAdvance(all.at(i).text) + (i == 2 ? px(8) : px(kGap));
        const QFont between = i == 2 ? faceFont(Face::Body) : faceFont(face);
        painter.setFont(between);
        painter.setPen(t.ink2);
        painter.drawText(QPointF(x, baseline), signs[static_cast<std::size_t>(i)]);
        x += QFontMetricsF(between).horizontalAdvance(signs[static_cast<std::size_t>(i)]) + px(kGap);
    }
}

void BalanceBlock::paintBar(QPainter& painter, const QRect& room) const
{
    const Tokens& t = tokensFor(this);
    const std::optional<int> held = heldTenths(m_record->postedMinor, m_record->reservedMinor);
    const QRect bar(room.left(), room.top(), room.width(), px(10));
    painter.setFont(faceFont(Face::Second));
    painter.setPen(t.ink2);
    const int baseline = baselineOf(QRect(room.left(), bar.bottom() + px(2), 1, px(20)));
    if (m_record->owedMinor > 0) {
        painter.setFont(faceFont(Face::Body, QFont::Bold));
        painter.setPen(t.ink);
        painter.drawText(room, Qt::AlignVCenter, debtText());
        return;
    }
    if (!held) {
        drawRing(painter, bar, 1, px(2), t.lineStrong);
        painter.drawText(QPoint(room.left(), baseline), tr("no balance to chart"));
        return;
    }
    const int gap = *held > 0 && *held < 1000 ? px(kGapOfBar) : 0;
    const int part = static_cast<int>(qint64(bar.width() - gap) * *held / 1000);
    const int reserved = *held > 0 ? std::max(part, px(4)) : 0; // little is to be seen as well
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(t.flow);
    if (*held < 1000)
        painter.drawRoundedRect(bar.adjusted(0, 0, -reserved - gap, 0), px(2), px(2));
    painter.restore();
    if (reserved > 0) {
        const QRect right(bar.right() + 1 - reserved, bar.top(), reserved, bar.height());
        painter.save();
        painter.setClipRect(right);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(QPen(t.flow, 1));
        for (int x = right.left() - bar.height(); x < right.right() + bar.height(); x += px(4))
            painter.drawLine(x, right.bottom() + 1, x + bar.height(), right.top());
        painter.restore();
        drawRing(painter, right, 1, px(2), t.control);
    }
    painter.setPen(t.ink2);
    painter.drawText(QPoint(room.left(), baseline), tr("available %1").arg(formatter().percent(1000 - *held)));
    if (*held == 0)
        return;
    const QString words = tr("reserved %1").arg(formatter().percent(*held));
    painter.drawText(QPoint(room.right() + 1 - painter.fontMetrics().horizontalAdvance(words), baseline), words);
}

} // namespace tekil::ui::ledger
