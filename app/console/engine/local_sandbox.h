// What the guided setup offers for trying Tekil: a simulated bank inside the console, and a test payment.
#pragma once

#include "app/sandbox/bank.h"
#include "core/db/connection.h"
#include "ui/shell/embedded_engine.h"

namespace tekil::console {

class SimulatedBank {
public:
    // Starts on a free port and points the simulated providers at it. Its records are kept in the workspace.
    static Result<std::unique_ptr<SimulatedBank>> start(db::Connection& owner, const std::filesystem::path& workspace);

private:
    http::Loop m_loop{{.name = "bank"}};
    std::unique_ptr<sandbox::Bank> m_bank;
};

// Sends them all at once, each only once, and waits for their responses.
QVector<ui::MerchantResponse> sendToEngine(const std::string& engineUrl, const QVector<ui::MerchantRequest>& requests);

} // namespace tekil::console
