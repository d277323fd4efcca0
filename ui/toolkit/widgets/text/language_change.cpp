#include "ui/toolkit/widgets/text/language_change.h"

#include <QEvent>

namespace tekil::ui {

void onLanguageChange(QWidget* widget, std::function<void()> handler)
{
    struct Filter : QObject {
        using QObject::QObject;
        bool eventFilter(QObject* /*watched*/, QEvent* event) override
        {
            if (event->type() == QEvent::LanguageChange)
                run();
            return false;
        }
        std::function<void()> run;
    };
    auto* filter = new Filter(widget);
    filter->run = std::move(handler);
    widget->installEventFilter(filter);
}

} // namespace tekil::ui
