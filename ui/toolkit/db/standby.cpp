#include "ui/toolkit/db/standby.h"

#include "ui/toolkit/db/last_call.h"

#include <algorithm>
#include <utility>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

using namespace std::chrono_literals;

constexpr auto kProbeInterval = 1s;
constexpr auto kNoticeableLag = 2s;
constexpr auto kLongestLag = 10s;
constexpr auto kLongestProbe = 8s; // it may wait for a list, which has 5 s
constexpr std::size_t kMostSamples = 600;
constexpr quint64 kProbe = 0; // a session numbers its requests from 1

void send(Worker* worker, const Request& request)
{
    QMetaObject::invokeMethod(worker, [worker, request] { worker->run(request); }, Qt::QueuedConnection);
}

void sendProbe(Worker* worker)
{
    send(worker, {kProbe, {WalPosition::query()}, std::make_shared<std::atomic<bool>>(false)});
}

bool mentions(const QVector<Query>& queries, const QString& relation)
{
    return std::ranges::any_of(queries, [&](const Query& query) { return query.text.contains(relation); });
}

} // namespace

Standby::Standby(const Profile& profile, const QString& password, QObject* parent)
    : QObject(parent), m_primary(new Worker(profile, password, u"position"_s)),
      m_standby(new Worker(standbyOf(profile), password, u"standby"_s))
{
    startThread(m_primary, u"position"_s);
    startThread(m_standby, u"standby"_s);
    connect(m_primary, &Worker::answered, this, &Standby::onPrimary);
    connect(m_standby, &Worker::answered, this, &Standby::onStandby);
    connect(&m_timer, &QTimer::timeout, this, &Standby::probe);
}

Standby::~Standby()
{
    for (Worker* worker : {m_primary, m_standby}) {
        worker->disconnect(this);
        worker->wire().breakOff();
        queueLastCall(worker, &Worker::end);
    }
}

void Standby::setWatching(bool watching)
{
    if (watching == m_timer.isActive())
        return;
    if (!watching)
        return m_timer.stop();
    m_timer.start(kProbeInterval);
    probe();
}

bool Standby::mayRead(const QVector<Query>& queries) const
{
    if (m_state.kind != StandbyState::Kind::Reading || m_isChangePending || !m_hasCommitsUntil
        || *m_hasCommitsUntil < std::max(m_ownChangeAt, bootTime() - kLongestLag))
        return false;
    // Only the primary knows who is signed in, and a late heartbeat would show a running engine as silent.
    return !mentions(queries, u"pg_stat_activity"_s)
           && (m_state.lag == 0s || !mentions(queries, u"console.engine_instance"_s));
}

void Standby::read(const Request& request)
{
    if (!m_missedChangeAt && m_hasCommitsUntil < m_notifiedAt)
        m_missedChangeAt = m_notifiedAt;
    send(m_standby, request);
}

void Standby::cancel(quint64 id)
{
    if (m_standby->runs(id))
        m_standby->wire().cancel();
}

void Standby::noteOwnChange(bool isPending)
{
    m_isChangePending = isPending;
    m_ownChangeAt = bootTime();
}

void Standby::noteNotification()
{
    m_notifiedAt = bootTime();
}

// The standby is asked first, so it can be ahead only if it follows a history that the primary has left.
void Standby::probe()
{
    if (!m_probeBegan) {
        m_probeBegan = bootTime();
        return sendProbe(m_standby);
    }
    if (bootTime() - *m_probeBegan < kLongestProbe)
        return;
    // A silent server raises no error until its socket is closed.
    m_primary->wire().breakOff();
    giveUp(StandbyState::Kind::Lost, tr("no response for 8 s"));
}

void Standby::onStandby(const Answer& answer)
{
    if (answer.id != kProbe) {
        Q_EMIT answered(answer);
        return;
    }
    if (answer.failed()) {
        m_probeBegan.reset();
        return giveUp(StandbyState::Kind::Lost, QString::fromStdString(answer.error->detail));
    }
    m_standbyPosition = WalPosition::of(answer.rows.front());
    sendProbe(m_primary);
}

void Standby::onPrimary(const Answer& answer)
{
    const std::optional<Time> began = std::exchange(m_probeBegan, {});
    if (answer.failed() || !began)
        return m_ahead.clear(); // after a failover, the new primary may be behind these positions
    const WalPosition primary = WalPosition::of(answer.rows.front());
    if (!m_standbyPosition.follows(primary))
        return giveUp(StandbyState::Kind::Unrelated);
    if (m_ahead.size() == kMostSamples)
        m_ahead.erase(m_ahead.begin() + 1); // the first one gives the lag
    m_ahead.push_back({*began, primary.bytes});
    compare(m_standbyPosition);
}

void Standby::compare(const WalPosition& standby)
{
    for (; !m_ahead.empty() && m_ahead.front().bytes <= standby.bytes; m_ahead.pop_front())
        m_hasCommitsUntil = m_ahead.front().at;
    const Time now = bootTime();
    const auto lag = std::chrono::round<std::chrono::seconds>(m_ahead.size() < 2 ? 0s : now - m_ahead.front().at);
    StandbyState next{.kind = StandbyState::Kind::Checking, .lag = lag < kNoticeableLag ? 0s : lag};
    if (m_hasCommitsUntil > now - kLongestLag)
        next.kind = StandbyState::Kind::Reading;
    else if (next.lag > 0s)
        next.kind = StandbyState::Kind::Lagging;
    if (std::exchange(m_state, next).kind != next.kind)
        Q_EMIT stateChanged();
    if (m_missedChangeAt && m_hasCommitsUntil > m_missedChangeAt) {
        m_missedChangeAt.reset();
        Q_EMIT caughtUp();
    }
}

// The next probe connects anew, so that it can find another of several hosts.
void Standby::giveUp(StandbyState::Kind kind, const QString& detail)
{
    m_standby->wire().breakOff();
    m_hasCommitsUntil.reset();
    if (std::exchange(m_state, {.kind = kind, .detail = detail}).kind != kind)
        Q_EMIT stateChanged();
}

} // namespace tekil::ui
