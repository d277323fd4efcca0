#include "ui/pages/overview/side_list.h"

#include "ui/pages/overview/link_button.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/text/figures.h"

#include <QPainter>

namespace tekil::ui::overview {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kListHead = 34, kListRow = 42, kListFoot = 6;

QString lineOf(const SideRow& row)
{
    QStringList parts{row.lead, row.title, row.value, row.detail};
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

QVector<SideRow> mostImportant(QVector<SideRow> rows, int count)
{
    while (rows.size() > count)
        rows.erase(std::prev(std::ranges::max_element(rows.rbegin(), rows.rend(), {}, &SideRow::dropOrder).base()));
    return rows;
}

} // namespace

class SideButton : public LinkButton {
public:
    const SideRow& row() const { return m_row; }
    void setRow(const SideRow& row, int leadWidth)
    {
        m_row = row;
        m_leadWidth = leadWidth;
        setAccessibleName(lineOf(row));
        setToolTip(plainToolTip(accessibleName()));
        update();
    }

protected:
    void paintText(QPainter& painter, const QRect& area, const Tokens& tokens) const override
    {
        const int first = area.top() + px(17), left = area.left() + m_leadWidth, room = area.right() - left;
        painter.setFont(faceFont(Face::Second));
        const QFontMetrics metrics = painter.fontMetrics();
        const int value = m_row.value.isEmpty() ? 0 : metrics.horizontalAdvance(m_row.value) + px(8);
        painter.setPen(tokens.ink3);
        painter.drawText(QPoint(area.left(), first), m_row.lead);
        painter.setPen(tokens.ink2);
        painter.drawText(QPoint(area.right() + 1 + px(8) - value, first), m_row.value);
        painter.setPen(tokens.*m_row.detailHue);
        painter.drawText(QPoint(left, first + px(18)), elideWhole(metrics, m_row.detail, room));
        painter.setFont(faceFont(Face::Second, QFont::DemiBold));
        painter.setPen(tokens.ink);
        painter.drawText(QPoint(left, first), elideWhole(painter.fontMetrics(), m_row.title, room - value));
    }

private:
    SideRow m_row;
    int m_leadWidth = 0;
};

SideList::SideList()
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
}

void SideList::setRows(const QString& title, const QString& note, const QVector<SideRow>& rows,
                       const QString& emptyText)
{
    m_title = title;
    m_note = note;
    m_emptyText = emptyText;
    if (std::exchange(m_rows, rows).size() != rows.size())
        updateGeometry();
    setAccessibleName(title);
    arrange();
}

QStringList SideList::lines() const
{
    QStringList all;
    for (const SideRow& row : m_rows)
        all << lineOf(row);
    return all;
}

QSize SideList::sizeHint() const
{
    return minimumSizeHint() + QSize(0, px(kListRow) * std::max(static_cast<int>(m_rows.size()) - 1, 0));
}

QSize SideList::minimumSizeHint() const
{
    return {px(200), px(kListHead) + px(kListRow) + px(kListFoot)};
}

int SideList::shownRows() const
{
    return std::clamp((height() - px(kListHead)) / px(kListRow), 0, static_cast<int>(m_rows.size()));
}

void SideList::arrange()
{
    const int shown = shownRows();
    const QVector<SideRow> rows = mostImportant(m_rows, shown);
    while (m_buttons.size() < shown) {
        auto* button = new SideButton;
        button->setParent(this);
        m_buttons << button;
        connect(button, &QAbstractButton::clicked, this,
                [this, button] { Q_EMIT opened(Target(button->row().target)); });
    }
    int leadWidth = 0;
    for (const SideRow& row : rows)
        if (!row.lead.isEmpty())
            leadWidth = std::max(leadWidth, QFontMetrics(faceFont(Face::Second)).horizontalAdvance(row.lead) + px(6));
    for (int i = 0; i < m_buttons.size(); ++i) {
        m_buttons.at(i)->setRow(rows.value(i), leadWidth);
        m_buttons.at(i)->setGeometry(0, px(kListHead) + i * px(kListRow), width(), px(kListRow));
        m_buttons.at(i)->setVisible(i < shown);
    }
    update();
}

void SideList::resizeEvent(QResizeEvent*)
{
    arrange();
}

void SideList::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    drawHairline(painter, rect(), Qt::LeftEdge, t.line);
    if (y() > 0) // below another list
        drawHairline(painter, rect(), Qt::TopEdge, t.line);
    const int baseline = px(24);
    painter.setFont(faceFont(Face::Body, QFont::Bold));
    painter.setPen(t.ink);
    painter.drawText(QPoint(px(16), baseline), m_title);
    const int left = px(22) + painter.fontMetrics().horizontalAdvance(m_title);
    const QString note = shownRows() < m_rows.size() ? tr("%1 of %2", "rows shown").arg(shownRows()).arg(m_rows.size())
                                                     : m_note;
    painter.setFont(faceFont(Face::Second));
    painter.setPen(t.ink3);
    painter.drawText(QPoint(left, baseline), elideWhole(painter.fontMetrics(), note, width() - left - px(8)));
    if (m_rows.isEmpty())
        painter.drawText(QPoint(px(16), px(kListHead + 17)),
                         elideWhole(painter.fontMetrics(), m_emptyText, width() - px(24)));
}

} // namespace tekil::ui::overview
