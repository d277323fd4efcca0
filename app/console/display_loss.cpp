#include "app/console/display_loss.h"

#include <QCoreApplication>
#include <QThread>
#include <spdlog/spdlog.h>
#include <unistd.h>

#include <utility>

namespace tekil::console {

namespace {

std::function<void()>& pendingShutdown()
{
    static std::function<void()> shutDown;
    return shutDown;
}

// Ends with _exit, because static destructors would run under the threads that are still alive.
void shutDownIfGuarded()
{
    const std::function<void()> shutDown = std::exchange(pendingShutdown(), {});
    if (!shutDown)
        return;
    spdlog::warn("the display connection was lost; shutting down");
    shutDown();
    ::_exit(0);
}

// Qt's X11 plugin, Xlib and the session manager's library call exit(). It destroys the calling thread's thread-local
// objects before any static one, so the engine is still intact here; an atexit handler would come too late.
struct ExitWatch {
    ~ExitWatch() { shutDownIfGuarded(); }
};

QtMessageHandler previousHandler = nullptr;

// Qt's Wayland plugin logs a message and calls _exit(), possibly on its event thread.
void watchMessages(QtMsgType type, const QMessageLogContext& context, const QString& message)
{
    previousHandler(type, context, message);
    if (!message.startsWith(u"The Wayland connection") || !qApp)
        return;
    const bool isGuiThread = QThread::currentThread() == qApp->thread();
    QMetaObject::invokeMethod(qApp, &shutDownIfGuarded,
                              isGuiThread ? Qt::DirectConnection : Qt::BlockingQueuedConnection);
}

} // namespace

DisplayLossGuard::DisplayLossGuard(std::function<void()> shutDown)
{
    pendingShutdown() = std::move(shutDown);
    thread_local const ExitWatch watch;
    previousHandler = qInstallMessageHandler(&watchMessages);
}

DisplayLossGuard::~DisplayLossGuard()
{
    qInstallMessageHandler(previousHandler);
    pendingShutdown() = {};
}

} // namespace tekil::console
