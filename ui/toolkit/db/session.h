// One operator's login: what pages ask, what state the connection is in, and when something changed.
#pragma once

#include "ui/toolkit/db/acts.h"
#include "ui/toolkit/db/file_sender.h"
#include "ui/toolkit/db/listener.h"
#include "ui/toolkit/db/standby.h"
#include "ui/toolkit/db/worker.h"

#include <QHash>
#include <QPointer>

#include <array>
#include <functional>

namespace tekil::ui {

// Read: lists and charts, from the standby if there is one. Inspector: the selected record and whatever an action
// depends on, always from the primary; a slow list does not hold it up.
enum class Lane : std::uint8_t { Read, Inspector };

struct ConnectionState {
    enum class Kind : std::uint8_t {
        Connecting,   // the first time
        Live,         // changes are heard
        Polling,      // reading works, hearing does not: asked every two seconds
        Reconnecting, // lost: what is shown is as of dataAsOfUs()
        WrongSchema,
        Refused,
    };
    Kind kind = Kind::Connecting;
    int attempt = 0;               // Reconnecting: the try that comes next
    std::int64_t nextTryAtUs = 0;  // Reconnecting: when, by this machine's clock; 0 while one runs
    std::int64_t lostAtUs = 0;     // Reconnecting: when the loss was noticed
    Refusal refusal = Refusal::None;
    int schemaFound = 0;           // WrongSchema: the database's version
    int schemaOwn = 0;             // WrongSchema: the console's
    QString detail;                // the server's or libpq's own words
    bool reads() const { return kind == Kind::Live || kind == Kind::Polling; }
};

class Session : public QObject {
    Q_OBJECT
public:
    using Then = std::function<void(const Answer&)>;

    // The password is kept in memory as long as the session and its threads live.
    Session(const Profile& profile, const QString& password, QObject* parent = nullptr);
    ~Session() override; // waits for nothing

    // Connects; once.
    void open();
    void retryNow();

    const Profile& profile() const { return m_profile; }
    const ConnectionState& state() const { return m_state; }
    const SessionFacts& facts() const { return m_facts; } // of the last time it was open
    StandbyState standbyState() const { return m_standby ? m_standby->state() : StandbyState(); }

    // Runs the queries, more than one in one snapshot; `then` is called on this thread, unless `context` is gone or the
    // request was cancelled.
    quint64 ask(Lane lane, const QVector<Query>& queries, QObject* context, Then then);
    // Drops the answer, and stops the statement on the server if it runs.
    void cancel(quint64 id);

    // The list that has been read for the longest, and since when by this machine's clock.
    struct RunningRead {
        quint64 id = 0;
        std::int64_t sinceUs = 0;
    };
    std::optional<RunningRead> runningRead() const;
    // Stops the statement on the server as cancel() does, and lets whoever asked know (kStoppedByReader).
    void stop(quint64 id);

    // What the person does; reading goes by ask() alone.
    Acts& acts() { return *m_acts; }
    // Settlement files on their way to the engines.
    FileSender& files() { return *m_files; }

    void setPaused(bool paused);
    bool isIdle() const { return m_waiting.isEmpty() && m_acts->isIdle(); } // no read or action is under way
    bool isPaused() const { return m_paused; }
    // While its window is minimized, a session signals only alarmsChanged() and sends no heartbeat.
    void setMinimized(bool minimized);
    bool isMinimized() const { return m_minimized; }
    // While nobody uses its window, a session signals changes every 2 s instead of every 250 ms.
    void setUnattended(bool unattended) { m_unattended = unattended; }
    std::chrono::milliseconds changeInterval() const;

    // The server's clock, as far as it is known.
    std::int64_t serverNowUs() const;
    // Up to when, by this machine's clock, what is shown is known to be right.
    // Paused, or while a list waits for its answer, that is its last reading; else nothing was signalled until now.
    std::int64_t dataAsOfUs() const;

Q_SIGNALS:
    void stateChanged();
    void changed(); // something may have changed: read again. At most every kFeedMs
    void changedThrottled(); // as changed(), but payments cause it at most once a second
    void workChanged(); // approval requests or cases changed; follows changed()
    void alarmsChanged(); // also while paused or minimized

private:
    friend class Task; // opens its own connections

    struct Waiting {
        Lane lane;
        QPointer<QObject> context;
        Then then;
        std::shared_ptr<std::atomic<bool>> cancelled;
        std::int64_t askedAtUs = 0;
        std::optional<QVector<Query>> onStandby = {}; // kept, to repeat them on the primary
    };

    void connectListener();
    void connectStandby();
    void readFromPrimary(Lane lane, const Request& request);
    void repeatOnPrimary(quint64 id, Waiting& waiting);
    void onStandbyAnswer(const Answer& answer);
    void onStandbyState();
    void interrupt(quint64 id, const Waiting& waiting);
    void setState(const ConnectionState& state);
    void onOpened(const SessionFacts& facts, bool hears);
    void onLost(const QString& why);
    void onWaiting(int attempt, int delayMs, const QString& why);
    void onAnswer(const Answer& answer);
    void onNotified(const QString& topic);
    void onSilence();
    void restartNet();
    void onDoorbell();
    void ring();
    void ringThrottled();
    void watch();
    Worker* worker(Lane lane) const { return m_workers[static_cast<std::size_t>(lane)]; }

    Profile m_profile;
    QString m_password;
    Listener* m_listener;
    std::array<Worker*, 2> m_workers;
    Acts* m_acts;
    FileSender* m_files;
    Standby* m_standby = nullptr;
    ConnectionState m_state;
    SessionFacts m_facts;
    QHash<quint64, Waiting> m_waiting;
    quint64 m_nextId = 1;
    bool m_paused = false;
    bool m_minimized = false, m_unattended = false;
    bool m_workChanged = false, m_alarmsChanged = false, m_throttledChange = false; // since they were last signalled
    bool m_workIsAhead = false; // a change of work may not have reached the standby yet
    std::int64_t m_clockAheadUs = 0; // the server's clock less ours
    std::int64_t m_aliveAtUs = 0;
    std::int64_t m_readAtUs = 0; // when the last list that has come began to be read
    std::chrono::nanoseconds m_heardAt{0};
    std::chrono::nanoseconds m_rangAt{0};
    QTimer m_feed; // one refresh for many notifications
    QTimer m_throttle; // runs for a second after changedThrottled()
    QTimer m_net; // reads again even if nothing was heard
    QTimer m_watch;
};

} // namespace tekil::ui
