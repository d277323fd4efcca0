// A row of the audit log as it is hashed, and as an export holds it: one line of JSON whose texts are exactly those
// that were hashed.
#pragma once

#include "core/base/digest.h"
#include "core/base/result.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tekil::audit {

// Before the first entry.
inline constexpr Sha256 kNoHash{};

struct Entry {
    std::int64_t number = 0;
    std::int64_t entryId = 0;
    std::string at; // 2026-03-05T14:07:09.118000Z
    std::string actorKind;
    std::optional<std::string> actorOid;
    std::string actor, act, subject;
    std::optional<std::string> clientActionId;
    std::string facts; // JSON, as PostgreSQL writes it
};

// The hash under its number: SHA-256 of the hash before it and the entry's fields, each with its length. It equals what
// tekil.audit_bytes makes.
Sha256 hashAfter(const Sha256& before, const Entry& entry);

std::string lineOf(const Entry& entry, const Sha256& hash);
// The first line of an export. `previous` is the hash before entry `from`.
std::string headerLine(std::int64_t from, std::int64_t to, const Sha256& previous);

// 64 lower-case digits. RequestInvalid.
Result<Sha256> readHash(std::string_view text);

// An even number of lower-case digits. RequestInvalid.
Result<std::string> fromHex(std::string_view text);
std::string toHex(std::string_view bytes);

} // namespace tekil::audit
