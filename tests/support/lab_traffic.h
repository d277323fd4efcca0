// Steady payments against an EngineLab while a test breaks something, and the engine's metrics.
#pragma once

#include "tests/support/engine_lab.h"

#include <atomic>
#include <mutex>
#include <thread>

namespace tekil::test {

// Each client pays and then repeats its request. A final response must be 201, and its replay identical.
class LabTraffic {
public:
    LabTraffic(const EngineLab& lab, int clients, Texts headers = {});
    ~LabTraffic() { stop(); }

    std::int64_t payments() const { return m_payments; }
    // Waits until so many more payments were accepted. False after 60 s.
    bool awaitMore(std::int64_t count) const;
    // The unexpected responses, or "".
    std::string stop();

private:
    void pay();

    const EngineLab& m_lab;
    const Texts m_headers;
    std::atomic<std::int64_t> m_payments = 0;
    std::atomic<bool> m_stopping = false;
    std::mutex m_mutex;
    std::string m_complaints;
    std::vector<std::thread> m_clients;
};

// The value of a series without labels at the engine's /metrics, or -1.
std::int64_t seriesOf(const EngineLab& lab, const Engine& engine, const std::string& name);
// Polls the condition. False after the timeout.
bool eventually(const std::function<bool()>& condition, std::chrono::seconds timeout = std::chrono::seconds(60));

} // namespace tekil::test
