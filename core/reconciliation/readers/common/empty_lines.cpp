#include "core/reconciliation/readers/common/empty_lines.h"

#include "core/reconciliation/readers/common/reasons.h"

namespace tekil::reconciliation {

Result<void> EmptyLines::count(std::string_view bytes)
{
    for (const char c : bytes) {
        if (c == '\0') // half of a UTF-16 character
            continue;
        // MT940 may end its lines with "@@".
        const bool isEnd = c == '\r' || (c == '\n' && m_last != '\r') || (c == '@' && m_last == '@');
        m_last = isEnd && c == '@' ? '\n' : c;
        if (isEnd) {
            m_excess += m_hasText ? -1 : 1;
            m_hasText = false;
        } else if (!m_hasText) {
            m_hasText = (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
        }
    }
    if (m_excess > m_most)
        return failure(ErrorCode::Refused, reason("too_many_empty_lines", m_most));
    return {};
}

} // namespace tekil::reconciliation
