// The thread that acts, over a connection that lives as long as acts wait for it: idle, there is none.
#pragma once

#include "ui/toolkit/db/connection.h"

#include <QObject>

#include <atomic>
#include <chrono>

namespace tekil::ui {

// The server process that works, or worked, for one connection.
struct ServerProcess {
    std::int64_t pid = 0, startedUs = 0; // 0: not known
};

// An act on its way. `query` holds its client action id among its values.
struct ActJob {
    QString id;
    QString what; // one line for people, kept with the note
    Query query;
};

struct ActReport {
    enum class Kind : std::uint8_t {
        Answered,     // json: what the function answered, now or when it was called
        Failed,       // the server raised an error: it wrote nothing
        NotSent,      // there was no connection
        InDoubt,      // it was sent, and no answer came: `process` may still work on it
        NeverArrived, // the database knows nothing of it, and nothing of it is on its way
        NotAsked,     // whether it arrived could not be asked yet
    };
    QString id;
    Kind kind = Kind::NotSent;
    QString json;
    ServerProcess process;
    std::optional<Error> error;
    // Of an act that another run of the program has sent: what its note says.
    QString what;
    std::int64_t sentAtUs = 0;
};

// Lives in its own thread; only wire() and busySince() may be used from another.
class ActWorker : public QObject {
    Q_OBJECT
public:
    ActWorker(const Profile& profile, const QString& password);

    Wire& wire() { return *m_wire; }
    std::chrono::nanoseconds busySince() const { return std::chrono::nanoseconds(m_busySince.load()); }

    // Writes a note of the act, so that a later run can ask for it, then sends it once.
    void run(const ActJob& job);
    // Asks what became of it, after nothing of it can arrive any more.
    void ask(const QString& id, const ServerProcess& process);
    // Reports what another run of the program has left in doubt in this database, as this login.
    void recall();
    void end();

Q_SIGNALS:
    void reported(const tekil::ui::ActReport& report);

private:
    Connection* connected(ActReport& report);
    void closeWhenIdle();
    ActReport attempt(const ActJob& job);
    ActReport inquire(Connection& connection, const QString& id, const ServerProcess& process);
    void tell(const ActReport& report);

    Profile m_profile;
    QString m_password;
    std::shared_ptr<Wire> m_wire = std::make_shared<Wire>();
    std::unique_ptr<Connection> m_connection;
    quint64 m_uses = 0;
    QStringList m_noted; // acts of this worker whose notes may still be there
    QString m_place; // database and login, as the server names them
    ServerProcess m_process;
    std::atomic<std::int64_t> m_busySince{0};
};

} // namespace tekil::ui
