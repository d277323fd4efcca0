// A figure or line of the Overview that opens what it is about. A subclass paints its text.
#pragma once

#include "ui/toolkit/widgets/theme/theme.h"

#include <QAbstractButton>

namespace tekil::ui::overview {

class LinkButton : public QAbstractButton {
    Q_OBJECT
public:
    LinkButton();

protected:
    virtual void paintText(QPainter& painter, const QRect& area, const Tokens& tokens) const = 0;
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
};

} // namespace tekil::ui::overview
