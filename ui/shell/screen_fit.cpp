#include "ui/shell/screen_fit.h"

#include <QEvent>
#include <QScreen>
#include <QWidget>
#include <QWindow>

#include <algorithm>

namespace tekil::ui {

namespace {

void fitFrame(QWidget* window)
{
    if (window->isMaximized() || window->isFullScreen())
        return;
    const QRect fitted = fittedToScreen(window->geometry(), window->windowHandle()->frameMargins(),
                                        window->screen()->availableGeometry(), window->minimumSize());
    if (fitted != window->geometry())
        window->setGeometry(fitted);
}

class FirstExposure : public QObject {
public:
    explicit FirstExposure(QWidget* window) : QObject(window), m_window(window)
    {
        window->windowHandle()->installEventFilter(this);
    }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (event->type() == QEvent::Expose && m_window->windowHandle()->isExposed()) {
            watched->removeEventFilter(this);
            QMetaObject::invokeMethod(m_window, [window = m_window] { fitFrame(window); }, Qt::QueuedConnection);
            deleteLater();
        }
        return false;
    }

private:
    QWidget* m_window;
};

} // namespace

QRect fittedToScreen(const QRect& client, const QMargins& frame, const QRect& available, QSize minimum)
{
    const QRect room = available.marginsRemoved(frame);
    const QSize size = client.size().boundedTo(room.size()).expandedTo(minimum);
    return {QPoint(std::max(room.left(), std::min(client.left(), room.right() + 1 - size.width())),
                   std::max(room.top(), std::min(client.top(), room.bottom() + 1 - size.height()))),
            size};
}

void fitToScreen(QWidget* window)
{
    window->resize(window->size().boundedTo(window->screen()->availableSize()));
    window->createWinId();
    new FirstExposure(window);
}

} // namespace tekil::ui
