// Mouse and keyboard input through the window system, so that focus, shortcuts, popups and modality apply as they do
// for a user. Any event may delete the widget that it is aimed at.
#pragma once

#include <QWidget>

namespace tekil::test::walk {

void runEvents(); // one turn of the event loop, with its deferred deletions

void drag(QWidget* widget, QPoint from, QPoint to, Qt::MouseButton button = Qt::LeftButton,
          Qt::KeyboardModifiers modifiers = {});
void clickAt(QWidget* widget, QPoint at, Qt::MouseButton button = Qt::LeftButton, Qt::KeyboardModifiers modifiers = {});
void doubleClickAt(QWidget* widget, QPoint at);
void hover(QWidget* widget, QPoint at); // long enough for a tooltip
void turnWheel(QWidget* widget, QPoint at, int notches);
void pressKey(QWidget* widget, QKeyCombination key); // goes to the focus of the widget's window
void replaceText(QWidget* field, const QString& text);

} // namespace tekil::test::walk
