#include "ui/toolkit/widgets/theme/broadcast.h"

#include <QCoreApplication>
#include <QPointer>

namespace tekil::ui {

void broadcast(const QWidgetList& widgets, QEvent::Type change)
{
    const QList<QPointer<QWidget>> guarded(widgets.begin(), widgets.end());
    for (const QPointer<QWidget>& widget : guarded) {
        QEvent event(change);
        if (widget)
            QCoreApplication::sendEvent(widget, &event);
    }
}

} // namespace tekil::ui
