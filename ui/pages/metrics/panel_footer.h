// The bar below a tab of the Metrics page: a line about the selection, and the action for it.
#pragma once

#include "ui/toolkit/widgets/inputs/controls.h"

#include <QBoxLayout>

namespace tekil::ui::metrics {

struct PanelFooter {
    // Lays out the panel with `content` above the footer.
    PanelFooter(QWidget* panel, QWidget* content);

    QHBoxLayout* row;
    Label* text;
    Button* action;
};

} // namespace tekil::ui::metrics
