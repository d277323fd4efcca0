// What a file is, told from its first bytes: its format, and of CSV the shipped profile whose header it has.
#pragma once

#include "core/reconciliation/readers/common/profile.h"

#include <span>
#include <string_view>

namespace tekil::reconciliation {

inline constexpr std::size_t kSniffed = 65'536; // bytes that are looked at

// The one profile of those given that reads such a file. Refused: none does; InvalidArgument: two fit equally, name
// one.
Result<const Profile*> sniff(std::string_view head, std::span<const Profile> profiles, bool isSheet = false);

} // namespace tekil::reconciliation
