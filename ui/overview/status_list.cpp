#include "ui/overview/status_list.h"

#include <QPainter>

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kHead = 30, kRow = 20, kMostRows = 4;

} // namespace

StatusList::StatusList()
{
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Minimum);
}

void StatusList::setRows(const QString& title, const QVector<StatusRow>& rows, const QString& emptyText)
{
    m_rows = rows.isEmpty() ? QVector<StatusRow>{{emptyText, {}}} : rows;
    if (rows.size() > kMostRows)
        m_rows = rows.first(kMostRows - 1)
                 << StatusRow{tr("%n more", nullptr, static_cast<int>(rows.size()) - kMostRows + 1), {}};
    setText(title);
    setAccessibleName(title);
    setAccessibleDescription(lines().join(u", "_s));
    updateGeometry();
    update();
}

QStringList StatusList::lines() const
{
    QStringList all;
    for (const StatusRow& row : m_rows)
        all << (row.name + u' ' + row.value).trimmed();
    return all;
}

QSize StatusList::sizeHint() const
{
    return {px(260), px(kHead + 8) + px(kRow) * static_cast<int>(m_rows.size())};
}

void StatusList::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    painter.fillRect(rect(), underMouse() ? t.hover : t.base);
    drawHairline(painter, rect(), Qt::LeftEdge, t.line);
    drawHairline(painter, rect(), Qt::BottomEdge, t.line);
    painter.setFont(faceFont(Face::Body, QFont::Bold));
    painter.setPen(t.ink);
    painter.drawText(QPoint(px(16), baselineOf(QRect(0, px(4), 1, px(kHead - 4)))), text());
    int top = px(kHead);
    for (const StatusRow& row : std::as_const(m_rows)) {
        QRect line(px(16), top, width() - px(32), px(kRow));
        top += px(kRow);
        if (row.shape) {
            drawShape(painter, QRect(line.left(), line.top() + px(3), px(14), px(14)), *row.shape, Strength::Subject,
                      t);
            line.setLeft(line.left() + px(20));
        }
        painter.setFont(faceFont(Face::Second, row.shape ? QFont::Bold : QFont::Medium));
        painter.setPen(t.ink);
        const int used = painter.fontMetrics().horizontalAdvance(row.value);
        painter.drawText(QPoint(line.right() + 1 - used, baselineOf(line)), row.value);
        painter.setFont(faceFont(Face::Second));
        painter.setPen(row.shape ? t.ink : t.ink2);
        painter.drawText(QPoint(line.left(), baselineOf(line)),
                         painter.fontMetrics().elidedText(row.name, Qt::ElideMiddle, line.width() - used - px(8)));
    }
    if (hasFocus())
        drawRing(painter, rect(), px(2), px(4), t.focus);
}

} // namespace tekil::ui::overview
