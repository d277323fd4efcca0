// The storage profile of idempotency records and the retention periods (docs/storage.md).
#pragma once

#include "core/db/connection.h"

#include <chrono>
#include <optional>
#include <string>

namespace tekil::setup {

inline constexpr std::chrono::seconds kForever{0};

struct Storage {
    std::string keys; // plain, time or hash
    std::int64_t partitions = 0; // of the hash profile
    std::chrono::seconds keyWindow{}; // of the time profile
    std::chrono::seconds providerBodies{}, inbox{}, uploads{}; // the first and the last may be kForever
};

// What is left out stays as it is.
struct StorageChange {
    std::optional<std::string> keys = {};
    std::optional<std::int64_t> partitions = {};
    std::optional<std::chrono::seconds> keyWindow = {}, providerBodies = {}, inbox = {}, uploads = {};
};

Result<Storage> readStorage(db::Connection& connection);
// Another profile rebuilds the table of records. Refused: an engine is running, or the profile cannot take so many
// keys.
Result<void> changeStorage(db::Connection& owner, const StorageChange& change, const std::string& by);

} // namespace tekil::setup
