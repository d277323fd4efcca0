// Every call may be made again: pieces have their number, begin and end an id that is made once.
#include "ui/toolkit/db/file_sender.h"

#include "core/base/clock.h"
#include "core/base/uuid.h"
#include "sql_console.h"
#include "ui/toolkit/db/last_call.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/worker.h"

#include <QCryptographicHash>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QThread>

#include <algorithm>
#include <utility>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

using namespace std::chrono_literals;

constexpr qint64 kRead = 1024 * 1024;
constexpr auto kTellEvery = 100ms;
constexpr auto kFirstPause = 500ms, kLongestPause = 10'000ms, kStep = 100ms;
constexpr auto kSilence = 60s; // a piece on a slow wire, or the server's proof of 128 MiB

QString newId()
{
    return QString::fromStdString(Uuid::next().text());
}

} // namespace

struct FileWorker::Sending {
    quint64 id = 0;
    QFile file;
    FileEnd end;
    QByteArray sha256;
    QString beginId = newId(), endId = newId(), uploadId;
    std::chrono::nanoseconds toldAt{0};
    FileProgress::Phase told = FileProgress::Phase::Proving;
};

void FileWorker::tell(Sending& sending, FileProgress::Phase phase, qint64 doneBytes)
{
    const auto now = bootTime();
    if (phase == sending.told && now - sending.toldAt < kTellEvery && doneBytes < sending.end.bytes)
        return;
    sending.toldAt = now;
    sending.told = phase;
    Q_EMIT progressed(sending.id, {phase, doneBytes, sending.end.bytes});
}

bool FileWorker::hash(Sending& sending)
{
    QCryptographicHash sha256(QCryptographicHash::Sha256);
    qint64 done = 0;
    sending.end.kind = FileEnd::Kind::Unreadable;
    if (!sending.file.open(QIODevice::ReadOnly)) {
        sending.end.detail = sending.file.errorString();
        return false;
    }
    sending.end.bytes = sending.file.size();
    while (!isStopped(sending.id)) {
        const QByteArray part = sending.file.read(kRead);
        if (part.isEmpty())
            break;
        sha256.addData(part);
        done += part.size();
        tell(sending, FileProgress::Phase::Reading, done);
    }
    if (sending.file.error() != QFileDevice::NoError) {
        sending.end.detail = sending.file.errorString();
        return false;
    }
    sending.end.bytes = done;
    sending.sha256 = sha256.result().toHex();
    return !isStopped(sending.id);
}

std::optional<Error> FileWorker::attempt(const Query& query, QJsonObject& answer)
{
    if (!m_connection)
        m_connection = std::make_unique<Connection>(m_profile, m_password, u"files"_s, m_wire, Access::Acts);
    if (!m_connection->isOpen())
        if (const std::optional<OpenError> error = m_connection->open())
            return Error{ErrorCode::DatabaseUnavailable, error->detail.toStdString()};
    const Result<Rows> rows = m_connection->run(query);
    if (!rows)
        return rows.error();
    if (rows->isEmpty())
        return Error{ErrorCode::StatementFailed, "the function answered nothing"};
    answer = QJsonDocument::fromJson(rows->front().text(0).toUtf8()).object();
    return std::nullopt;
}

std::optional<QJsonObject> FileWorker::call(Sending& sending, const Query& query)
{
    auto pause = std::chrono::milliseconds(kFirstPause);
    while (!isStopped(sending.id)) {
        m_busySince = bootTime().count();
        QJsonObject answer;
        const std::optional<Error> error = attempt(query, answer);
        m_busySince = 0;
        if (!error)
            return answer;
        if (error->code != ErrorCode::DatabaseUnavailable) {
            sending.end.kind = FileEnd::Kind::Failed;
            sending.end.detail = QString::fromStdString(error->detail);
            return std::nullopt;
        }
        m_connection.reset();
        tell(sending, FileProgress::Phase::Waiting, 0);
        for (auto waited = 0ms; waited < pause && !isStopped(sending.id); waited += kStep)
            QThread::msleep(static_cast<unsigned long>(kStep.count()));
        pause = std::min(pause * 2, std::chrono::milliseconds(kLongestPause));
    }
    return std::nullopt;
}

