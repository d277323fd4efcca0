// The demonstration: a simulated bank with faults, merchants, accounts, people, and live traffic with retries and
// duplicates through the merchant API, as strangers would send it.
#pragma once

#include "core/base/demo_progress.h"
#include "core/base/demo_scenario.h"
#include "core/base/result.h"

#include <chrono>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>

namespace tekil::sandbox {

struct DemoOptions {
    std::string ownerDsn;            // tekil_owner: seeds what is missing
    std::filesystem::path
        directory; // the workspace: DIR/demo-logins, DIR/demo-merchants and the banks' books (each 0600) are kept here
    std::chrono::milliseconds gap{3'000}; // between two payments; faster traffic would dwarf the history
    std::chrono::milliseconds settlementPeriod{600'000}; // between a bank's files; every chart marks them
    bool withHistory = true; // a month of it, if the workspace has no payments yet
    // The traffic and the settlement files stop while the directory is larger, or its disk is almost full.
    std::uintmax_t diskLimitBytes = kDemoDiskLimitBytes;
    std::function<void(DemoProgress)> onProgress = [](DemoProgress) {}; // on the thread of open()
};

class Demo {
public:
    // Seeds what is missing and starts the banks. Call it before the engine starts, which must not see a partial
    // history.
    static Result<std::unique_ptr<Demo>> open(DemoOptions options);
    ~Demo(); // stop()

    Result<void> startTraffic(const std::string& engineUrl); // to the merchant API; a second call does nothing

    std::string bankUrl() const;
    std::string apiKey() const; // of a merchant whose bank has authorizations and checkouts
    // Plays an incident for kDemoScenarioDuration, through real requests and bank faults. From any thread.
    // For RelayStopped it adds only the traffic; the caller pauses its engine's relay.
    void play(DemoScenario scenario);
    bool isAtDiskLimit() const; // from any thread
    // A new lira account with this balance, which the merchant of apiKey() may debit. From any thread; it blocks.
    Result<std::int64_t> openAccount(std::int64_t balanceMinor) const;
    // Ends the traffic first, then the bank; to be called before the engine drains.
    void stopTraffic();
    void stop();

private:
    struct Impl;
    explicit Demo(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

} // namespace tekil::sandbox
