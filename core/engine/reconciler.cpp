#include "core/engine/reconciler.h"

#include "core/reconciliation/settlement_import.h"

#include <spdlog/spdlog.h>

namespace tekil::engine {

namespace {

using namespace std::chrono_literals;

constexpr auto kLook = 1s;
constexpr auto kPause = 20ms; // between batches while there is more: the others' turn
constexpr int kNicer = 5; // payments come first

Result<void> runAll(db::Connection& connection, std::vector<payments::Chore>& chores)
{
    for (payments::Chore& chore : chores)
        if (auto done = chore.run(connection); !done)
            return done;
    return {};
}

} // namespace

Reconciler::Reconciler(http::Loop& loop, Options options)
    : m_loop(loop), m_options(std::move(options)),
      m_lane({.name = "reconcile", .dsn = m_options.dsn, .niceness = m_options.niceness + kNicer, .patience = 2s},
             runAll, [](std::vector<payments::Chore>& chores, const Error& error) {
                 for (payments::Chore& chore : chores)
                     chore.failed(error);
             })
{
}

void Reconciler::stop()
{
    m_stopped = true;
    m_lane.stop();
}

void Reconciler::look()
{
    if (m_stopped)
        return;
    const auto failed = [this](const Error& error) {
        if (error.code != ErrorCode::Draining)
            spdlog::warn("settlement files' consequences: {}", error.detail);
        m_loop.after(kLook, [this] { look(); });
    };
    if (!m_lane.push(payments::Chore{[this](db::Connection& connection) { return applyOnce(connection); }, failed}))
        m_stopped = true; // the lane has ended
}

Result<void> Reconciler::applyOnce(db::Connection& connection)
{
    bool more = false;
    if (m_options.mayWork()) {
        const auto applied = reconciliation::applyConsequences(connection, m_options.instance);
        if (!applied)
            return applied.error();
        std::string told;
        for (const auto& [outcome, count] : applied->outcomes)
            if (outcome != "wait" && outcome != "ask")
                told += (told.empty() ? "" : ", ") + std::to_string(count) + " " + outcome;
        if (!told.empty())
            spdlog::info("from settlement files: {}", told);
        more = applied->more;
    }
    m_loop.after(more ? std::chrono::milliseconds(kPause) : kLook, [this] { look(); });
    return {};
}

} // namespace tekil::engine
