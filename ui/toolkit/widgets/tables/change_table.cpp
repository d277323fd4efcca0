// Ruled rows of 26 px under a sunken head; figures stand right.
#include "ui/toolkit/widgets/tables/change_table.h"

#include "ui/toolkit/widgets/text/figures.h"
#include "ui/toolkit/widgets/theme/icons.h"
#include "ui/toolkit/widgets/theme/state_shape.h"

#include <QFontMetrics>
#include <QPainter>

#include <algorithm>
#include <numeric>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kHead = 28, kRow = 26, kIndent = 16, kPad = 8;
constexpr int kLeast = 360, kMostFigure = 200; // wider are only words

struct Pen {
    QPainter& painter;

    void left(const QFont& font, const QColor& color, int x, const QRect& row, int room, const QString& text) const
    {
        painter.setFont(font);
        painter.setPen(color);
        painter.drawText(QPoint(x, baselineOf(row)), elideWhole(QFontMetrics(font), text, room));
    }
    void right(const QFont& font, const QColor& color, int edge, const QRect& row, const QString& text) const
    {
        left(font, color, edge - QFontMetrics(font).horizontalAdvance(text), row, QWIDGETSIZE_MAX, text);
    }
};

void drawHead(QPainter& painter, const QRect& head, const Tokens& t)
{
    painter.fillRect(head, t.sunken);
    drawHairline(painter, head, Qt::BottomEdge, t.lineStrong);
}

bool isChanged(const ChangeRow& row, int step)
{
    return step > 0 && !row.cells.at(step).isEmpty() && row.cells.at(step) != row.cells.at(step - 1);
}

} // namespace

ChangeTable::ChangeTable(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(tr("Changes"));
}

void ChangeTable::setSteps(const QStringList& steps)
{
    m_steps = steps;
    updateGeometry();
    update();
}

void ChangeTable::setRows(const QVector<ChangeRow>& rows)
{
    m_rows = rows;
    QStringList words;
    for (const ChangeRow& row : rows)
        words << row.label + (row.cells.isEmpty() ? QString() : u": "_s + row.cells.join(u" → "_s));
    setAccessibleDescription(words.join(u"; "_s));
    updateGeometry();
    update();
}

int ChangeTable::lineCount() const
{
    // Where the steps leave no room for a row's name, it has a line of its own above them.
    return isNarrow(std::max(width(), px(kLeast)))
               ? static_cast<int>(
                     std::accumulate(m_rows.begin(), m_rows.end(), 0,
                                     [](int all, const ChangeRow& row) { return all + (row.cells.isEmpty() ? 1 : 2); }))
               : static_cast<int>(m_rows.size());
}

QSize ChangeTable::sizeHint() const
{
    return {px(520), px(kHead) + lineCount() * px(kRow)};
}

QSize ChangeTable::minimumSizeHint() const
{
    const int figures = std::min(px(kMostFigure), neededStep(Face::Small));
    return {std::max(px(kLeast), static_cast<int>(m_steps.size()) * figures), sizeHint().height()};
}

void ChangeTable::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    updateGeometry(); // its height follows its width
}

// What the widest figure of any step needs.
int ChangeTable::neededStep(Face face) const
{
    const QFontMetrics metrics(faceFont(face, QFont::DemiBold));
    int widest = px(84);
    for (const ChangeRow& row : m_rows)
        for (const QString& text : row.cells)
            widest = std::max(widest, metrics.horizontalAdvance(text) + 3 * px(kPad));
    return widest;
}

// Names have a quarter of the width, or lines of their own.
int ChangeTable::stepWidth() const
{
    const int steps = std::max(1, static_cast<int>(m_steps.size()));
    if (isNarrow(width()))
        return width() / steps;
    int widest = neededStep(Face::Body);
    const QFontMetrics head(faceFont(Face::Second, QFont::Medium));
    for (const QString& step : m_steps)
        widest = std::max(widest, head.horizontalAdvance(step) + 2 * px(kPad));
    return std::min(widest, width() * 3 / 4 / steps);
}

bool ChangeTable::isNarrow(int width) const
{
    return static_cast<int>(m_steps.size()) * neededStep(Face::Body) > width * 3 / 4;
}

void ChangeTable::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const Pen pen{painter};
    const int step = stepWidth(), steps = static_cast<int>(m_steps.size());
    const bool narrow = isNarrow(width());
    const auto edgeOf = [&](int i) { return width() - (steps - 1 - i) * step - px(kPad); };
    QRect row(0, 0, width(), px(kHead));
    drawHead(painter, row, t);
    for (int i = 0; i < steps; ++i)
        pen.right(faceFont(Face::Second, QFont::Medium), t.ink2, edgeOf(i), row,
                  QFontMetrics(faceFont(Face::Second, QFont::Medium))
                      .elidedText(m_steps.at(i), Qt::ElideRight, step - px(kPad)));
    row = QRect(0, px(kHead), width(), px(kRow));
    const int labels = width() - steps * step - px(kPad);
    for (const ChangeRow& line : m_rows) {
        const int x = px(kPad) + (line.indented ? px(kIndent) : 0);
        const bool alone = line.isGroup || narrow;
        pen.left(faceFont(Face::Body, line.indented ? QFont::Normal : QFont::DemiBold), line.indented ? t.ink2 : t.ink,
                 x, row, (alone ? width() : labels) - x, line.label);
        if (narrow && !line.cells.isEmpty())
            row.translate(0, row.height());
        for (int i = 0; i < std::min<int>(steps, static_cast<int>(line.cells.size())); ++i)
            paintCell(painter, QRect(edgeOf(i) - step, row.top(), step, row.height()), line.cells.at(i),
                      isChanged(line, i));
        drawHairline(painter, row, Qt::BottomEdge, t.line);
        row.translate(0, row.height());
    }
}

