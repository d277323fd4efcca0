#include "core/engine/settlement_fetcher.h"

#include "core/reconciliation/import/settlement_import.h"

#include <spdlog/spdlog.h>

namespace tekil::engine {

SettlementFetcher::SettlementFetcher(jobs::ConnectionPool& pool, providers::ProviderRegistry& providers,
                                     const std::string& dsn, Uuid instance, int niceness, std::function<bool()> mayWork)
    : PeriodicTask({.name = "fetch",
                    .period = std::chrono::seconds(1),
                    .niceness = niceness,
                    .startsAtOnce = true,
                    .onHold = [this] { m_importer.shutDown(); },
                    .interrupt = [this] { m_importer.shutDown(); }},
                   [this, mayWork = std::move(mayWork)] { return mayWork() ? fetchDue() : Result<void>(); }),
      m_pool(pool), m_providers(providers), m_instance(instance), m_importer(dsn, reconciliation::importSettings())
{
}

Result<void> SettlementFetcher::fetchDue()
{
    Result<std::optional<fetch::Step>> taken = std::optional<fetch::Step>();
    const auto take = [this, &taken](db::Connection& connection) {
        taken = fetch::takeStep(connection, m_instance);
        return taken ? Result<void>() : taken.error();
    };
    const auto isStopping = [this] { return isHeld(); };
    if (auto leased = m_pool.use(take, isStopping); !leased || !*taken) {
        m_importer.close();
        return leased;
    }
    const fetch::Step& step = **taken;
    wake();
    std::optional<fetch::Failure> failure;
    const auto done = runStep(step, failure);
    if (done)
        return {};
    m_importer.close();
    const Error& error = done.error();
    if (isHeld() || error.code == ErrorCode::Draining)
        failure.reset();
    else if (!failure)
        failure = {error.code == ErrorCode::ProviderUnavailable ? "unexpected" : "import_failed", error.detail};
    if (failure)
        spdlog::warn("cannot fetch the settlement data of {} for {}: {} ({})", step.provider,
                     fetch::dateOf(step.slice.day), failure->cause, failure->detail);
    return m_pool.use([&](db::Connection& connection) { return fetch::failStep(connection, step, failure); },
                      isStopping);
}

Result<void> SettlementFetcher::runStep(const fetch::Step& step, std::optional<fetch::Failure>& failure)
{
    const auto connection = m_importer.get();
    const auto sender = connection ? m_providers.load(**connection, step.providerId) : connection.error();
    if (!sender) {
        if (sender.error().code == ErrorCode::ProviderUnavailable)
            failure = {"unusable", sender.error().detail};
        return sender.error();
    }
    fetch::ProviderReader reader(*sender, [this] { return isHeld(); });
    auto done = fetch::runStep(**connection, step, std::bind_front(&fetch::ProviderReader::get, &reader),
                               [this] { return !isHeld(); });
    failure = reader.failure();
    return done;
}

} // namespace tekil::engine
