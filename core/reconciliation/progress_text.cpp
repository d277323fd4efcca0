#include "core/reconciliation/progress_text.h"

namespace tekil::reconciliation {

std::optional<std::string> ProgressText::at(Clock::time_point now, const ImportProgress& progress)
{
    const bool isMatching = progress.phase == ImportPhase::Matching; // reported only once
    if (now < m_next && !(isMatching && m_isLong))
        return std::nullopt;
    m_next = now + kInterval;
    m_isLong = true;
    std::string phase(nameOf(progress.phase));
    if (isMatching)
        return phase;
    if (progress.totalBytes > 0)
        return phase + " " + std::to_string(progress.doneBytes * 100 / *progress.totalBytes) + "%";
    return phase + " " + std::to_string(progress.doneBytes / 1'000'000) + " MB";
}

} // namespace tekil::reconciliation
