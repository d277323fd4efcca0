// Sends a file to the database in pieces: read, hashed and sent on a thread of its own, whatever its size. What was
// sent stays there when the connection is lost, and the rest follows when it is back.
#pragma once

#include "ui/toolkit/db/connection.h"

#include <QJsonObject>
#include <QObject>
#include <QTimer>

#include <atomic>
#include <chrono>

namespace tekil::ui {

struct FileProgress {
    enum class Phase : std::uint8_t { Reading, Sending, Proving, Waiting }; // Waiting: for the connection
    Phase phase = Phase::Reading;
    qint64 doneBytes = 0, totalBytes = 0;
};

struct FileEnd {
    enum class Kind : std::uint8_t {
        Whole,      // all of it is there: the answer's facts have its uploadId
        Refused,    // the database does not take it: the answer says why
        Unreadable, // the file cannot be read: `detail` in the system's words
        Failed,     // an error of the database: `detail`
        Cancelled,
    };
    Kind kind = Kind::Cancelled;
    QString name; // the path's last part
    qint64 bytes = 0;
    QJsonObject answer;
    QString detail;
};

// Lives in its own thread; only wire(), busySince() and stop() may be used from another.
class FileWorker : public QObject {
    Q_OBJECT
public:
    FileWorker(const Profile& profile, const QString& password) : m_profile(profile), m_password(password) {}

    Wire& wire() { return *m_wire; }
    std::chrono::nanoseconds busySince() const { return std::chrono::nanoseconds(m_busySince.load()); }
    // Everything up to this number is over.
    void stop(quint64 upTo) { m_stopped = upTo; }

    void run(quint64 id, const QString& path);
    void end();

Q_SIGNALS:
    void progressed(quint64 id, const tekil::ui::FileProgress& progress);
    void ended(quint64 id, const tekil::ui::FileEnd& end);

private:
    struct Sending;
    bool isStopped(quint64 id) const { return m_stopped.load() >= id; }
    bool hash(Sending& sending);
    void tell(Sending& sending, FileProgress::Phase phase, qint64 doneBytes);
    // The function's answer, asked for again until there is one; nothing where it was stopped or failed for good.
    std::optional<QJsonObject> call(Sending& sending, const Query& query);
    std::optional<Error> attempt(const Query& query, QJsonObject& answer);
    bool send(Sending& sending);
    bool sendPieces(Sending& sending, const QJsonObject& standing);

    Profile m_profile;
    QString m_password;
    std::shared_ptr<Wire> m_wire = std::make_shared<Wire>();
    std::unique_ptr<Connection> m_connection; // only while a file is sent
    std::atomic<quint64> m_stopped{0};
    std::atomic<std::int64_t> m_busySince{0};
};

// One file at a time.
class FileSender : public QObject {
    Q_OBJECT
public:
    FileSender(const Profile& profile, const QString& password, QObject* parent);
    ~FileSender() override; // waits for nothing

    void send(const QString& path); // the one before is cancelled, and tells nothing any more
    void cancel();
    bool isSending() const { return m_sending; }

Q_SIGNALS:
    void progressed(const tekil::ui::FileProgress& progress);
    void ended(const tekil::ui::FileEnd& end);

private:
    void watch();

    FileWorker* m_worker;
    quint64 m_id = 0;
    bool m_sending = false;
    QTimer m_watch;
};

} // namespace tekil::ui
