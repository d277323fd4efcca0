// What a person does, sent once: each act has an id before it is sent, and a lost answer is asked for, never guessed.
#pragma once

#include "ui/toolkit/db/act_worker.h"

#include <QHash>
#include <QJsonObject>
#include <QPointer>
#include <QTimer>

#include <functional>

namespace tekil::ui {

// A statement of sql/console/actions, all values bound but ":client_action_id".
struct Act {
    Query query;
    QString what; // its name, which messages quote: "snooze the alarm …"
    QString done = {}; // a sentence for its success, where the operator sees one
};

struct ActState {
    enum class Kind : std::uint8_t {
        Sending,
        Checking,     // no answer came: whether it was done is not known, and is being asked
        Answered,     // done or refused: `answer` says
        Failed,       // the database raised an error: nothing was done
        NotSent,      // no connection: nothing was done, the same act may be sent
        NeverArrived, // asked, and nothing was done: the same act may be sent again
    };
    Kind kind = Kind::Sending;
    QString id; // the client action id
    QString what, done;
    std::int64_t sentAtUs = 0; // this machine's clock
    QJsonObject answer;
    std::optional<Error> error;
    bool ofAnotherRun = false; // left in doubt by a run of the program that is over: it cannot be sent again

    bool isOver() const { return kind != Kind::Sending && kind != Kind::Checking; }
    bool maySendAgain() const { return (kind == Kind::NotSent || kind == Kind::NeverArrived) && !ofAnotherRun; }
};

class Acts : public QObject {
    Q_OBJECT
public:
    using Then = std::function<void(const ActState&)>;

    Acts(const Profile& profile, const QString& password, QObject* parent);
    ~Acts() override; // waits for nothing: an act under way goes on, and its note stays until its end is known

    // Sends it. `then` is called at each change of its state, unless `context` is gone.
    QString submit(const Act& act, QObject* context, Then then);
    // The same act under the same id; only where it maySendAgain().
    void sendAgain(const QString& id);
    // Its maker has seen what became of it.
    void dismiss(const QString& id);

    const ActState* find(const QString& id) const;
    // Those whose end is not known or has not been seen where it was sent, the oldest first.
    QVector<ActState> unsettled() const;

    bool isIdle() const
    {
        return std::ranges::all_of(m_open, [](const Open& open) { return open.state.isOver(); });
    }

    void setConnected(bool connected); // the session's: asks at once what is in doubt

Q_SIGNALS:
    void changed();
    void ended(); // something was answered: what is shown may be old

private:
    struct Open {
        ActState state;
        ActJob job;
        QPointer<QObject> context;
        Then then;
        ServerProcess process;
    };

    void send(Open& open);
    void take(const ActReport& report);
    void askAll();
    void watch();

    ActWorker* m_worker;
    QHash<QString, Open> m_open;
    QTimer m_again; // asks again for what is in doubt
    QTimer m_watch;
    int m_tries = 0;
    bool m_connected = false;
    bool m_recalled = false;
};

} // namespace tekil::ui
