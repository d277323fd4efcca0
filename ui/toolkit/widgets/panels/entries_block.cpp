// Entries in lines of 20 px, two for each where figures leave no room for names; debit and credit are words and signs,
// never colours.
#include "ui/toolkit/widgets/panels/entries_block.h"

#include "ui/toolkit/widgets/text/figures.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QFontMetrics>
#include <QPainter>

#include <algorithm>

namespace tekil::ui {

namespace {

constexpr int kLeastName = 56; // less of an owner's name tells nobody apart

QString sideOf(const EntryLine& line)
{
    return line.amount.minor < 0 ? EntriesBlock::tr("debit") : EntriesBlock::tr("credit");
}

QString unsignedText(const Amount& amount)
{
    return formatter().amount(amount.minor, amount.exponent).remove(u'−');
}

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
        words << QStringList{line.account, line.name, sideOf(line), unsignedText(line.amount), line.amount.currency}
                     .join(u' ');
    setAccessibleName(tr("Entries"));
    setAccessibleDescription(words.join(QStringView(u"; ")));
    updateGeometry();
    update();
}

QVector<std::pair<QString, Amount>> EntriesBlock::totals() const
{
    AmountSums net, credits;
    for (const EntryLine& line : m_lines) {
        net.add(line.amount);
        credits.add({std::max<std::int64_t>(line.amount.minor, 0), line.amount.exponent, line.amount.currency});
    }
    QVector<std::pair<QString, Amount>> totals;
    const auto differences = net.amounts(), sides = credits.amounts();
    for (const Amount& difference : differences) {
        const auto side = std::ranges::find(sides, difference.currency, &Amount::currency);
        totals << (difference.minor == 0 && side != sides.end() ? std::pair(tr("each"), *side)
                                                                : std::pair(tr("off by"), difference));
    }
    return totals;
}

EntriesBlock::Columns EntriesBlock::columnsFor(int width) const
{
    const QFontMetrics plain(faceFont(Face::Second)), strong(faceFont(Face::Second, QFont::Bold));
    int account = plain.horizontalAdvance(tr("Total")), amounts = 0;
    for (const EntryLine& line : m_lines) {
        account = std::max(account, plain.horizontalAdvance(line.account));
        amounts = std::max(amounts, plain.horizontalAdvance(unsignedText(line.amount)));
    }
    int sides = std::max(plain.horizontalAdvance(tr("debit")), plain.horizontalAdvance(tr("credit")));
    for (const auto& [word, sum] : totals()) {
        amounts = std::max(amounts, strong.horizontalAdvance(unsignedText(sum)));
        sides = std::max(sides, plain.horizontalAdvance(word));
    }
    const int names = std::max(px(40), account + px(8)), side = width - amounts - sides - px(12);
    return {names, side, names + px(kLeastName) > side};
}

int EntriesBlock::heightForWidth(int width) const
{
    const auto lines = (m_lines.size() + totals().size()) * (columnsFor(width).isNarrow ? 2 : 1);
    return static_cast<int>(1 + lines) * px(20) + px(4);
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
        text(plain, t.ink2, at.side, sideOf(line));
        right(plain, t.ink, unsignedText(line.amount));
    }
    for (const auto& [word, sum] : totals()) {
        row.translate(0, px(20));
        drawHairline(painter, QRectF(at.side, row.top(), width() - at.side, 1), Qt::TopEdge, t.lineStrong);
        text(plain, t.ink2, 0, tr("Total"));
        text(plain, t.ink3, at.names, sum.currency);
        if (at.isNarrow)
            row.translate(0, px(20));
        text(plain, t.ink2, at.side, word);
        right(strong, t.ink, unsignedText(sum));
    }
}

} // namespace tekil::ui
