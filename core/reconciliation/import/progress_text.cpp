#include "core/reconciliation/import/progress_text.h"

#include <utility>

namespace tekil::reconciliation {

std::optional<std::string> ProgressText::at(Clock::time_point now, const ImportProgress& progress)
{
    const bool isMatching = progress.phase == ImportPhase::Matching;
    const bool beginsMatching = isMatching && !std::exchange(m_isMatching, true);
    if (now < m_next && !(beginsMatching && m_isLong))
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
