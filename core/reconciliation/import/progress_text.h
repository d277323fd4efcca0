// The log lines that show how far a long import is. A short import gets none.
#pragma once

#include "core/reconciliation/import/settlement_import.h"

#include <chrono>
#include <optional>
#include <string>

namespace tekil::reconciliation {

class ProgressText {
public:
    using Clock = std::chrono::steady_clock;

    explicit ProgressText(Clock::time_point start) : m_next(start + kInterval) {}

    // The line to log, if one is due.
    std::optional<std::string> at(Clock::time_point now, const ImportProgress& progress);

private:
    static constexpr std::chrono::seconds kInterval{3};

    Clock::time_point m_next;
    bool m_isLong = false;
    bool m_isMatching = false;
};

} // namespace tekil::reconciliation
