// Keeps the connection's state on the GUI thread, from what the threads say and from what they fail to say.
#include "ui/toolkit/db/session.h"

#include "core/base/clock.h"
#include "ui/toolkit/db/last_call.h"
#include "ui/toolkit/db/problem.h"

#include <algorithm>
#include <utility>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

using namespace std::chrono_literals;

constexpr auto kFeed = 250ms;
constexpr auto kUnattendedFeed = 2'000ms;
constexpr auto kThrottle = 1s;
constexpr auto kPatience = 5s; // with questions that are not answered yet
constexpr int kNetMs = 10'000;
constexpr int kPollMs = 2'000;
constexpr int kMinimizedNetMs = 60'000;
// A heartbeat comes every 2 s and may take 5 s; a request may connect (5 s) and run (5 s).
constexpr auto kSilence = 8s;
constexpr auto kStuck = 12s;

} // namespace

Session::Session(const Profile& profile, const QString& password, QObject* parent)
    : QObject(parent), m_profile(profile), m_password(password), m_listener(new Listener(profile, password)),
      m_workers{new Worker(profile, password, u"lists"_s), new Worker(profile, password, u"inspector"_s)},
      m_acts(new Acts(profile, password, this)), m_files(new FileSender(profile, password, this))
{
    startThread(m_listener, u"listener"_s);
    for (Worker* one : m_workers) {
        startThread(one, one == m_workers[0] ? u"read"_s : u"inspector"_s);
        connect(one, &Worker::answered, this, &Session::onAnswer);
    }
    connectListener();
    if (!profile.standby.isEmpty())
        connectStandby();
    connect(m_acts, &Acts::ended, this, [this] { onNotified(u"work"_s); });
    m_feed.setSingleShot(true);
    connect(&m_feed, &QTimer::timeout, this, &Session::ring);
    m_throttle.setSingleShot(true);
    connect(&m_throttle, &QTimer::timeout, this, [this] {
        if (m_throttledChange && m_waiting.isEmpty())
            ringThrottled();
        else if (m_throttledChange)
            onDoorbell(); // ring() waits for the answers
    });
    connect(&m_net, &QTimer::timeout, this, &Session::onSilence);
    connect(&m_watch, &QTimer::timeout, this, &Session::watch);
    m_watch.start(500);
}

Session::~Session()
{
    m_listener->disconnect(this);
    m_listener->wire().breakOff();
    queueLastCall(m_listener, &Listener::end);
    for (const Waiting& one : std::as_const(m_waiting))
        one.cancelled->store(true);
    for (Worker* one : m_workers) {
        one->disconnect(this);
        one->wire().breakOff();
        queueLastCall(one, &Worker::end);
    }
}

void Session::connectListener()
{
    connect(m_listener, &Listener::connecting, this, [this] {
        m_heardAt = bootTime();
        if (m_state.kind == ConnectionState::Kind::Reconnecting) {
            ConnectionState next = m_state;
            next.nextTryAtUs = 0;
            setState(next);
        }
    });
    connect(m_listener, &Listener::opened, this, &Session::onOpened);
    connect(m_listener, &Listener::lost, this, &Session::onLost);
    connect(m_listener, &Listener::waiting, this, &Session::onWaiting);
    connect(m_listener, &Listener::refused, this, [this](Refusal refusal, const QString& detail) {
        ConnectionState next;
        next.kind = ConnectionState::Kind::Refused;
        next.refusal = refusal;
        next.detail = detail;
        setState(next);
    });
    connect(m_listener, &Listener::wrongSchema, this, [this](int found, int own) {
        ConnectionState next;
        next.kind = ConnectionState::Kind::WrongSchema;
        next.schemaFound = found;
        next.schemaOwn = own;
        setState(next);
    });
    connect(m_listener, &Listener::alive, this, [this](qint64 serverNowUs) {
        m_heardAt = bootTime();
        m_aliveAtUs = wallClockUs();
        m_clockAheadUs = serverNowUs - m_aliveAtUs;
    });
    connect(m_listener, &Listener::notified, this, &Session::onNotified);
}

