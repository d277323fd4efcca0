// The kinds of provider that this program knows.
#pragma once

#include "core/providers/adapter.h"

#include <span>

namespace tekil::providers {

// An internal provider moves money between accounts. It makes no call, so it has no adapter.
inline constexpr Kind kInternal{
    .name = "internal", .title = "Wallets", .funds = Kind::Funds::Account, .capability = "idempotent,inquiry"};

std::span<const Adapter* const> adapters();
const Adapter* findAdapter(std::string_view name); // by Adapter::name(); null for an internal or unknown kind
std::vector<Kind> kinds(); // the adapters' and the internal one

// Whether a provider of this kind supports and takes the operation. RequestInvalid, AmountInvalid or CurrencyInvalid.
Result<void> checkSubject(std::string_view kind, const Subject& subject);
// The names of the adapters that do not, separated by commas.
std::string refusingKinds(const Subject& subject);

} // namespace tekil::providers
