// Counts unpacked bytes against the size and ratio limits.
#pragma once

#include "core/reconciliation/readers/common/container.h"
#include "core/reconciliation/readers/common/reasons.h"

namespace tekil::reconciliation {

class UnpackBudget {
public:
    // `packed` is the size of the whole file, because the sizes that an archive declares can be false.
    UnpackBudget(const ContainerLimits& limits, std::int64_t packed) : m_limits(limits), m_packed(packed) {}

    Result<void> spend(std::size_t bytes)
    {
        constexpr std::int64_t kFree = 1'048'576; // allowed at any ratio
        m_unpacked += static_cast<std::int64_t>(bytes);
        if (m_unpacked > m_limits.unpackedBytes)
            return failure(ErrorCode::Refused, reason("content_too_large", m_limits.unpackedBytes));
        if (m_packed > 0 && m_unpacked > kFree && m_unpacked / m_limits.ratio > m_packed)
            return failure(ErrorCode::Refused, reason("compression_ratio", m_limits.ratio));
        return {};
    }

private:
    ContainerLimits m_limits;
    std::int64_t m_packed;
    std::int64_t m_unpacked = 0;
};

} // namespace tekil::reconciliation
