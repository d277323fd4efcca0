// A seal: what vouches for the entries up to its last one. Whoever judges seals, in the database or in an export, does
// it here.
#pragma once

#include "core/base/audit_entry.h"
#include "core/base/audit_key.h"

#include <cstdint>
#include <map>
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

// A countersignature vouches afterwards for the log up to a head, where seals are unsigned or have another key. It is
// an audit entry whose facts carry their own signature, because an engine seals whatever it finds in the log.
inline constexpr std::string_view kCountersignAct = "audit.countersign";
// The signed text is three lines: "tekil-audit-countersignature-1", the entry's number and its hash in hex.
std::string countersignatureFacts(const SigningKey& key, std::int64_t last, const Sha256& head,
                                  std::string_view reason);

struct SealProblem {
    std::int64_t last;
    std::string what;
    bool isAboutKey = false; // a missing or unknown key, which a countersignature makes good
};

// Judges seals, given in their order. Once one is signed all after it are; with keys at hand the last one is signed by
// one of them. Without keys signatures are not looked at.
class SealJudge {
public:
    explicit SealJudge(const PublicKeys& keys) : m_keys(keys) {}

    void see(const Seal& seal);
    // At any time after the seal that it names. An invalid one is ignored.
    void seeCountersignature(std::string_view facts);
    void end();

    const std::vector<SealProblem>& problems() const { return m_problems; }
    std::int64_t seals() const { return m_seals; }
    std::int64_t unsignedSeals() const { return m_unsigned; }
    std::int64_t countersignedSeals() const { return m_countersigned; }
    const Seal& last() const { return m_last; }

private:
    const PublicKeys& m_keys;
    std::vector<SealProblem> m_problems;
    std::int64_t m_seals = 0;
    std::int64_t m_unsigned = 0;
    std::int64_t m_countersigned = 0;
    std::map<std::int64_t, Sha256> m_heads; // from the first problem on
    Seal m_last;
};

} // namespace tekil::audit
