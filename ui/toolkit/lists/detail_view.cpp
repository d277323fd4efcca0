#include "ui/toolkit/lists/detail_view.h"

#include <QScrollArea>
#include <QScrollBar>

namespace tekil::ui {

void scrollToTop(QWidget* view)
{
    for (const QScrollArea* area : view->findChildren<QScrollArea*>())
        area->verticalScrollBar()->setValue(0);
}

} // namespace tekil::ui
