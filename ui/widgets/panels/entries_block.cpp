// Entries in lines of 20 px, two for each where figures leave no room for names; debit and credit are words and signs,
// never colours.
#include "ui/widgets/panels/entries_block.h"

#include "ui/widgets/text/figures.h"
#include "ui/widgets/text/format.h"

#include <QFontMetrics>
#include <QPainter>

#include <algorithm>

namespace tekil::ui {

namespace {

constexpr int kLeastName = 56; // less of an owner's name tells nobody apart

} // namespace

EntriesBlock::EntriesBlock(QWidget* parent) : QWidget(parent)
{
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void EntriesBlock::setEntries(const QVector<EntryLine>& lines, const QString& note)
{
    m_lines = lines;
    m_note = note;
    QStringList words;
    for (const EntryLine& line : lines)
        words << line.account + QChar(u' ') + line.name + QChar(u' ')
                     + formatter().money(line.amount.minor, line.amount.exponent, line.amount.currency);
    setAccessibleName(tr("Entries"));
    setAccessibleDescription(words.join(QStringView(u"; ")));
    updateGeometry();
    update();
}

AmountSums EntriesBlock::sums() const
{
    AmountSums sums;
    for (const EntryLine& line : m_lines)
        sums.add(line.amount);
    return sums;
}

EntriesBlock::Columns EntriesBlock::columnsFor(int width) const
{
    const QFontMetrics plain(faceFont(Face::Second)), strong(faceFont(Face::Second, QFont::Bold));
    const auto money = [](const Amount& amount) { return formatter().amount(amount.minor, amount.exponent); };
    int account = plain.horizontalAdvance(tr("Total")), amounts = 0;
    for (const EntryLine& line : m_lines) {
        account = std::max(account, plain.horizontalAdvance(line.account));
        amounts = std::max(amounts, plain.horizontalAdvance(money(line.amount)));
    }
    const AmountSums all = sums();
    for (const Amount& sum : all.amounts())
        amounts = std::max(amounts, strong.horizontalAdvance(money(sum)));
    const int sides = std::max(plain.horizontalAdvance(tr("debit")), plain.horizontalAdvance(tr("credit")));
    const int names = std::max(px(40), account + px(8)), side = width - amounts - sides - px(12);
    return {names, side, names + px(kLeastName) > side};
}

int EntriesBlock::heightForWidth(int width) const
{
    const auto lines = m_lines.size() * (columnsFor(width).isNarrow ? 2 : 1);
    return static_cast<int>(1 + lines + sums().amounts().size()) * px(20) + px(4);
}

QSize EntriesBlock::sizeHint() const
{
    return {px(260), heightForWidth(std::max(px(260), width()))};
}

QSize EntriesBlock::minimumSizeHint() const
{
    return {std::max(px(200), -columnsFor(0).side), sizeHint().height()};
}

void EntriesBlock::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    QRect row(0, 0, width(), px(20));
    const auto text = [&](const QFont& font, const QColor& color, int x, const QString& words) {
        painter.setFont(font);
        painter.setPen(color);
        painter.drawText(QPoint(x, baselineOf(row)), words);
    };
    const auto right = [&](const QFont& font, const QColor& color, const QString& words) {
        text(font, color, width() - QFontMetrics(font).horizontalAdvance(words), words);
    };
    const QFont plain = faceFont(Face::Second), strong = faceFont(Face::Second, QFont::Bold);
    const QFontMetrics metrics(plain);
    const QFont head = faceFont(Face::Body, QFont::Bold);
    text(head, t.ink, 0, tr("Entries"));
    right(plain, t.ink3,
          elideWhole(metrics, m_note, width() - QFontMetrics(head).horizontalAdvance(tr("Entries")) - px(8)));
    const Columns at = columnsFor(width());
    for (const EntryLine& line : m_lines) {
        row.translate(0, px(20));
        text(plain, t.ink2, 0, line.account);
        const int room = (at.isNarrow ? width() : at.side - px(8)) - at.names;
        text(plain, t.ink, at.names, elideWhole(metrics, line.name, room));
        if (at.isNarrow)
            row.translate(0, px(20));
        text(plain, t.ink2, at.side, line.amount.minor < 0 ? tr("debit") : tr("credit"));
        right(plain, t.ink, formatter().amount(line.amount.minor, line.amount.exponent));
    }
    const AmountSums all = sums();
    for (const Amount& sum : all.amounts()) {
        row.translate(0, px(20));
        drawHairline(painter, QRectF(at.side, row.top(), width() - at.side, 1), Qt::TopEdge, t.lineStrong);
        text(plain, t.ink2, 0, tr("Total"));
        text(plain, t.ink3, at.names, sum.currency);
        right(strong, t.ink, formatter().amount(sum.minor, sum.exponent));
    }
}

} // namespace tekil::ui
