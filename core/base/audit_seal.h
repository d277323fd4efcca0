// A seal: what vouches for the entries up to its last one. Whoever judges seals, in the database or in an export, does
// it here.
#pragma once

#include "core/base/audit_entry.h"
#include "core/base/audit_key.h"

#include <cstdint>
#include <string>
#include <vector>

namespace tekil::audit {

struct Seal {
    std::int64_t first = 0;
    std::int64_t last = 0;
    Sha256 previous{}; // the hash before the first entry
    Sha256 head{};     // of the last entry
    std::string sealedAt;
    std::string keyId;     // empty: sealed without a key
    std::string signature; // 64 bytes, or empty
};

// What is signed: lines of text, each ended by a line feed: "tekil-audit-seal-1", first, last, previous and head in
// hex, the time, the key's id.
std::string signedText(const Seal& seal);

std::string lineOf(const Seal& seal);

struct SealProblem {
    std::int64_t last;
    std::string what;
};

// Judges seals, given in their order. Once one is signed all after it are; with keys at hand the last one is signed by
// one of them. Without keys signatures are not looked at.
class SealJudge {
public:
    explicit SealJudge(const PublicKeys& keys) : m_keys(keys) {}

    void see(const Seal& seal);
    void end();

    const std::vector<SealProblem>& problems() const { return m_problems; }
    std::int64_t seals() const { return m_seals; }
    std::int64_t unsignedSeals() const { return m_unsigned; }
    const Seal& last() const { return m_last; }

private:
    const PublicKeys& m_keys;
    std::vector<SealProblem> m_problems;
    std::int64_t m_seals = 0;
    std::int64_t m_unsigned = 0;
    Seal m_last;
};

} // namespace tekil::audit
