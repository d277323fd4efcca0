#include "tests/ui/walk/input.h"

#include <QApplication>
#include <QPointer>
#include <QTest>
#include <QWindow>

namespace tekil::test::walk {

namespace {

// QTest's own functions run the event loop after each event, which repaints and may delete the window that they use.
class Mouse {
public:
    Mouse(const QWidget* widget, Qt::MouseButton button, Qt::KeyboardModifiers modifiers)
        : m_window(widget->window()->windowHandle()), m_origin(widget->mapTo(widget->window(), QPoint())),
          m_button(button), m_modifiers(modifiers)
    {
        QTest::lastMouseTimestamp += QTest::mouseDoubleClickInterval;
    }

    void send(QEvent::Type type, QPoint at)
    {
        if (type != QEvent::MouseMove)
            m_held = type == QEvent::MouseButtonPress ? m_button : Qt::NoButton;
        if (m_window && (m_window->isVisible() || type == QEvent::MouseButtonRelease))
            qt_handleMouseEvent(m_window, m_origin + at, m_window->mapToGlobal(m_origin + at), m_held,
                                type == QEvent::MouseMove ? Qt::NoButton : m_button, type, m_modifiers,
                                ++QTest::lastMouseTimestamp);
    }

private:
    QPointer<QWindow> m_window;
    QPoint m_origin;
    Qt::MouseButton m_button, m_held = Qt::NoButton;
    Qt::KeyboardModifiers m_modifiers;
};

void sendKey(const QWidget* widget, QKeyCombination key, const QString& text)
{
    const QPointer<QWindow> window = widget->window()->windowHandle();
    for (const QEvent::Type type : {QEvent::KeyPress, QEvent::KeyRelease})
        if (window)
            qt_handleKeyEvent(window, type, key.key(), key.keyboardModifiers(), text);
}

} // namespace

void runEvents()
{
    QCoreApplication::processEvents();
    QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
}

void drag(QWidget* widget, QPoint from, QPoint to, Qt::MouseButton button, Qt::KeyboardModifiers modifiers)
{
    Mouse mouse(widget, button, modifiers);
    mouse.send(QEvent::MouseMove, from);
    mouse.send(QEvent::MouseButtonPress, from);
    if (to != from) {
        runEvents(); // results arrive while the button is held
        mouse.send(QEvent::MouseMove, to);
    }
    mouse.send(QEvent::MouseButtonRelease, to);
}

void clickAt(QWidget* widget, QPoint at, Qt::MouseButton button, Qt::KeyboardModifiers modifiers)
{
    drag(widget, at, at, button, modifiers);
}

void doubleClickAt(QWidget* widget, QPoint at)
{
    const QPointer<QWidget> target = widget;
    Mouse mouse(widget, Qt::LeftButton, {});
    for (int i = 0; i < 2 && target && target->isVisible(); ++i) {
        mouse.send(QEvent::MouseButtonPress, at);
        mouse.send(QEvent::MouseButtonRelease, at);
    }
}

void hover(QWidget* widget, QPoint at)
{
    const QPointer<QWidget> target = widget;
    QHelpEvent help(QEvent::ToolTip, at, widget->mapToGlobal(at));
    Mouse(widget, Qt::NoButton, {}).send(QEvent::MouseMove, at);
    if (target)
        QCoreApplication::sendEvent(target, &help);
}

void turnWheel(QWidget* widget, QPoint at, int notches)
{
    QWheelEvent wheel(at, widget->mapToGlobal(at), {}, {0, notches * QWheelEvent::DefaultDeltasPerStep}, {}, {},
                      Qt::NoScrollPhase, false);
    QCoreApplication::sendEvent(widget, &wheel);
}

void pressKey(QWidget* widget, QKeyCombination key)
{
    const bool isCharacter = key.key() <= Qt::Key_Z && key.keyboardModifiers() == Qt::NoModifier;
    sendKey(widget, key, isCharacter ? QString(QChar(key.key()).toLower()) : QString());
}

void replaceText(QWidget* field, const QString& text)
{
    const QPointer<QWidget> target = field;
    const auto type = [&](QKeyCombination key, const QString& characters) {
        if (target && target->isVisible())
            sendKey(target, key, characters);
    };
    field->setFocus();
    type(Qt::CTRL | Qt::Key_A, {});
    type(Qt::Key_Backspace, {});
    // The first character alone, for completers and validators, and the rest at once.
    for (const QString& part : {text.left(1), text.mid(1)})
        if (!part.isEmpty())
            type(Qt::Key_unknown, part);
}

} // namespace tekil::test::walk
