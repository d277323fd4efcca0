// What happens to keys outside a batch's own transaction: duplicates, mismatches, replays, calls that were not sent.
// They are written after the response, in order, and a run of equal events is one row a second.
#pragma once

#include "core/base/uuid.h"
#include "core/db/connection.h"

#include <chrono>
#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tekil::operations {

class KeyEvents {
public:
    // The kinds are those of tekil.key_event_kind.
    void note(std::int64_t merchantId, const std::string& key, Uuid operationId, std::string_view kind);

    // Writes what was noted since the last flush; what could not be written is kept for the next one.
    Result<void> flush(db::Connection& connection, Uuid instance);

private:
    struct Run {
        Uuid operationId;
        std::string kind;
        std::chrono::nanoseconds firstAt;
        std::int64_t times = 1;
    };
    using Runs = std::map<std::pair<std::int64_t, std::string>, std::vector<Run>>; // by merchant and key
    static constexpr std::size_t kMaxKeys = 50'000; // beyond, new keys are not noted until the next flush
    static constexpr std::size_t kMaxRuns = 16;     // beyond, an event joins the key's last run of its kind

    static void append(std::vector<Run>& runs, Run run);

    std::mutex m_mutex;
    Runs m_runs;
};

} // namespace tekil::operations
