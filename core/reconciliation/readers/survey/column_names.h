// The role that a column's name suggests.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::reconciliation {

// How sure a suggestion is; the surest are assigned first.
enum class NameMatch : std::uint8_t { Common, Shipped, Keyword };

// Keys of [columns] for a folded header, best first. The column's contents decide among them.
std::vector<std::string_view> rolesOfName(const std::string& name, NameMatch match);

} // namespace tekil::reconciliation
