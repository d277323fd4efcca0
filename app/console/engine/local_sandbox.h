// What the guided setup offers for trying Tekil: a simulated bank inside the console, and a test payment.
#pragma once

#include "core/db/connection.h"
#include "core/sandbox/bank.h"

namespace tekil::console {

class SimulatedBank {
public:
    // Starts on a free port and points the simulated providers at it. Its records are kept in the workspace.
    static Result<std::unique_ptr<SimulatedBank>> start(db::Connection& owner, const std::filesystem::path& workspace);

private:
    http::Loop m_loop{{.name = "bank"}};
    std::unique_ptr<sandbox::Bank> m_bank;
};

struct TestPayment {
    std::string engineUrl, apiKey, idempotencyKey, path;
    std::string body; // empty: a GET
};
// Sends it once and waits. The status and body of the response; or 0, and why there is none.
std::pair<int, std::string> sendTestPayment(const TestPayment& payment);

} // namespace tekil::console
