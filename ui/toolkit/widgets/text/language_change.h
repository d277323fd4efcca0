// Lets a widget renew its texts when the language changes.
#pragma once

#include <QWidget>

#include <functional>

namespace tekil::ui {

// `handler` runs before the widget's children get the event.
void onLanguageChange(QWidget* widget, std::function<void()> handler);

} // namespace tekil::ui
