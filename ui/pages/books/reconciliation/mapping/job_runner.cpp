#include "ui/pages/books/reconciliation/mapping/job_runner.h"

#include <utility>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kPollMs = 150;

} // namespace

JobRunner::JobRunner(Session* session, QObject* parent) : QObject(parent), m_session(session)
{
    m_poll.setInterval(kPollMs);
    connect(&m_poll, &QTimer::timeout, this, &JobRunner::poll);
}

void JobRunner::run(const Act& start)
{
    cancel();
    m_next = start;
    submitNext();
}

void JobRunner::cancel()
{
    m_next.reset();
    if (m_isBusy && !std::exchange(m_isOutdated, true))
        cancelRunning();
}

void JobRunner::cancelRunning()
{
    if (!m_job.id.isEmpty())
        m_session->acts().submit(cancelJobAct(m_job), m_session, [](const ActState&) {});
}

void JobRunner::submitNext()
{
    if (m_isBusy || !m_next)
        return;
    m_isBusy = true;
    m_isOutdated = false;
    m_job = {};
    m_session->acts().submit(*std::exchange(m_next, {}), this, [this](const ActState& state) { onStarted(state); });
}

void JobRunner::onStarted(const ActState& state)
{
    if (!state.isOver())
        return;
    if (state.kind == ActState::Kind::Answered && state.answer[u"outcome"] == u"done"_s) {
        m_job.id = state.answer[u"facts"][u"jobId"].toString();
        if (m_isOutdated)
            cancelRunning();
        return m_poll.start();
    }
    m_isBusy = false;
    if (!m_isOutdated)
        Q_EMIT notStarted(messageOf(state));
    submitNext();
}

void JobRunner::poll()
{
    if (m_isPolling || !m_session->state().reads())
        return;
    m_isPolling = true;
    m_session->ask(Lane::Inspector, {jobQuery(m_job.id)}, this, [this](const Answer& got) {
        m_isPolling = false;
        if (const auto job = got.failed() ? std::nullopt : jobOf(got.rows.front()))
            onJob(*job);
    });
}

void JobRunner::onJob(const ImportJob& job)
{
    m_job = job;
    if (job.isOver()) {
        m_poll.stop();
        m_isBusy = false;
    }
    if (!m_isOutdated && job.isOver())
        Q_EMIT finished(job);
    else if (!m_isOutdated)
        Q_EMIT waiting(job);
    submitNext();
}

} // namespace tekil::ui::reconciliation
