// A worker's thread does not end while the caller is still waking it.
#include "tests/support/test_main.h"
#include "ui/toolkit/db/last_call.h"

#include <QAbstractEventDispatcher>
#include <QThread>

namespace {

// Always awake, and lets the test act while another thread is inside wakeUp().
class BusyDispatcher : public QAbstractEventDispatcher {
public:
    explicit BusyDispatcher(const std::function<void()>& onWake) : m_onWake(onWake) {}

    bool processEvents(QEventLoop::ProcessEventsFlags) override
    {
        QCoreApplication::sendPostedEvents();
        QThread::msleep(1);
        return true;
    }
    void wakeUp() override
    {
        if (QThread::currentThread() == qApp->thread() && m_onWake)
            m_onWake();
    }
    void interrupt() override {}
    void registerSocketNotifier(QSocketNotifier*) override {}
    void unregisterSocketNotifier(QSocketNotifier*) override {}
    void registerTimer(int, qint64, Qt::TimerType, QObject*) override {}
    bool unregisterTimer(int) override { return false; }
    bool unregisterTimers(QObject*) override { return false; }
    QList<TimerInfo> registeredTimers(QObject*) const override { return {}; }
    int remainingTime(int) override { return -1; }

private:
    const std::function<void()>& m_onWake;
};

} // namespace

class LastCallTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theDispatcherOutlivesItsWaking()
    {
        std::function<void()> onWake;
        QThread thread;
        thread.setEventDispatcher(new BusyDispatcher(onWake));
        QObject worker;
        worker.moveToThread(&thread);
        thread.start();
        bool outlived = false;
        onWake = [&] { outlived = !thread.wait(200); };
        tekil::ui::queueLastCall(&worker, [](QObject*) { QThread::currentThread()->quit(); });
        QVERIFY(thread.wait(30'000));
        QVERIFY(outlived);
    }
};

TEKIL_TEST(LastCallTest)

#include "last_call_test.moc"
