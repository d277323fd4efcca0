// Queues the call with which a worker ends its own thread.
#pragma once

#include <QObject>

#include <functional>
#include <memory>
#include <mutex>

namespace tekil::ui {

// Qt queues a call and then wakes the thread's event dispatcher, without a lock. A thread that is already awake could
// end in between and delete its dispatcher, so the call waits until the caller has returned from Qt.
template <class Object, class Call>
void queueLastCall(Object* worker, Call call)
{
    const auto queueing = std::make_shared<std::mutex>();
    const std::lock_guard lock(*queueing);
    QMetaObject::invokeMethod(
        worker,
        [worker, queueing, call = std::move(call)] {
            const std::lock_guard queued(*queueing);
            std::invoke(call, worker);
        },
        Qt::QueuedConnection);
}

} // namespace tekil::ui