// Its text ends at the cell's right edge. Only words can be longer than a cell in the smallest face.
void ChangeTable::paintCell(QPainter& painter, const QRect& cell, const QString& text, bool changed) const
{
    const Tokens& t = tokensFor(this);
    const QFont::Weight weight = changed ? QFont::DemiBold : QFont::Normal;
    const int room = cell.width() - 2 * px(kPad);
    const QFont font = faceFont(faceWithRoom(Face::Body, weight, room, text), weight);
    const QString shown = QFontMetrics(font).elidedText(text, Qt::ElideMiddle, room);
    if (changed) {
        const int wide = QFontMetrics(font).horizontalAdvance(shown) + 2 * px(6);
        painter.setPen(QPen(t.lineStrong, 1));
        painter.setBrush(t.hover);
        painter.drawRoundedRect(QRectF(cell.right() + 1 + px(6) - wide, cell.top() + 2.5, wide, cell.height() - 6),
                                px(3), px(3));
    }
    Pen{painter}.right(font, changed ? t.ink : t.ink2, cell.right() + 1, cell, shown);
}

PostingTable::PostingTable(QWidget* parent) : QWidget(parent)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAccessibleName(tr("Entries to be posted"));
}

void PostingTable::setPostings(const QVector<PostingLine>& lines, const QVector<PostingLine>& sums, bool balanced)
{
    m_lines = lines;
    m_sums = sums;
    m_balanced = balanced;
    setAccessibleDescription(text());
    updateGeometry();
    update();
}

QString PostingTable::text() const
{
    QStringList words;
    for (const PostingLine& line : m_lines)
        words << u"%1 %2 %3"_s.arg(line.account, line.name,
                                   line.debit.isEmpty() ? tr("credit %1").arg(line.credit)
                                                        : tr("debit %1").arg(line.debit));
    for (const PostingLine& sum : m_sums)
        words << tr("total %1 %2, debit %3, credit %4")
                     .arg(sum.account, m_balanced ? tr("debits equal credits") : tr("debits and credits differ"),
                          sum.debit, sum.credit);
    return words.join(u"; "_s);
}

QSize PostingTable::sizeHint() const
{
    return {px(520), px(kHead) + static_cast<int>(m_lines.size() + m_sums.size()) * px(kRow)};
}

QSize PostingTable::minimumSizeHint() const
{
    const Columns at = columnsFor(0);
    return {std::max(px(kLeast), at.names + px(84) - at.debitLeft), sizeHint().height()};
}

PostingTable::Columns PostingTable::columnsFor(int width) const
{
    const QFontMetrics account(faceFont(Face::Body, QFont::DemiBold)), money(faceFont(Face::Body, QFont::Bold));
    int accounts = px(60) - px(kPad), figures = px(120) - 2 * px(kPad);
    for (const PostingLine& line : m_lines)
        accounts = std::max(accounts, account.horizontalAdvance(line.account));
    for (const QVector<PostingLine>& lines : {m_lines, m_sums})
        for (const PostingLine& line : lines)
            figures = std::max({figures, money.horizontalAdvance(line.debit), money.horizontalAdvance(line.credit)});
    const int credit = width - px(kPad), debit = credit - figures - 2 * px(kPad);
    return {accounts + 2 * px(kPad), debit - figures, debit, credit};
}

void PostingTable::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    const Pen pen{painter};
    const Columns at = columnsFor(width());
    const int room = at.debitLeft - px(kPad) - at.names;
    const QFont head = faceFont(Face::Second, QFont::Medium), money = faceFont(Face::Body, QFont::Medium);
    QRect row(0, 0, width(), px(kHead));
    drawHead(painter, row, t);
    pen.left(head, t.ink2, px(kPad), row, at.names, tr("Account"));
    pen.right(head, t.ink2, at.debit, row, tr("Debit"));
    pen.right(head, t.ink2, at.credit, row, tr("Credit"));
    row = QRect(0, px(kHead), width(), px(kRow));
    for (const PostingLine& line : m_lines) {
        pen.left(faceFont(Face::Body, QFont::DemiBold), t.ink, px(kPad), row, at.names, line.account);
        pen.left(faceFont(Face::Body), t.ink2, at.names, row, room, line.name);
        pen.right(money, t.ink, at.debit, row, line.debit);
        pen.right(money, t.ink, at.credit, row, line.credit);
        drawHairline(painter, row, Qt::BottomEdge, &line == &m_lines.back() ? t.lineStrong : t.line);
        row.translate(0, row.height());
    }
    for (const PostingLine& sum : m_sums) {
        const QFont bold = faceFont(Face::Body, QFont::Bold);
        pen.left(bold, t.ink, px(kPad), row, at.names - px(kPad), tr("Total"));
        const int size = px(14);
        const QRect sign(at.names, row.center().y() - size / 2, size, size);
        if (m_balanced)
            drawIcon(painter, sign, Icon::Check, t.ink2);
        else
            drawShape(painter, sign, Shape::Warning, Strength::Subject, t);
        const QString words = m_balanced ? tr("debits equal credits") : tr("debits and credits differ");
        pen.left(faceFont(Face::Body), t.ink2, at.names + px(20), row, room - px(20),
                 sum.account.isEmpty() ? words : sum.account + u" · "_s + words);
        pen.right(bold, t.ink, at.debit, row, sum.debit);
        pen.right(bold, t.ink, at.credit, row, sum.credit);
        row.translate(0, row.height());
    }
}

} // namespace tekil::ui
