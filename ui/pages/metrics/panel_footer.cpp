#include "ui/pages/metrics/panel_footer.h"

namespace tekil::ui::metrics {

PanelFooter::PanelFooter(QWidget* panel, QWidget* content)
    : row(new QHBoxLayout), text(new Label({}, Face::Second, QFont::Normal, Ink::Second)), action(new Button({}))
{
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(content, 1);
    row->setContentsMargins(px(16), px(6), px(16), px(6));
    row->setSpacing(px(12));
    text->setElided(true);
    row->addWidget(text, 1);
    row->addWidget(action);
    column->addLayout(row);
}

} // namespace tekil::ui::metrics
