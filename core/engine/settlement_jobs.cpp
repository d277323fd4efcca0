#include "core/engine/settlement_jobs.h"

namespace tekil::engine {

namespace {

using namespace std::chrono_literals;

constexpr auto kLook = 500ms;
constexpr auto kLetGo = 1min;

} // namespace

SettlementJobs::SettlementJobs(reconciliation::UploadJobs::Options options, int niceness, std::function<bool()> mayWork)
    : PeriodicTask({.name = "jobs",
                    .period = kLook,
                    .niceness = niceness,
                    .startsAtOnce = true,
                    .onHold = [this] { m_jobs.stop(); }},
                   [this, mayWork = std::move(mayWork)] { return mayWork() ? look() : Result<void>(); }),
      m_jobs(std::move(options))
{
}

// Every job that waits, and between two of them what is small.
Result<void> SettlementJobs::look()
{
    const auto now = std::chrono::steady_clock::now();
    if (now >= m_letGoAt) {
        if (const auto gone = m_jobs.letGo(); !gone)
            return gone;
        m_letGoAt = now + kLetGo;
    }
    for (bool more = true; more;) {
        if (const auto judged = m_jobs.judge(); !judged)
            return judged;
        const auto done = m_jobs.doNext();
        if (!done)
            return done.error();
        more = *done;
    }
    return {};
}

} // namespace tekil::engine
