#include "ui/pages/accounts/balance_block.h"

#include "ui/records/overview/overview_words.h"
#include "ui/toolkit/widgets/text/figures.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/money_colors.h"

#include <QPainter>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

BalanceBlock::BalanceBlock(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Preferred);
}

QSize BalanceBlock::sizeHint() const
{
    int widest = 0;
    for (const Figure& figure : figures())
        widest = std::max(widest, QFontMetrics(faceFont(Face::Sum, QFont::Bold)).horizontalAdvance(figure.text));
    return {std::clamp(widest + px(64), px(200), px(320)), px(168)};
}

void BalanceBlock::setAccount(const AccountRecord& record)
{
    m_record = record;
    say();
    updateGeometry();
}

QVector<BalanceBlock::Figure> BalanceBlock::figures() const
{
    if (!m_record)
        return {};
    const auto amount = [this](std::int64_t minor) { return formatter().amount(minor, m_record->exponent); };
    QVector<Figure> all{{{}, tr("Available"), amount(m_record->availableMinor), availableColor()},
                        {u"+ "_s, tr("Reserved"), amount(m_record->reservedMinor), reservedColor()},
                        {u"= "_s, tr("Posted"), overview::totalText(m_record->postedMinor, m_record->exponent), {}}};
    if (m_record->owedMinor > 0)
        all << Figure{{}, tr("Owes"), amount(m_record->owedMinor), {}};
    return all;
}

void BalanceBlock::say()
{
    QStringList words;
    for (const Figure& figure : figures())
        words << u"%1 %2 %3"_s.arg(figure.caption, figure.text, m_record->currency);
    setAccessibleName(words.join(u", "_s));
    update();
}

void BalanceBlock::paintEvent(QPaintEvent*)
{
    const Tokens& tokens = tokensFor(this);
    const QVector<Figure> all = figures();
    if (all.isEmpty())
        return;
    QPainter painter(this);
    const int each = std::min<int>(px(72), (height() - px(8)) / all.size());
    const int room = width() - px(24) - QFontMetrics(faceFont(Face::Body)).horizontalAdvance(m_record->currency);
    const QString longest = std::ranges::max(all, {}, [](const Figure& figure) { return figure.text.size(); }).text;
    // Digits are never cut: all figures take the largest face in which the longest one has room.
    const QFont font = fontWithRoom(each >= px(52) ? Face::Sum : Face::Block, QFont::Bold, room, longest);
    int top = px(8);
    for (const Figure& figure : all) {
        int left = px(16);
        if (figure.swatch.isValid()) {
            painter.fillRect(left, top + px(5), px(10), px(10), tokens.current ? figure.swatch : tokens.quiet);
            left += px(16);
        }
        painter.setFont(faceFont(Face::Second));
        painter.setPen(tokens.ink2);
        painter.drawText(QPoint(left, top + px(15)), figure.sign + figure.caption);
        const int baseline = top + px(20) + QFontMetrics(font).capHeight() + px(3);
        painter.setFont(font);
        painter.setPen(tokens.ink);
        painter.drawText(QPoint(px(16), baseline), figure.text);
        left = px(22) + painter.fontMetrics().horizontalAdvance(figure.text);
        painter.setFont(faceFont(Face::Body));
        painter.setPen(tokens.ink3);
        painter.drawText(QPoint(left, baseline), m_record->currency);
        top += each;
    }
}

} // namespace tekil::ui::ledger
