// A session's standby. It compares the two servers' WAL positions every second, and decides which reads may go there.
#pragma once

#include "ui/toolkit/db/wal_position.h"
#include "ui/toolkit/db/worker.h"

#include <QTimer>

#include <deque>

namespace tekil::ui {

struct StandbyState {
    enum class Kind : std::uint8_t {
        None, // the session has no standby
        Checking,
        Reading, // in every other state, all reads go to the primary
        Lagging,
        Lost,
        Unrelated, // the server is no standby of this database
    };
    Kind kind = Kind::None;
    std::chrono::seconds lag{0}; // zero unless it is long enough to matter
    QString detail = {}; // Lost: the server's or libpq's message
};

class Standby : public QObject {
    Q_OBJECT
public:
    Standby(const Profile& profile, const QString& password, QObject* parent);
    ~Standby() override; // waits for nothing

    const StandbyState& state() const { return m_state; }
    void setWatching(bool watching);

    bool mayRead(const QVector<Query>& queries) const;
    // The response arrives as answered().
    void read(const Request& request);
    void cancel(quint64 id);

    // Reads stay on the primary while the operator's change is pending, and then until the standby has replayed it.
    void noteOwnChange(bool isPending);
    void noteNotification();

Q_SIGNALS:
    void answered(const tekil::ui::Answer& answer);
    void stateChanged();
    void caughtUp(); // it has replayed a notified change that an earlier read may have missed

private:
    using Time = std::chrono::nanoseconds; // since boot
    struct Sample {
        Time at;
        std::int64_t bytes;
    };

    void probe();
    void onPrimary(const Answer& answer);
    void onStandby(const Answer& answer);
    void compare(const WalPosition& standby);
    void giveUp(StandbyState::Kind kind, const QString& detail = {});

    Worker* m_primary; // only for its WAL position
    Worker* m_standby; // reads and probes share a connection, so that both reach the same one of several hosts
    QTimer m_timer;
    StandbyState m_state{.kind = StandbyState::Kind::Checking};
    WalPosition m_standbyPosition;
    std::deque<Sample> m_ahead; // the primary's positions that the standby has not reached, oldest first
    std::optional<Time> m_probeBegan;
    std::optional<Time> m_hasCommitsUntil;
    std::optional<Time> m_missedChangeAt;
    Time m_ownChangeAt{0}, m_notifiedAt{0};
    bool m_isChangePending = false;
};

} // namespace tekil::ui
