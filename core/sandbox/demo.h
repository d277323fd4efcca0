// The demonstration: a simulated bank with faults, merchants, accounts, people, and live traffic with retries and
// duplicates through the merchant API, as strangers would send it.
#pragma once

#include "core/base/demo_scenario.h"
#include "core/base/result.h"

#include <chrono>
#include <filesystem>
#include <memory>
#include <string>

namespace tekil::sandbox {

struct DemoOptions {
    std::string ownerDsn;            // tekil_owner: seeds what is missing
    std::filesystem::path
        directory; // the workspace: DIR/demo-logins, DIR/demo-merchants and the banks' books (each 0600) are kept here
    std::chrono::milliseconds gap{3'000}; // between two payments; faster traffic would dwarf the history
    std::chrono::milliseconds settlementPeriod{40'000}; // between a bank's settlement files
    bool withHistory = true; // a month of it, if the workspace has no payments yet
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
    // Ends the traffic first, then the bank; to be called before the engine drains.
    void stopTraffic();
    void stop();

private:
    struct Impl;
    explicit Demo(std::unique_ptr<Impl> impl);
    std::unique_ptr<Impl> m_impl;
};

} // namespace tekil::sandbox
