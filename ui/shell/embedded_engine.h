// What the console knows of an engine of its own, beyond what the database says. Implemented in app/console; without a
// local workspace there is none.
#pragma once

#include "core/base/demo_progress.h"
#include "core/base/demo_scenario.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QObject>
#include <QString>

#include <cstdint>
#include <functional>
#include <optional>

namespace tekil::ui {

struct WorkspaceSettings {
    bool isProduction = false;
    int port = 8080, adminPort = 9090; // 0: any free one
};

struct EngineStatus {
    enum class Phase : std::uint8_t {
        Waiting,   // another program is at work in the workspace
        Creating,  // the workspace is made
        Starting,  // its server, then the engine
        Migrating, // the database is brought to this program's schema
        Running,
        Joined,    // another process runs the workspace: no engine here
        Draining,
        Stopped,   // drained
        Failed,    // why is in `problem`
    };
    Phase phase = Phase::Starting;
    QString problem;          // Failed: facts, in English: a taken port with its holder, a refused directory
    bool databaseReady = false; // people can sign in, whatever the engine does
    QString conninfo;         // once databaseReady: without login and password
    QString httpUrl;          // Running: where merchants send payments
    int serverMajor = 0;      // of PostgreSQL; 0: not known yet
    int schemaVersion = 0;
    bool recovering = false;  // the end before was not in order: what was under way is taken up again
    std::int64_t recoveringPayments = 0; // under way at that end
    std::int64_t recoveringUnknown = 0;
    std::optional<WorkspaceSettings> settings;
    bool needsSetup = false; // the database has no operator
    std::optional<DemoProgress> seeding; // once the demo has begun to fill the database
    bool isDemoAtDiskLimit = false; // its traffic has stopped
    std::uint64_t inFlight = 0;
    std::uint64_t requestsLastMinute = 0;
};

struct MerchantRequest {
    QString apiKey, idempotencyKey, path;
    QString body; // empty: a GET
};

struct MerchantResponse {
    int status = 0; // 0: there is none, and the body says why
    QString body;
    bool isReplay = false;
};

class EmbeddedEngine : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

    virtual EngineStatus status() const = 0;
    virtual QString directory() const = 0; // the workspace's
    virtual bool isDemo() const = 0;
    virtual void playDemo(DemoScenario /*scenario*/) {} // only a running demo has scenarios
    virtual void retry() = 0; // after Failed
    // Stops taking work, ends or hands over what is in flight, leaves the workspace; ends with Stopped. Idempotent.
    virtual void drain() = 0;

    // Stores them, and restarts the engine if it has failed or a port has changed. False if they cannot be stored.
    virtual bool applySettings(const WorkspaceSettings& /*settings*/) { return false; }
    // Calls tekil.first_setup as the workspace's owner; setupAnswered follows.
    virtual void firstSetup(const QJsonArray& /*changes*/, bool /*onlyCheck*/) {}
    // These two call `then` on this thread, unless `context` is gone.
    // Sends the requests to the merchant API at the same time, and each only once. The responses are in their order.
    virtual void sendRequests(const QVector<MerchantRequest>& /*requests*/, QObject* /*context*/,
                              std::function<void(const QVector<MerchantResponse>&)> /*then*/)
    {
    }
    // Opens a lira account that the merchant of demoApiKey() may debit. `then` gets its number, or nothing.
    virtual void openDemoAccount(qint64 /*balanceMinor*/, QObject* /*context*/,
                                 std::function<void(std::optional<qint64>)> /*then*/)
    {
    }
    virtual QString demoApiKey() const { return {}; } // of a merchant of the running demo

Q_SIGNALS:
    void changed();
    void setupAnswered(const QJsonObject& answer); // only "message" if the database could not be asked
};

} // namespace tekil::ui
