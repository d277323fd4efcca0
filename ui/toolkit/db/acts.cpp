// Keeps on the GUI thread what became of each act, from what the worker says and from what it fails to say.
#include "ui/toolkit/db/acts.h"

#include "core/base/clock.h"
#include "core/base/uuid.h"
#include "ui/toolkit/db/last_call.h"
#include "ui/toolkit/db/worker.h"

#include <QJsonDocument>

#include <algorithm>
#include <utility>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

using namespace std::chrono_literals;

constexpr int kFirstAskMs = 500, kLongestAskMs = 10'000;
// A server that says nothing for longer is silent; an act that carries a file has the time of a wire of 1 Mbit/s.
constexpr auto kSilence = 30s;
constexpr auto kAskSilence = 12s;
constexpr qsizetype kBytesPerSecond = 125'000;

std::chrono::seconds patienceWith(const Query& query)
{
    qsizetype bytes = 0;
    for (const auto& [name, value] : query.values)
        if (value.metaType().id() == QMetaType::QString)
            bytes += value.toString().size();
    return kSilence + std::chrono::seconds(bytes / kBytesPerSecond);
}

ActState::Kind kindOf(ActReport::Kind kind)
{
    switch (kind) {
    case ActReport::Kind::Answered: return ActState::Kind::Answered;
    case ActReport::Kind::Failed: return ActState::Kind::Failed;
    case ActReport::Kind::NotSent: return ActState::Kind::NotSent;
    case ActReport::Kind::NeverArrived: return ActState::Kind::NeverArrived;
    case ActReport::Kind::InDoubt:
    case ActReport::Kind::NotAsked: return ActState::Kind::Checking;
    }
    return ActState::Kind::Checking;
}

} // namespace

Acts::Acts(const Profile& profile, const QString& password, QObject* parent)
    : QObject(parent), m_worker(new ActWorker(profile, password))
{
    startThread(m_worker, u"acts"_s);
    connect(m_worker, &ActWorker::reported, this, &Acts::take);
    m_again.setSingleShot(true);
    connect(&m_again, &QTimer::timeout, this, &Acts::askAll);
    connect(&m_watch, &QTimer::timeout, this, &Acts::watch);
    m_watch.start(500);
}

Acts::~Acts()
{
    m_worker->disconnect(this);
    queueLastCall(m_worker, &ActWorker::end);
}

QString Acts::submit(const Act& act, QObject* context, Then then)
{
    Open open;
    open.state.id = QString::fromStdString(Uuid::next().text());
    open.state.what = act.what;
    open.state.done = act.done;
    open.job = {open.state.id, act.what, act.query};
    open.job.query.values.append({u":client_action_id"_s, open.state.id});
    open.context = context;
    open.then = std::move(then);
    const QString id = open.state.id;
    send(*m_open.insert(id, open));
    return id;
}

void Acts::sendAgain(const QString& id)
{
    const auto found = m_open.find(id);
    if (found != m_open.end() && found->state.maySendAgain())
        send(*found);
}

void Acts::send(Open& open)
{
    open.state.kind = ActState::Kind::Sending;
    open.state.sentAtUs = wallClockUs();
    open.state.error.reset();
    QMetaObject::invokeMethod(
        m_worker, [worker = m_worker, job = open.job] { worker->run(job); }, Qt::QueuedConnection);
    Q_EMIT changed();
}

void Acts::dismiss(const QString& id)
{
    const auto found = m_open.find(id);
    if (found == m_open.end() || !found->state.isOver())
        return;
    m_open.erase(found);
    Q_EMIT changed();
}

const ActState* Acts::find(const QString& id) const
{
    const auto found = m_open.constFind(id);
    return found == m_open.constEnd() ? nullptr : &found->state;
}

QVector<ActState> Acts::unsettled() const
{
    QVector<ActState> all;
    for (const Open& open : m_open)
        if (open.state.kind != ActState::Kind::Sending)
            all << open.state;
    std::sort(all.begin(), all.end(), [](const ActState& a, const ActState& b) { return a.sentAtUs < b.sentAtUs; });
    return all;
}

void Acts::take(const ActReport& report)
{
    auto found = m_open.find(report.id);
    if (found == m_open.end()) { // of another run
        if (report.what.isEmpty())
            return; // asked for twice, and told already
        Open open;
        open.state.id = report.id;
        open.state.what = report.what;
        open.state.sentAtUs = report.sentAtUs;
        open.state.ofAnotherRun = true;
        found = m_open.insert(report.id, open);
    }
    ActState& state = found->state;
    state.kind = kindOf(report.kind);
    state.error = report.error;
    if (report.process.pid != 0)
        found->process = report.process;
    if (state.kind == ActState::Kind::Answered)
        state.answer = QJsonDocument::fromJson(report.json.toUtf8()).object();
    if (state.kind == ActState::Kind::Checking && !m_again.isActive())
        m_again.start(std::min(kLongestAskMs, kFirstAskMs << std::min(m_tries++, 5)));
    if (state.isOver())
        m_tries = 0;
    const ActState told = state;
    const bool isSeen = found->context != nullptr;
    const Then then = found->then;
    // What its maker sees where it was sent is settled; what may be sent again stays.
    if (isSeen && told.isOver() && !told.maySendAgain())
        m_open.erase(found);
    if (isSeen && then)
        then(told);
    Q_EMIT changed();
    if (told.isOver())
        Q_EMIT ended();
}

void Acts::askAll()
{
    for (const Open& open : std::as_const(m_open))
        if (open.state.kind == ActState::Kind::Checking)
            QMetaObject::invokeMethod(
                m_worker, [worker = m_worker, id = open.state.id, process = open.process] { worker->ask(id, process); },
                Qt::QueuedConnection);
}

void Acts::setConnected(bool connected)
{
    if (std::exchange(m_connected, connected) || !connected)
        return;
    if (!std::exchange(m_recalled, true))
        QMetaObject::invokeMethod(m_worker, &ActWorker::recall, Qt::QueuedConnection);
    askAll();
}

// A server that is silent rather than gone raises no error anywhere: its wire is cut here.
void Acts::watch()
{
    const auto since = m_worker->busySince();
    std::chrono::seconds patience = kAskSilence;
    for (const Open& open : std::as_const(m_open))
        if (open.state.kind == ActState::Kind::Sending)
            patience = std::max(patience, patienceWith(open.job.query));
    if (since.count() != 0 && bootTime() - since > patience)
        m_worker->wire().breakOff();
}

} // namespace tekil::ui
