// Holds back the repaints of windows, which cost far more than the input that causes them. Layouts still run.
#pragma once

#include <QCoreApplication>
#include <QScopedValueRollback>
#include <QWidget>

namespace tekil::test::walk {

class PaintGate : public QObject {
public:
    void hold(QWidget* window) { window->installEventFilter(this); }
    void paint(QWidget* window)
    {
        const QScopedValueRollback open(m_isOpen, true);
        QEvent request(QEvent::UpdateRequest);
        QCoreApplication::sendEvent(window, &request);
    }

private:
    bool eventFilter(QObject* /*window*/, QEvent* event) override
    {
        return event->type() == QEvent::UpdateRequest && !m_isOpen;
    }

    bool m_isOpen = false;
};

} // namespace tekil::test::walk
