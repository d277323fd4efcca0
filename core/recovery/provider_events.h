// What providers tell by themselves (POST /providers/{name}/events): signed, stored before it is answered, and applied
// as an inquiry's answer would be. Late truth is a case, never a revival.
#pragma once

#include "core/http/loop.h"
#include "core/http/server.h"
#include "core/payments/lane.h"
#include "core/payments/pipeline.h"
#include "core/providers/provider.h"

#include <atomic>
#include <string>
#include <string_view>

namespace tekil::recovery {

class ProviderEvents {
public:
    ProviderEvents(http::Loop& loop, std::string dsn, Uuid instance, int niceness);

    static bool isFor(std::string_view path) { return path.starts_with("/providers/"); }
    // Runs on a loop thread and does not block; answers later.
    void handle(const http::Request& request, const http::Responder& responder);
    // Applies what waits, now and whenever more comes; without it events are only stored here.
    void start();
    void stop(); // the loop has ended before

private:
    struct Subject {
        providers::Call call = providers::Call::Charge;
        Uuid id;
        std::int64_t epoch = 0;
        std::int64_t merchantId = 0;
        std::string key;
        Uuid paymentId;
    };

    Result<void> store(db::Connection& connection, const std::string& provider, const http::Request& request,
                       const http::Responder& responder);
    void look();
    void wake();
    Result<void> applyWaiting(db::Connection& connection);
    Result<void> apply(db::Connection& connection, std::int64_t event, std::int64_t provider, const std::string& body);
    Result<void> applyUnmatched(db::Connection& connection, std::int64_t event) const;
    Result<std::string> book(db::Connection& connection, const Subject& subject,
                             const providers::ChargeOutcome& outcome) const;
    Result<void> end(db::Connection& connection, std::int64_t event, std::string_view state, std::string_view outcome,
                     const Subject* subject) const;

    http::Loop& m_loop;
    const Uuid m_instance;
    std::atomic<bool> m_applies = false;
    std::atomic<bool> m_stopped = false;
    std::atomic<bool> m_woken = false;
    payments::Lane<payments::Chore> m_lane; // last: it uses all of the above
};

} // namespace tekil::recovery
