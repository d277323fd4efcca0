#include "core/base/audit_seal.h"

#include "core/base/json.h"

namespace tekil::audit {

std::string signedText(const Seal& seal)
{
    std::string text = "tekil-audit-seal-1\n";
    for (const std::string& line : {std::to_string(seal.first), std::to_string(seal.last), hex(seal.previous),
                                    hex(seal.head), seal.sealedAt, seal.keyId})
        text += line + "\n";
    return text;
}

std::string lineOf(const Seal& seal)
{
    return JsonWriter()
        .number("seal", seal.last)
        .number("first", seal.first)
        .member("previous", hex(seal.previous))
        .member("head", hex(seal.head))
        .member("sealedAt", seal.sealedAt)
        .member("keyId", seal.keyId)
        .member("signature", toHex(seal.signature))
        .take();
}

void SealJudge::see(const Seal& seal)
{
    const auto wrong = [&](std::string what) { m_problems.push_back({seal.last, std::move(what)}); };
    const bool followsSigned = m_seals > m_unsigned;
    ++m_seals;
    if (seal.keyId.empty()) {
        ++m_unsigned;
        if (followsSigned)
            wrong("is not signed, and a seal before it is");
    } else if (!m_keys.isEmpty() && !m_keys.has(seal.keyId)) {
        wrong("is signed with the key " + seal.keyId + ", which is not trusted here");
    } else if (!m_keys.isEmpty() && !m_keys.verifies(seal.keyId, signedText(seal), seal.signature)) {
        wrong("does not have the signature of the key " + seal.keyId);
    }
    m_last = seal;
}

void SealJudge::end()
{
    if (!m_keys.isEmpty() && m_seals > 0 && m_unsigned == m_seals)
        m_problems.push_back({m_last.last, "is not signed, like every seal before it, although there is a key"});
}

} // namespace tekil::audit
