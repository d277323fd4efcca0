// Makes text from a file safe to store.
#pragma once

#include <string>
#include <string_view>

namespace tekil::reconciliation {

// Returns text that PostgreSQL accepts: valid UTF-8 without a NUL, of at most `most` bytes.
std::string storable(std::string_view text, std::size_t most = 500);

} // namespace tekil::reconciliation
