// Announces a change to many widgets.
#pragma once

#include <QEvent>
#include <QWidget>

namespace tekil::ui {

// A widget may respond by rebuilding its contents, so those that are deleted before their turn are skipped.
void broadcast(const QWidgetList& widgets, QEvent::Type change);

} // namespace tekil::ui
