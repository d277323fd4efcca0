// Sends once and never again by itself. What it does not know it asks, and it asks only when the lost connection is
// over.
#include "ui/toolkit/db/act_worker.h"

#include "core/base/clock.h"
#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

#include <QCoreApplication>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSettings>
#include <QThread>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

const QString kNotes = u"acts"_s;

// A process by its number, its start and that of the computer: numbers come again, above all after a crash.
QString markOf(qint64 pid)
{
    QFile boot(u"/proc/sys/kernel/random/boot_id"_s), stat(u"/proc/%1/stat"_s.arg(pid));
    if (!boot.open(QIODevice::ReadOnly) || !stat.open(QIODevice::ReadOnly))
        return {};
    constexpr int kStart = 19; // after the name, which may have any character: state, parent, …, start
    const QByteArray text = stat.readAll();
    const QList<QByteArray> words = text.mid(text.lastIndexOf(')') + 2).split(' ');
    return QString::number(pid) + u' ' + QString::fromLatin1(words.value(kStart) + ' ' + boot.readAll().trimmed());
}

// A note is written before the first byte of an act, and goes when its end is known.
void writeNote(const ActJob& job, const QString& place, const ServerProcess& process)
{
    QSettings settings;
    settings.beginGroup(kNotes + u'/' + job.id);
    settings.setValue(u"what"_s, job.what);
    settings.setValue(u"place"_s, place);
    settings.setValue(u"pid"_s, qlonglong(process.pid));
    settings.setValue(u"startedUs"_s, qlonglong(process.startedUs));
    settings.setValue(u"sentAtUs"_s, qlonglong(wallClockUs()));
    settings.setValue(u"by"_s, markOf(QCoreApplication::applicationPid()));
    settings.endGroup();
    settings.sync();
}

void dropNote(const QString& id)
{
    QSettings settings;
    settings.remove(kNotes + u'/' + id);
    settings.sync();
}

// A console that still runs asks for its acts itself.
bool isOfLivingConsole(const QString& mark)
{
    return !mark.isEmpty() && markOf(mark.section(u' ', 0, 0).toLongLong()) == mark;
}

class Busy {
public:
    explicit Busy(std::atomic<std::int64_t>& since) : m_since(since) { m_since = bootTime().count(); }
    ~Busy() { m_since = 0; }
    Busy(const Busy&) = delete;
    Busy& operator=(const Busy&) = delete;

private:
    std::atomic<std::int64_t>& m_since;
};

} // namespace

ActWorker::ActWorker(const Profile& profile, const QString& password) : m_profile(profile), m_password(password) {}

// Nothing, and the report says why, where there is no connection.
Connection* ActWorker::connected(ActReport& report)
{
    closeWhenIdle();
    if (m_connection && m_connection->isOpen())
        return m_connection.get();
    m_connection = std::make_unique<Connection>(m_profile, m_password, u"acts"_s, m_wire, Access::Acts);
    if (const std::optional<OpenError> error = m_connection->open()) {
        report.error = Error{ErrorCode::DatabaseUnavailable, error->detail.toStdString()};
        return nullptr;
    }
    const Result<Rows> self = m_connection->run(statement(sql::console::actions::connection));
    if (!self || self->isEmpty()) {
        report.error = self ? Error{ErrorCode::DatabaseUnavailable, "the connection does not know itself"}
                            : self.error();
        m_connection.reset();
        return nullptr;
    }
    m_process = {self->front().int64(0), self->front().int64(1)};
    m_place = self->front().text(2);
    return m_connection.get();
}

// What waits already goes over the same connection; after the last one it is closed.
void ActWorker::closeWhenIdle()
{
    QMetaObject::invokeMethod(
        this,
        [this, use = ++m_uses] {
            if (use == m_uses)
                m_connection.reset();
        },
        Qt::QueuedConnection);
}

