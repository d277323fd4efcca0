// Tabs on one hairline; the chosen one is bold over a line of 2 px.
#include "ui/toolkit/widgets/inputs/count_tabs.h"

#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <QFontMetrics>
#include <QPainter>
#include <QToolButton>

namespace tekil::ui {

namespace {

int countWidth(int count)
{
    return count < 0 ? 0 : QFontMetrics(faceFont(Face::Second)).horizontalAdvance(formatter().count(count)) + px(6);
}

} // namespace

CountTabs::CountTabs(QWidget* parent) : QTabBar(parent)
{
    setDrawBase(false);
    setExpanding(false);
    setUsesScrollButtons(false);
    setElideMode(Qt::ElideRight);
    setAttribute(Qt::WA_Hover);
}

void CountTabs::standAsTitle()
{
    m_isTitle = true;
    setUsesScrollButtons(true); // beside the side panel of a narrow window
}

// The first word stands on the page's margin.
int CountTabs::leftOf(int tab) const
{
    return m_isTitle ? px(tab == 0 ? 0 : 6) : px(tab == 0 ? 16 : 10);
}

QFont CountTabs::tabFont(bool isChosen) const
{
    return m_isTitle ? faceFont(Face::Block, isChosen ? QFont::Bold : QFont::Normal)
                     : faceFont(Face::Body, isChosen ? QFont::DemiBold : QFont::Normal);
}

int CountTabs::add(const QString& word, int count)
{
    const int tab = addTab(word);
    setCount(tab, count);
    return tab;
}

void CountTabs::setCount(int tab, int count)
{
    setTabData(tab, count);
    setTabText(tab, tabText(tab)); // lays the tabs out anew: a count takes room
    setTabToolTip(tab, count < 0 ? tabText(tab) : tr("%1, %n", "a tab's word and how many", count).arg(tabText(tab)));
    update();
}

// QTabBar::setTabVisible only schedules a layout, and a later call that changes nothing cancels it.
void CountTabs::setShown(int tab, bool isShown)
{
    setTabVisible(tab, isShown);
    setTabText(tab, tabText(tab)); // lays the tabs out now
}

int CountTabs::count(int tab) const
{
    return tabData(tab).isValid() ? tabData(tab).toInt() : -1;
}

QSize CountTabs::tabSizeHint(int tab) const
{
    // Measured in the chosen weight, so that choosing one moves no other.
    const int text = QFontMetrics(tabFont(true)).horizontalAdvance(tabText(tab));
    return {text + countWidth(count(tab)) + leftOf(tab) + px(10), px(m_isTitle ? 28 : 34)};
}

QSize CountTabs::minimumTabSizeHint(int tab) const
{
    return tabSizeHint(tab);
}

void CountTabs::paintEvent(QPaintEvent*)
{
    const Tokens& t = tokensFor(this);
    QPainter painter(this);
    if (!m_isTitle)
        drawHairline(painter, rect(), Qt::BottomEdge, t.line);
    int right = width();
    for (const QToolButton* scrollButton : findChildren<QToolButton*>())
        if (scrollButton->isVisible())
            right = std::min(right, scrollButton->x());
    painter.setClipRect(0, 0, right, height());
    const QPoint mouse = mapFromGlobal(QCursor::pos());
    for (int tab = 0; tab < QTabBar::count(); ++tab) {
        if (!isTabVisible(tab))
            continue;
        const QRect cell = tabRect(tab);
        const bool chosen = tab == currentIndex();
        if (!chosen && underMouse() && cell.contains(mouse))
            painter.fillRect(cell.adjusted(0, 0, 0, -1), t.hover);
        const QFont font = tabFont(chosen);
        const int baseline = baselineOf(cell);
        painter.setFont(font);
        painter.setPen(chosen ? t.ink : t.ink2);
        painter.drawText(QPoint(cell.left() + leftOf(tab), baseline), tabText(tab));
        if (count(tab) >= 0) {
            const int x = cell.left() + leftOf(tab) + QFontMetrics(font).horizontalAdvance(tabText(tab)) + px(6);
            painter.setFont(faceFont(Face::Second));
            painter.setPen(t.ink3);
            painter.drawText(QPoint(x, baseline), formatter().count(count(tab)));
        }
        if (chosen)
            painter.fillRect(
                QRect(cell.left() + leftOf(tab), cell.bottom() - px(2) + 1, cell.width() - leftOf(tab) - px(10), px(2)),
                t.ink);
        if (chosen && hasFocus())
            drawRing(painter, cell.adjusted(px(2), px(2), -px(2), -px(3)), px(2), px(4), t.focus);
    }
}

} // namespace tekil::ui
