// Keeps a new window on its screen, title bar and borders included.
#pragma once

#include <QMargins>
#include <QRect>

class QWidget;

namespace tekil::ui {

// The client area, shrunk and moved so that its frame lies within `available`. The title bar wins if `minimum` is too
// large.
QRect fittedToScreen(const QRect& client, const QMargins& frame, const QRect& available, QSize minimum);

// Fits the window now, and again when it first appears: only then has the window manager given it a frame.
void fitToScreen(QWidget* window);

} // namespace tekil::ui
