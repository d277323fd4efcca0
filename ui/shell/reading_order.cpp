// Qt keeps the order in which widgets were made, and lists, causes and rails are made anew while people work. So it is
// found when Tab is pressed: as layouts say it, and by place where there is no layout.
#include "ui/shell/reading_order.h"

#include <QLayout>
#include <QSplitter>

#include <algorithm>
#include <utility>

namespace tekil::ui {

namespace {

void addOf(const QLayout* layout, QVector<QWidget*>& widgets)
{
    for (int i = 0; i < layout->count(); ++i) {
        QLayoutItem* item = layout->itemAt(i);
        if (QWidget* widget = item->widget())
            widgets << widget;
        else if (const QLayout* inner = item->layout())
            addOf(inner, widgets);
    }
}

QVector<QWidget*> childrenInOrder(const QWidget* parent)
{
    QVector<QWidget*> widgets;
    if (const auto* splitter = qobject_cast<const QSplitter*>(parent)) {
        for (int i = 0; i < splitter->count(); ++i)
            widgets << splitter->widget(i);
        return widgets;
    }
    if (parent->layout())
        addOf(parent->layout(), widgets);
    QVector<QWidget*> others;
    for (QWidget* child : parent->findChildren<QWidget*>(Qt::FindDirectChildrenOnly))
        if (!child->isWindow() && !widgets.contains(child))
            others << child;
    if (!parent->property("keepsTabOrder").toBool())
        std::sort(others.begin(), others.end(), [](const QWidget* a, const QWidget* b) {
            return std::pair(a->y(), a->x()) < std::pair(b->y(), b->x());
        });
    return widgets + others;
}

void addStops(QWidget* widget, QVector<QWidget*>& stops)
{
    if (!widget->isVisible() || !widget->isEnabled())
        return;
    if ((widget->focusPolicy() & Qt::TabFocus) == Qt::TabFocus && !widget->focusProxy())
        stops << widget;
    for (QWidget* child : childrenInOrder(widget))
        addStops(child, stops);
}

} // namespace

bool focusInReadingOrder(QWidget* frame, bool next)
{
    QVector<QWidget*> stops;
    addStops(frame, stops);
    if (stops.isEmpty())
        return false;
    const qsizetype count = stops.size(), now = stops.indexOf(frame->focusWidget());
    const qsizetype to = now < 0 ? (next ? 0 : count - 1) : (now + (next ? 1 : count - 1)) % count;
    stops.at(to)->setFocus(next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
    return true;
}

// Whoever has the focus asks its parents, up to here, where Tab goes.
bool ReadingFrame::focusNextPrevChild(bool next)
{
    return focusInReadingOrder(this, next);
}

} // namespace tekil::ui
