#include "ui/pages/overview/link_button.h"

#include <QKeyEvent>
#include <QPainter>

namespace tekil::ui::overview {

LinkButton::LinkButton()
{
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setCursor(Qt::PointingHandCursor);
}

void LinkButton::paintEvent(QPaintEvent*)
{
    const Tokens& tokens = tokensFor(this);
    QPainter painter(this);
    if (underMouse())
        painter.fillRect(rect(), tokens.hover);
    paintText(painter, rect().adjusted(px(16), 0, -px(14), 0), tokens);
    if (hasFocus())
        drawRing(painter, rect(), px(2), px(4), tokens.focus);
}

void LinkButton::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QAbstractButton::keyPressEvent(event);
}

} // namespace tekil::ui::overview