void Session::connectStandby()
{
    m_standby = new Standby(m_profile, m_password, this);
    connect(m_standby, &Standby::answered, this, &Session::onStandbyAnswer);
    connect(m_standby, &Standby::stateChanged, this, &Session::onStandbyState);
    connect(m_standby, &Standby::caughtUp, this, [this] {
        m_workChanged = m_workChanged || std::exchange(m_workIsAhead, false);
        onDoorbell();
    });
    connect(m_listener, &Listener::notified, this, [this](const QString& topic) {
        m_workIsAhead = m_workIsAhead || topic == u"work"_s;
        m_standby->noteNotification();
    });
    connect(m_acts, &Acts::changed, this, [this] { m_standby->noteOwnChange(!m_acts->isIdle()); });
    connect(m_files, &FileSender::ended, this, [this] { m_standby->noteOwnChange(!m_acts->isIdle()); });
}

// Whatever failed there, such as a statement that replay cancelled, the primary can do. A timeout or a stop is final.
void Session::onStandbyAnswer(const Answer& answer)
{
    const auto found = m_waiting.find(answer.id);
    if (found == m_waiting.end() || !found->onStandby)
        return;
    if (answer.failed() && !found->cancelled->load() && answer.error->sqlState != "57014")
        return repeatOnPrimary(answer.id, *found);
    onAnswer(answer);
}

void Session::onStandbyState()
{
    if (m_standby->state().kind == StandbyState::Kind::Reading)
        return;
    for (auto one = m_waiting.begin(); one != m_waiting.end(); ++one)
        if (one->onStandby)
            repeatOnPrimary(one.key(), *one);
    m_workChanged = true; // what is shown may be old
    onDoorbell();
}

void Session::repeatOnPrimary(quint64 id, Waiting& waiting)
{
    waiting.cancelled = std::make_shared<std::atomic<bool>>(waiting.cancelled->exchange(true));
    readFromPrimary(waiting.lane,
                    {id, std::exchange(waiting.onStandby, {}).value_or(QVector<Query>()), waiting.cancelled});
}

void Session::readFromPrimary(Lane lane, const Request& request)
{
    QMetaObject::invokeMethod(worker(lane), [one = worker(lane), request] { one->run(request); }, Qt::QueuedConnection);
}

void Session::onNotified(const QString& topic)
{
    m_workChanged = m_workChanged || topic == u"work"_s;
    m_alarmsChanged = m_alarmsChanged || topic == u"alarms"_s;
    if (m_minimized)
        restartNet();
    onDoorbell();
}

// Some alarms come with time alone. If no engine runs, nothing announces them to a minimized window.
void Session::onSilence()
{
    m_workChanged = m_workChanged || m_state.kind == ConnectionState::Kind::Polling;
    m_alarmsChanged = m_alarmsChanged || m_minimized;
    ring();
}

void Session::restartNet()
{
    if (m_state.kind == ConnectionState::Kind::Polling)
        m_net.start(kPollMs);
    else if (m_state.kind == ConnectionState::Kind::Live)
        m_net.start(m_minimized ? kMinimizedNetMs : kNetMs);
}

void Session::onDoorbell()
{
    if (m_feed.isActive())
        return;
    const auto since = bootTime() - m_rangAt;
    m_feed.start(std::max(0ms, std::chrono::ceil<std::chrono::milliseconds>(changeInterval() - since)));
}

std::chrono::milliseconds Session::changeInterval() const
{
    return m_unattended ? kUnattendedFeed : kFeed;
}

void Session::open()
{
    m_heardAt = bootTime();
    QMetaObject::invokeMethod(m_listener, &Listener::start, Qt::QueuedConnection);
}

