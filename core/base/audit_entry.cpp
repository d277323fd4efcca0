#include "core/base/audit_entry.h"

#include "core/base/json.h"

#include <algorithm>

namespace tekil::audit {

namespace {

void addField(std::string& bytes, std::string_view text)
{
    const auto size = static_cast<std::uint32_t>(text.size());
    for (const int shift : {24, 16, 8, 0})
        bytes += static_cast<char>(size >> shift & 0xFF);
    bytes += text;
}

void addOptional(std::string& bytes, const std::optional<std::string>& text)
{
    if (text)
        addField(bytes, *text);
    else
        bytes += "\xFF\xFF\xFF\xFF";
}

int digitOf(char c)
{
    if (c >= '0' && c <= '9')
        return c - '0';
    return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

} // namespace

Sha256 hashAfter(const Sha256& before, const Entry& entry)
{
    std::string bytes(before.begin(), before.end());
    addField(bytes, "tekil-audit-1");
    addField(bytes, std::to_string(entry.number));
    addField(bytes, std::to_string(entry.entryId));
    addField(bytes, entry.at);
    addField(bytes, entry.actorKind);
    addOptional(bytes, entry.actorOid);
    for (const std::string* const text : {&entry.actor, &entry.act, &entry.subject})
        addField(bytes, *text);
    addOptional(bytes, entry.clientActionId);
    addField(bytes, entry.facts);
    return sha256(bytes);
}

std::string lineOf(const Entry& entry, const Sha256& hash)
{
    const auto text = [](const std::optional<std::string>& value) { return value ? quoteJson(*value) : "null"; };
    return JsonWriter()
        .number("number", entry.number)
        .number("entryId", entry.entryId)
        .member("at", entry.at)
        .member("actorKind", entry.actorKind)
        .raw("actorOid", text(entry.actorOid))
        .member("actor", entry.actor)
        .member("act", entry.act)
        .member("subject", entry.subject)
        .raw("clientActionId", text(entry.clientActionId))
        .member("facts", entry.facts)
        .member("hash", hex(hash))
        .take();
}

std::string headerLine(std::int64_t from, std::int64_t to, const Sha256& previous)
{
    return JsonWriter()
        .number("tekilAudit", 1)
        .number("from", from)
        .number("to", to)
        .member("previous", hex(previous))
        .take();
}

Result<std::string> fromHex(std::string_view text)
{
    std::string bytes;
    for (std::size_t at = 0; at + 1 < text.size(); at += 2) {
        const int high = digitOf(text[at]);
        const int low = digitOf(text[at + 1]);
        if (high < 0 || low < 0)
            return Error{ErrorCode::RequestInvalid, "is no text of hex digits"};
        bytes += static_cast<char>(high << 4 | low);
    }
    if (text.size() % 2 != 0)
        return Error{ErrorCode::RequestInvalid, "is no text of hex digits"};
    return bytes;
}

std::string toHex(std::string_view bytes)
{
    static constexpr char kDigits[] = "0123456789abcdef";
    std::string text;
    for (const char c : bytes) {
        text += kDigits[static_cast<unsigned char>(c) >> 4];
        text += kDigits[static_cast<unsigned char>(c) & 0x0F];
    }
    return text;
}

Result<Sha256> readHash(std::string_view text)
{
    const auto bytes = fromHex(text);
    if (!bytes || bytes->size() != kNoHash.size())
        return Error{ErrorCode::RequestInvalid, "is no hash of 64 hex digits"};
    Sha256 hash{};
    std::copy(bytes->begin(), bytes->end(), hash.begin());
    return hash;
}

} // namespace tekil::audit
