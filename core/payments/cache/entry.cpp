#include "core/payments/cache/entry.h"

#include <algorithm>

namespace tekil::cache {

namespace {

// A value is the signature, these fields with big-endian numbers, and the body. A new layout needs a new label.
constexpr std::string_view kValueLabel = "tekil cache value 1\n";
constexpr std::string_view kNameLabel = "tekil cache name 1\n";
constexpr std::size_t kSignatureSize = sizeof(Sha256);
constexpr std::size_t kFieldsSize = sizeof(RequestHash::version) + sizeof(RequestHash::digest) + sizeof(Uuid)
                                    + sizeof(Entry::status) + sizeof(Entry::expiresAtUs);

std::string signatureOf(std::string_view content, std::string_view name, std::string_view apiKey)
{
    const Sha256 digest = hmacSha256(apiKey, std::string(kValueLabel).append(name).append("\n").append(content));
    return {digest.begin(), digest.end()};
}

template <class Number>
void appendNumber(std::string& bytes, Number number)
{
    for (std::size_t left = sizeof number; left > 0; --left)
        bytes += static_cast<char>(static_cast<std::uint64_t>(number) >> (8 * (left - 1)));
}

template <std::size_t Size>
std::array<std::uint8_t, Size> takeBytes(std::string_view& bytes)
{
    std::array<std::uint8_t, Size> taken{};
    std::copy_n(bytes.begin(), Size, taken.begin());
    bytes.remove_prefix(Size);
    return taken;
}

template <class Number>
Number takeNumber(std::string_view& bytes)
{
    std::uint64_t number = 0;
    for (const std::uint8_t byte : takeBytes<sizeof(Number)>(bytes))
        number = number << 8 | byte;
    return static_cast<Number>(number);
}

} // namespace

std::string entryName(std::string_view generation, const EntryKey& key)
{
    return "tekil:" + std::string(generation) + ":" + std::to_string(key.merchantId) + ":"
           + hex(hmacSha256(key.apiKey, std::string(kNameLabel) + key.idempotencyKey));
}

std::string sealEntry(const Entry& entry, std::string_view name, std::string_view apiKey)
{
    std::string content;
    appendNumber(content, entry.hash.version);
    content.append(entry.hash.digest.begin(), entry.hash.digest.end());
    content.append(entry.operationId.bytes().begin(), entry.operationId.bytes().end());
    appendNumber(content, entry.status);
    appendNumber(content, entry.expiresAtUs);
    content += entry.body;
    return signatureOf(content, name, apiKey) + content;
}

std::optional<Entry> openEntry(std::string_view value, std::string_view name, std::string_view apiKey)
{
    if (value.size() < kSignatureSize + kFieldsSize)
        return std::nullopt;
    std::string_view content = value.substr(kSignatureSize);
    if (!sameInConstantTime(value.substr(0, kSignatureSize), signatureOf(content, name, apiKey)))
        return std::nullopt;
    Entry entry;
    entry.hash.version = takeNumber<std::int16_t>(content);
    entry.hash.digest = takeBytes<sizeof(Sha256)>(content);
    entry.operationId = Uuid(takeBytes<sizeof(Uuid)>(content));
    entry.status = takeNumber<std::int16_t>(content);
    entry.expiresAtUs = takeNumber<std::int64_t>(content);
    entry.body = content;
    return entry;
}

} // namespace tekil::cache
