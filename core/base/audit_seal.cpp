#include "core/base/audit_seal.h"

#include "core/base/json.h"

#include <charconv>

namespace tekil::audit {

namespace {

std::string countersignedText(std::int64_t last, const Sha256& head)
{
    return "tekil-audit-countersignature-1\n" + std::to_string(last) + "\n" + hex(head) + "\n";
}

} // namespace

std::string countersignatureFacts(const SigningKey& key, std::int64_t last, const Sha256& head, std::string_view reason)
{
    return JsonWriter()
        .number("lastEntry", last)
        .member("head", hex(head))
        .member("keyId", key.id())
        .member("signature", toHex(key.sign(countersignedText(last, head))))
        .member("reason", reason)
        .take();
}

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
    const auto wrong = [&](std::string what, bool isAboutKey) {
        m_problems.push_back({seal.last, std::move(what), isAboutKey});
    };
    const bool followsSigned = m_seals > m_unsigned;
    ++m_seals;
    if (seal.keyId.empty()) {
        ++m_unsigned;
        if (followsSigned)
            wrong("is not signed, and a seal before it is", true);
    } else if (!m_keys.isEmpty() && !m_keys.has(seal.keyId)) {
        wrong("is signed with the key " + seal.keyId + ", which is not trusted here", true);
    } else if (!m_keys.isEmpty() && !m_keys.verifies(seal.keyId, signedText(seal), seal.signature)) {
        wrong("does not have the signature of the key " + seal.keyId, false);
    }
    if (!m_problems.empty())
        m_heads.emplace(seal.last, seal.head);
    m_last = seal;
}

void SealJudge::seeCountersignature(std::string_view facts)
{
    const auto json = parseJson(facts);
    if (!json)
        return;
    const std::string_view number = json->textOf("lastEntry");
    std::int64_t last = 0;
    std::from_chars(number.data(), number.data() + number.size(), last);
    const auto head = m_heads.find(last);
    const auto signature = fromHex(json->textOf("signature"));
    if (head == m_heads.end() || !signature || json->textOf("head") != hex(head->second))
        return;
    if (m_keys.isEmpty()
        || m_keys.verifies(std::string(json->textOf("keyId")), countersignedText(last, head->second), *signature))
        m_countersigned += static_cast<std::int64_t>(std::erase_if(
            m_problems, [last](const SealProblem& problem) { return problem.isAboutKey && problem.last <= last; }));
}

void SealJudge::end()
{
    if (!m_keys.isEmpty() && m_seals > 0 && m_unsigned == m_seals)
        m_problems.push_back({m_last.last, "is not signed, like every seal before it, although there is a key", true});
}

} // namespace tekil::audit