// Sends what is not there yet.
bool FileWorker::sendPieces(Sending& sending, const QJsonObject& standing)
{
    const qint64 size = standing.value(u"pieceBytes"_s).toInteger();
    const QJsonArray have = standing.value(u"have"_s).toArray();
    const int pieces = standing.value(u"pieces"_s).toInt();
    TEKIL_CHECK(size > 0 && sending.file.isOpen());
    for (int number = 0; number < pieces; ++number) {
        if (have.contains(number))
            continue;
        tell(sending, FileProgress::Phase::Sending, number * size);
        const QByteArray piece = sending.file.seek(number * size) ? sending.file.read(size) : QByteArray();
        const std::optional<QJsonObject> answer = call(
            sending, statement(sql::console::uploads::piece, {{u":upload_id"_s, sending.uploadId},
                                                              {u":number"_s, number},
                                                              {u":content"_s, QString::fromLatin1(piece.toBase64())}}));
        if (!answer)
            return false;
        if (answer->value(u"outcome"_s) != u"done"_s) {
            sending.end.kind = FileEnd::Kind::Refused;
            sending.end.answer = *answer;
            return false;
        }
    }
    return true;
}

bool FileWorker::send(Sending& sending)
{
    std::optional<QJsonObject> answer = call(
        sending, statement(sql::console::uploads::begin, {{u":client_action_id"_s, sending.beginId},
                                                          {u":name"_s, sending.end.name},
                                                          {u":size_bytes"_s, sending.end.bytes},
                                                          {u":sha256"_s, QString::fromLatin1(sending.sha256)}}));
    const auto isDone = [](const QJsonObject& one) { return one.value(u"outcome"_s) == u"done"_s; };
    while (answer && isDone(*answer)) {
        const QJsonObject standing = answer->value(u"facts"_s).toObject();
        sending.uploadId = standing.value(u"uploadId"_s).toString();
        if (standing.value(u"whole"_s).toBool())
            break;
        if (!sendPieces(sending, standing))
            return false;
        tell(sending, FileProgress::Phase::Proving, sending.end.bytes);
        answer = call(sending, statement(sql::console::uploads::end, {{u":client_action_id"_s, sending.endId},
                                                                      {u":upload_id"_s, sending.uploadId}}));
        // What went meanwhile is sent again, by another act.
        if (answer && answer->value(u"code"_s) == u"pieces_missing"_s) {
            sending.endId = newId();
            answer->insert(u"outcome"_s, u"done"_s);
        }
    }
    if (!answer)
        return false;
    sending.end.kind = isDone(*answer) ? FileEnd::Kind::Whole : FileEnd::Kind::Refused;
    sending.end.answer = *answer;
    return true;
}

void FileWorker::run(quint64 id, const QString& path)
{
    Sending sending;
    sending.id = id;
    sending.file.setFileName(path);
    sending.end.name = QFileInfo(path).fileName().left(200);
    if (!isStopped(id) && hash(sending))
        send(sending);
    if (isStopped(id)) {
        sending.end.kind = FileEnd::Kind::Cancelled;
        QJsonObject dropped; // what stays there otherwise goes by itself after a day
        if (!sending.uploadId.isEmpty() && m_connection && m_connection->isOpen())
            attempt(statement(sql::console::uploads::drop,
                              {{u":client_action_id"_s, newId()}, {u":upload_id"_s, sending.uploadId}}),
                    dropped);
    }
    m_connection.reset();
    Q_EMIT ended(id, sending.end);
}

void FileWorker::end()
{
    m_connection.reset();
    QThread::currentThread()->quit();
}

FileSender::FileSender(const Profile& profile, const QString& password, QObject* parent)
    : QObject(parent), m_worker(new FileWorker(profile, password))
{
    startThread(m_worker, u"files"_s);
    connect(m_worker, &FileWorker::progressed, this, [this](quint64 id, const FileProgress& progress) {
        if (id == m_id && m_sending)
            Q_EMIT progressed(progress);
    });
    connect(m_worker, &FileWorker::ended, this, [this](quint64 id, const FileEnd& end) {
        if (id == m_id && std::exchange(m_sending, false))
            Q_EMIT ended(end);
    });
    connect(&m_watch, &QTimer::timeout, this, &FileSender::watch);
    m_watch.start(1000);
}

FileSender::~FileSender()
{
    m_worker->disconnect(this);
    m_worker->stop(m_id);
    m_worker->wire().breakOff();
    queueLastCall(m_worker, &FileWorker::end);
}

void FileSender::send(const QString& path)
{
    m_worker->stop(m_id);
    m_sending = true;
    QMetaObject::invokeMethod(
        m_worker, [worker = m_worker, id = ++m_id, path] { worker->run(id, path); }, Qt::QueuedConnection);
}

void FileSender::cancel()
{
    if (std::exchange(m_sending, false))
        m_worker->stop(m_id);
}

// A server that is silent rather than gone raises no error anywhere: its wire is cut here.
void FileSender::watch()
{
    const auto since = m_worker->busySince();
    if (since.count() != 0 && bootTime() - since > kSilence)
        m_worker->wire().breakOff();
}

} // namespace tekil::ui