ActReport ActWorker::attempt(const ActJob& job)
{
    ActReport report;
    report.id = job.id;
    report.kind = ActReport::Kind::NotSent;
    Connection* connection = connected(report);
    if (!connection)
        return report;
    report.process = m_process;
    writeNote(job, m_place, m_process);
    m_noted << job.id;
    const Result<Rows> rows = connection->run(job.query);
    if (rows && !rows->isEmpty()) {
        report.kind = ActReport::Kind::Answered;
        report.json = rows->front().text(0);
        return report;
    }
    report.error = rows ? Error{ErrorCode::StatementFailed, "the function answered nothing"} : rows.error();
    report.kind = ActReport::Kind::Failed;
    if (report.error->code == ErrorCode::DatabaseUnavailable) {
        report.kind = ActReport::Kind::InDoubt;
        m_connection.reset();
    }
    return report;
}

void ActWorker::run(const ActJob& job)
{
    const Busy busy(m_busySince);
    tell(attempt(job));
}

// A statement that was sent may run, or lie in a wire, longer than the connection that sent it: first nothing of it may
// be left, then its absence means that it never arrived.
ActReport ActWorker::inquire(Connection& connection, const QString& id, const ServerProcess& process)
{
    ActReport report;
    report.id = id;
    report.kind = ActReport::Kind::NotAsked;
    report.process = process;
    if (process.pid != 0) {
        const Result<Rows> left = connection.run(
            statement(sql::console::actions::endConnection,
                      {{u":pid"_s, qlonglong(process.pid)}, {u":started_us"_s, qlonglong(process.startedUs)}}));
        if (!left) {
            report.error = left.error();
            return report;
        }
        if (!left->isEmpty() && left->front().boolean(0))
            return report;
    }
    const Result<Rows> rows = connection.run(statement(sql::console::actions::act, {{u":client_action_id"_s, id}}));
    if (!rows || rows->isEmpty()) {
        report.error = rows ? Error{ErrorCode::StatementFailed, "the function answered nothing"} : rows.error();
        return report;
    }
    report.json = rows->front().text(0);
    const QString outcome = QJsonDocument::fromJson(report.json.toUtf8()).object().value(u"outcome"_s).toString();
    report.kind = outcome == u"never_arrived"_s ? ActReport::Kind::NeverArrived : ActReport::Kind::Answered;
    return report;
}

void ActWorker::ask(const QString& id, const ServerProcess& process)
{
    const Busy busy(m_busySince);
    ActReport report;
    report.id = id;
    report.kind = ActReport::Kind::NotAsked;
    report.process = process;
    if (Connection* connection = connected(report))
        report = inquire(*connection, id, process);
    tell(report);
}

void ActWorker::recall()
{
    QSettings settings;
    settings.beginGroup(kNotes);
    const QStringList ids = settings.childGroups();
    if (ids.isEmpty())
        return;
    const Busy busy(m_busySince);
    ActReport none;
    Connection* connection = connected(none);
    if (!connection)
        return;
    for (const QString& id : ids) {
        settings.beginGroup(id);
        const bool ours = settings.value(u"place"_s).toString() == m_place
                          && !isOfLivingConsole(settings.value(u"by"_s).toString());
        const ServerProcess process{settings.value(u"pid"_s).toLongLong(), settings.value(u"startedUs"_s).toLongLong()};
        const QString what = settings.value(u"what"_s).toString();
        const std::int64_t sentAtUs = settings.value(u"sentAtUs"_s).toLongLong();
        settings.endGroup();
        if (!ours)
            continue;
        ActReport report = inquire(*connection, id, process);
        report.what = what;
        report.sentAtUs = sentAtUs;
        tell(report);
    }
}

void ActWorker::tell(const ActReport& report)
{
    if (report.kind != ActReport::Kind::InDoubt && report.kind != ActReport::Kind::NotAsked
        && report.kind != ActReport::Kind::NotSent)
        dropNote(report.id);
    Q_EMIT reported(report);
}

// What is still in doubt is left to whoever signs in next.
void ActWorker::end()
{
    QSettings settings;
    for (const QString& id : std::as_const(m_noted))
        if (settings.contains(kNotes + u'/' + id + u"/by"_s))
            settings.setValue(kNotes + u'/' + id + u"/by"_s, QString());
    m_connection.reset();
    QThread::currentThread()->quit();
}

} // namespace tekil::ui
