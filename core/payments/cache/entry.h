// The name and the signed value of a cached response. Both are HMACs under the merchant's API key, which Redis never
// sees, so write access to Redis is not enough to forge, alter or move an entry.
#pragma once

#include "core/base/digest.h"
#include "core/base/uuid.h"

namespace tekil::cache {

struct EntryKey {
    std::int64_t merchantId = 0;
    std::string apiKey; // as presented, and already authenticated
    std::string idempotencyKey;
};

struct RequestHash {
    std::int16_t version = 0;
    Sha256 digest = {};

    friend bool operator==(const RequestHash&, const RequestHash&) = default;
};

struct Entry {
    RequestHash hash;
    Uuid operationId;
    std::int16_t status = 0;
    std::int64_t expiresAtUs = 0; // Unix time by the database's clock
    std::string body;

    friend bool operator==(const Entry&, const Entry&) = default;
};

// "tekil:<generation>:<merchant>:<64 hex digits>"
std::string entryName(std::string_view generation, const EntryKey& key);
std::string sealEntry(const Entry& entry, std::string_view name, std::string_view apiKey);
// Nothing unless the value was sealed for this name with this API key.
std::optional<Entry> openEntry(std::string_view value, std::string_view name, std::string_view apiKey);

} // namespace tekil::cache
