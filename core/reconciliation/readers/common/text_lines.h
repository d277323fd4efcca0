// Cuts bytes into physical lines (LF, CRLF, CR, mixed) and decodes each; knows its number and its bytes.
#pragma once

#include "core/base/reason.h"
#include "core/base/result.h"
#include "core/reconciliation/readers/common/charset.h"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::reconciliation {

struct TextLine {
    std::int64_t number = 0; // from 1
    std::string_view raw;    // with its end
    std::string text;        // UTF-8, without its end
    bool hasEnd = false;
};

inline constexpr std::size_t kMostLineBytes = 1'048'576;

// "line 7: why", as a refusal of the whole file.
Error refusedAt(std::int64_t line, const Reason& why);

class TextLines {
public:
    using Take = std::function<Result<void>(const TextLine&)>;

    // Tries the charsets in their order: a line that is not valid in the present one moves the file to the next, unless
    // an earlier line was only valid because of the present one; then the file is refused. A byte order mark decides.
    TextLines(const std::vector<Charset>& charsets, Take take);

    Result<void> read(std::string_view bytes);
    Result<void> finish();
    Charset charset() const { return m_decoders[m_at].charset(); }

private:
    Result<void> begin(bool ended);
    Result<void> cut(std::string_view bytes);
    Result<void> give(bool hasEnd);

    std::vector<Decoder> m_decoders;
    std::size_t m_at = 0;
    bool m_bound = false; // a line needed the present charset
    Take m_take;
    std::string m_head; // the first bytes, until a mark can be told
    bool m_begun = false;
    std::size_t m_unit = 1, m_low = 0; // bytes of a character, and where its low one stands
    std::string m_line;
    bool m_afterCr = false;
    std::int64_t m_number = 0;
};

} // namespace tekil::reconciliation
