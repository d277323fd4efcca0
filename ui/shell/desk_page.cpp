#include "ui/shell/desk_page.h"

#include <QPainter>

namespace tekil::ui {

void DeskPage::paintEvent(QPaintEvent*)
{
    QPainter(this).fillRect(rect(), tokensFor(this).base);
}

} // namespace tekil::ui
