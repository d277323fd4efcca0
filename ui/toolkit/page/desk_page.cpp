#include "ui/toolkit/page/desk_page.h"

#include <QPainter>

namespace tekil::ui {

DeskPage::DeskPage(QWidget* parent) : QWidget(parent)
{
    connect(this, &DeskPage::inspectorWanted, this, [this](bool shown) { m_showsInspector = shown; });
}

void DeskPage::paintEvent(QPaintEvent*)
{
    QPainter(this).fillRect(rect(), tokensFor(this).base);
}

} // namespace tekil::ui
