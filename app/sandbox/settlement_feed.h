// Delivers a simulated bank's settlement files to its provider's watched folder, as a bank's file transfer would.
#pragma once

#include "app/sandbox/bank.h"
#include "core/db/connection.h"

namespace tekil::sandbox {

class SettlementFeed {
public:
    // Creates DIRECTORY/PROVIDER and makes it the provider's watched folder. Continues after the last delivered period.
    static Result<SettlementFeed> open(db::Connection& owner, const Bank& bank, const std::string& provider,
                                       const std::filesystem::path& directory);

    // Lets the provider's next file begin at `fromUs`.
    static Result<void> skipTo(const std::filesystem::path& directory, const std::string& provider,
                               std::int64_t fromUs);
    static std::string fileName(const std::string& provider, std::int64_t untilUs);

    // Writes the file for the bookings from the end of the last period up to `untilUs`.
    Result<void> deliver(std::int64_t untilUs);

private:
    SettlementFeed(const Bank& bank, std::filesystem::path folder);

    const Bank* m_bank;
    std::filesystem::path m_folder;
    std::filesystem::path m_cursorFile;
    std::int64_t m_fromUs = 0;
};

} // namespace tekil::sandbox
