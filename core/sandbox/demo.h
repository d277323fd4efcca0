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
    std::string engineUrl;           // the merchant API that the traffic goes to
    std::filesystem::path
        directory; // the workspace: DIR/demo-logins, DIR/demo-merchants and the banks' books (each 0600) are kept here
    std::chrono::milliseconds gap{180}; // between two payments, on average
    std::chrono::milliseconds settlementPeriod{40'000}; // between a bank's settlement files
};

class Demo {
public:
    // Seeds merchants, accounts, the bank and the people that are missing, starts the bank and the traffic.
    static Result<std::unique_ptr<Demo>> start(DemoOptions options);
    ~Demo(); // stop()

    std::string bankUrl() const;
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
