// The console's own engine: opens the local workspace and runs the engine on a thread of its own.
#pragma once

#include "app/console/engine/local_sandbox.h"
#include "app/sandbox/demo.h"
#include "core/admin/workspace/engine_lock.h"
#include "core/admin/workspace/server_keeper.h"
#include "core/admin/workspace/workspace.h"
#include "core/engine/engine.h"
#include "ui/shell/embedded_engine.h"

#include <QPointer>
#include <QTimer>

#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>

namespace tekil::console {

// Addresses from the command line, which override the workspace's ports.
struct ListenOverrides {
    std::string api = {}, admin = {};
};

class ConsoleEngine : public ui::EmbeddedEngine {
public:
    ConsoleEngine(std::filesystem::path directory, bool demo, ListenOverrides listen = {});
    ~ConsoleEngine() override; // waits for what runs

    void start();

    ui::EngineStatus status() const override;
    QString directory() const override;
    bool isDemo() const override { return m_demo; }
    void playDemo(DemoScenario scenario) override;
    void retry() override;
    void drain() override;
    bool applySettings(const ui::WorkspaceSettings& settings) override;
    void firstSetup(const QJsonArray& changes, bool onlyCheck) override;
    void sendRequests(const QVector<ui::MerchantRequest>& requests, QObject* context,
                      std::function<void(const QVector<ui::MerchantResponse>&)> then) override;
    void openDemoAccount(qint64 balanceMinor, QObject* context,
                         std::function<void(std::optional<qint64>)> then) override;
    QString demoApiKey() const override;

private:
    void runOnThread(std::function<void()> work);
    void bringUp();  // on the thread
    void bringDown(); // on the thread
    void runEngine(); // on the thread
    void takeOverIfAlone();
    bool openWorkspace();
    void countLeftBehind();
    void stopEngine();
    bool startEngine();
    bool followSetup(bool runsBank);
    bool openDemo();
    void set(const std::function<void(ui::EngineStatus&)>& change);
    void fail(const Error& error);
    void count();
    sandbox::Demo* runningDemo() const; // on the window's thread; null if none runs
    void followDiskLimit();
    void showSeeding(DemoProgress progress);
    void deliver(const QPointer<QObject>& context, std::function<void()> call); // from the thread

    const std::filesystem::path m_directory;
    const bool m_demo;
    ListenOverrides m_listen; // guarded by m_mutex
    mutable std::mutex m_mutex; // guards the status and the engine's pointer
    ui::EngineStatus m_status;
    std::optional<workspace::Workspace> m_workspace;
    std::unique_ptr<workspace::ServerKeeper> m_keeper; // ends before the workspace is left
    std::optional<workspace::EngineLock> m_engineLock; // the window's thread uses it only while Joined
    std::unique_ptr<engine::Engine> m_engine;
    std::unique_ptr<sandbox::Demo> m_demonstration;
    std::unique_ptr<SimulatedBank> m_bank;
    std::thread m_thread;
    bool m_usesRabbitMq = false; // of the thread
    int m_secondsAlone = 0; // while Joined
    bool m_draining = false;
    QTimer m_second;
    std::deque<std::uint64_t> m_requests; // answered so far, a sample a second
};

} // namespace tekil::console
