// What providers tell by themselves (POST /providers/{name}/events): signed, stored before it is answered, and applied
// as an inquiry's answer would be. Late truth is a case, never a revival.
#pragma once

#include "core/base/digest.h"
#include "core/base/sealed_box.h"
#include "core/http/server.h"
#include "core/jobs/chore_task.h"
#include "core/providers/provider_registry.h"
#include "core/recovery/customer_return.h"

#include <atomic>
#include <string>
#include <string_view>

namespace tekil::recovery {

class ProviderEvents {
public:
    ProviderEvents(std::string dsn, Uuid instance, int niceness, std::optional<SecretsKey> key,
                   providers::ProviderRegistry& providers);

    // Returning customers share the lane of events, so that no unauthenticated request delays a merchant's.
    static bool isFor(std::string_view path);
    // Runs on a loop thread and does not block; answers later.
    void handle(const http::Request& request, const http::Responder& responder);
    // Applies stored events. Unless it is started, this engine only stores them.
    jobs::PeriodicTask& task() { return m_task; }
    void stop() { m_lane.stop(); } // the loop has ended before

private:
    struct Subject {
        OperationKind kind = OperationKind::Charge;
        Uuid id;
        std::int64_t epoch = 0;
        std::int64_t merchantId = 0;
        std::string key;
        Uuid paymentId;
    };

    Result<void> store(db::Connection& connection, const std::string& provider, const http::Request& request,
                       const http::Responder& responder);
    // A signed event that is not answered yet.
    struct Delivery {
        std::int64_t provider = 0;
        Sha256 hash = {};
        http::Responder responder;
    };
    Result<void> retrieve(db::Connection& connection, http::OutRequest request, const Delivery& delivery);
    Result<void> keep(db::Connection& connection, const Result<std::string>& object, const Delivery& delivery);
    Result<jobs::NextRun> applyWaiting(db::Connection& connection);
    Result<void> apply(db::Connection& connection, std::int64_t event, std::int64_t provider, const std::string& body,
                       std::string_view savedMethod);
    Result<void> applyUnmatched(db::Connection& connection, std::int64_t event) const;
    Result<std::string> book(db::Connection& connection, const Subject& subject,
                             const providers::ChargeOutcome& outcome) const;
    Result<void> end(db::Connection& connection, std::int64_t event, std::string_view state, std::string_view outcome,
                     const Subject* subject) const;

    const Uuid m_instance;
    const std::optional<SecretsKey> m_key;
    providers::ProviderRegistry& m_providers;
    jobs::ChoreLane m_lane;
    jobs::ChoreTask m_task;
};

} // namespace tekil::recovery
