#include "core/payments/outbox/amqp_watchdog.h"

#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

namespace tekil::messages {

SocketWatchdog::SocketWatchdog(int socket)
    : m_socket(fcntl(socket, F_DUPFD_CLOEXEC, 0)),
      m_task({.name = "amqp watchdog", .period = std::chrono::milliseconds(100)}, [this] { return check(); })
{
    m_task.start();
}

SocketWatchdog::~SocketWatchdog()
{
    m_task.stop();
    if (isWatching())
        close(m_socket);
}

Result<void> SocketWatchdog::check()
{
    if (Clock::now() >= m_deadline.load() && !m_fired.exchange(true))
        shutdown(m_socket, SHUT_RDWR);
    return {};
}

} // namespace tekil::messages
