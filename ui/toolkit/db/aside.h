// Work that waits for a disk or counts through megabytes, done away from the GUI thread.
#pragma once

#include <QCoreApplication>
#include <QPointer>
#include <QThreadPool>

#include <utility>

namespace tekil::ui {

// Runs `work` on a thread of the pool, and gives its result to `then` on the GUI thread unless `context` is gone by
// then. `work` owns what it reads: nothing of the window's. QFuture::then() would need a context that outlives the
// work.
template <typename Work, typename Then>
void workAside(Work work, QObject* context, Then then)
{
    QThreadPool::globalInstance()->start(
        [work = std::move(work), context = QPointer<QObject>(context), then = std::move(then)]() mutable {
            QMetaObject::invokeMethod(
                QCoreApplication::instance(),
                [result = work(), context = std::move(context), then = std::move(then)]() mutable {
                    if (context)
                        then(std::move(result));
                },
                Qt::QueuedConnection);
        });
}

} // namespace tekil::ui