void Session::retryNow()
{
    QMetaObject::invokeMethod(m_listener, &Listener::retryNow, Qt::QueuedConnection);
}

void Session::setState(const ConnectionState& state)
{
    m_state = state;
    if (!state.reads())
        m_net.stop();
    m_acts->setConnected(state.reads());
    if (m_standby)
        m_standby->setWatching(state.reads() && !m_minimized);
    Q_EMIT stateChanged();
}

void Session::onOpened(const SessionFacts& facts, bool hears)
{
    m_facts = facts;
    m_heardAt = bootTime();
    m_aliveAtUs = wallClockUs();
    m_clockAheadUs = facts.serverNowUs - m_aliveAtUs;
    ConnectionState next;
    next.kind = hears ? ConnectionState::Kind::Live : ConnectionState::Kind::Polling;
    setState(next);
    restartNet();
    m_workChanged = m_alarmsChanged = true;
    ring(); // what happened while nobody listened
}

void Session::onLost(const QString& why)
{
    ConnectionState next;
    next.kind = ConnectionState::Kind::Reconnecting;
    next.lostAtUs = wallClockUs();
    next.detail = why;
    setState(next);
}

void Session::onWaiting(int attempt, int delayMs, const QString& why)
{
    m_heardAt = bootTime();
    ConnectionState next = m_state;
    next.kind = ConnectionState::Kind::Reconnecting;
    if (next.lostAtUs == 0)
        next.lostAtUs = wallClockUs();
    next.attempt = attempt;
    next.nextTryAtUs = wallClockUs() + std::int64_t{delayMs} * 1000;
    next.detail = why;
    setState(next);
}

quint64 Session::ask(Lane lane, const QVector<Query>& queries, QObject* context, Then then)
{
    const quint64 id = m_nextId++;
    Request request{id, queries, std::make_shared<std::atomic<bool>>(false)};
    m_waiting.insert(id, Waiting{lane, context, std::move(then), request.cancelled, wallClockUs()});
    if (m_state.kind == ConnectionState::Kind::WrongSchema || m_state.kind == ConnectionState::Kind::Refused) {
        // Nothing is asked of a database that speaks otherwise, or as somebody whom it does not let in.
        Answer refused;
        refused.id = id;
        refused.error = Error{m_state.kind == ConnectionState::Kind::WrongSchema ? ErrorCode::SchemaMismatch
                                                                                 : ErrorCode::PermissionDenied,
                              m_state.detail.toStdString()};
        QMetaObject::invokeMethod(this, [this, refused] { onAnswer(refused); }, Qt::QueuedConnection);
        return id;
    }
    if (lane == Lane::Read && m_standby && m_standby->mayRead(queries)) {
        m_waiting[id].onStandby = queries;
        m_standby->read(request);
    } else {
        readFromPrimary(lane, request);
    }
    return id;
}

void Session::interrupt(quint64 id, const Waiting& waiting)
{
    waiting.cancelled->store(true);
    if (waiting.onStandby)
        m_standby->cancel(id);
    else if (Worker* one = worker(waiting.lane); one->runs(id))
        one->wire().cancel();
}

void Session::cancel(quint64 id)
{
    const auto found = m_waiting.find(id);
    if (found == m_waiting.end())
        return;
    interrupt(id, *found);
    m_waiting.erase(found);
}

std::optional<Session::RunningRead> Session::runningRead() const
{
    std::optional<RunningRead> oldest;
    for (auto one = m_waiting.cbegin(); one != m_waiting.cend(); ++one)
        if (one->lane == Lane::Read && (!oldest || one->askedAtUs < oldest->sinceUs))
            oldest = RunningRead{one.key(), one->askedAtUs};
    return oldest;
}

void Session::stop(quint64 id)
{
    const auto found = m_waiting.constFind(id);
    if (found == m_waiting.cend())
        return;
    interrupt(id, *found);
}

