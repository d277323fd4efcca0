// Limits the lines without a letter or digit. They compress to almost nothing, but each takes time to read.
#pragma once

#include "core/base/result.h"

#include <cstdint>
#include <string_view>

namespace tekil::reconciliation {

// One for a whole file, with all members of an archive.
class EmptyLines {
public:
    // Each other line allows one more than `most`, so a double-spaced file of any length passes.
    explicit EmptyLines(std::int64_t most) : m_most(most) {}

    Result<void> count(std::string_view bytes);

private:
    std::int64_t m_most, m_excess = 0;
    char m_last = '\0';
    bool m_hasText = false;
};

} // namespace tekil::reconciliation