void Session::onAnswer(const Answer& came)
{
    const auto found = m_waiting.find(came.id);
    if (found == m_waiting.end())
        return;
    const Waiting one = *found;
    m_waiting.erase(found);
    Answer answer = came;
    if (answer.failed() && one.cancelled->load() && answer.error->code == ErrorCode::StatementFailed)
        answer.error->detail = kStoppedByReader;
    if (!answer.failed() && one.lane == Lane::Read)
        m_readAtUs = std::max(m_readAtUs, answer.askedAtUs);
    if (answer.failed() && answer.error->code == ErrorCode::DatabaseUnavailable)
        QMetaObject::invokeMethod(m_listener, &Listener::checkNow, Qt::QueuedConnection);
    if (answer.failed()
        && (answer.error->code == ErrorCode::PermissionDenied || answer.error->code == ErrorCode::SchemaMismatch))
        QMetaObject::invokeMethod(m_listener, &Listener::checkFacts, Qt::QueuedConnection);
    if (one.context)
        one.then(answer);
}

std::int64_t Session::dataAsOfUs() const
{
    constexpr std::int64_t kSlowUs = 1'500'000;
    const std::int64_t now = wallClockUs();
    const bool waits = std::any_of(m_waiting.begin(), m_waiting.end(), [now](const Waiting& one) {
        return one.lane == Lane::Read && now - one.askedAtUs > kSlowUs;
    });
    const std::int64_t asOf = m_readAtUs > 0 && (m_paused || waits) ? std::min(m_readAtUs, m_aliveAtUs) : m_aliveAtUs;
    const StandbyState standby = standbyState();
    return standby.kind == StandbyState::Kind::Reading
               ? std::min(asOf, now - std::chrono::microseconds(standby.lag).count())
               : asOf;
}

void Session::setPaused(bool paused)
{
    if (m_paused == paused)
        return;
    m_paused = paused;
    Q_EMIT stateChanged();
    if (!paused)
        ring();
}

void Session::setMinimized(bool minimized)
{
    if (std::exchange(m_minimized, minimized) == minimized)
        return;
    m_heardAt = bootTime();
    QMetaObject::invokeMethod(
        m_listener, [listener = m_listener, minimized] { listener->setQuiet(minimized); }, Qt::QueuedConnection);
    restartNet();
    if (m_standby)
        m_standby->setWatching(m_state.reads() && !minimized);
    if (!minimized)
        ring();
}

void Session::ring()
{
    // Pages drop their question and ask anew at each ring: over a slow wire the last one is answered first.
    if (!m_waiting.isEmpty() && bootTime() - m_rangAt < kPatience)
        return m_feed.start(kFeed);
    m_rangAt = bootTime();
    if (!m_state.reads())
        return;
    if (std::exchange(m_alarmsChanged, false))
        Q_EMIT alarmsChanged();
    if (m_paused || m_minimized)
        return;
    Q_EMIT changed();
    m_throttledChange = true;
    if (m_workChanged || !m_throttle.isActive())
        ringThrottled();
    if (std::exchange(m_workChanged, false))
        Q_EMIT workChanged();
}

void Session::ringThrottled()
{
    if (m_paused || m_minimized || !m_state.reads() || !std::exchange(m_throttledChange, false))
        return;
    m_throttle.start(kThrottle);
    Q_EMIT changedThrottled();
}

// A server that is silent rather than gone raises no error anywhere: its wires are cut here.
void Session::watch()
{
    const auto now = bootTime();
    if (m_state.reads() && !m_minimized && now - m_heardAt > kSilence) {
        onLost(tr("no response for 8 s"));
        m_listener->wire().breakOff();
    }
    for (Worker* one : m_workers) {
        const auto since = one->busySince();
        if (since.count() != 0 && now - since > kStuck)
            one->wire().breakOff();
    }
}

std::int64_t Session::serverNowUs() const
{
    return wallClockUs() + m_clockAheadUs;
}

} // namespace tekil::ui
