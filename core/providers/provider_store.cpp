#include "core/providers/provider_store.h"

#include "core/http/client.h"
#include "core/providers/adapters.h"
#include "sql_queries.h"

#include <charconv>

namespace tekil::providers {

namespace {

// "{402,403}"
std::vector<int> readIntArray(std::string_view text)
{
    std::vector<int> numbers;
    const char* at = text.data();
    const char* end = text.data() + text.size();
    while (at < end) {
        int number = 0;
        const auto [stop, error] = std::from_chars(at, end, number);
        if (error == std::errc())
            numbers.push_back(number);
        at = error == std::errc() ? stop : at + 1;
    }
    return numbers;
}

} // namespace

Result<FoundProvider> findProvider(db::Connection& connection, const std::string& name)
{
    const auto rows = connection.run(sql::providers::byName, db::Params().add(name), db::Mode::Reads);
    if (!rows)
        return rows.error();
    if (rows->count() == 0)
        return Error{ErrorCode::NotFound, "there is no provider " + name};
    return FoundProvider{rows->int64(0, 0), std::string(rows->text(0, 1))};
}

Result<void> registerKinds(db::Connection& connection)
{
    for (const Kind& kind : kinds()) {
        db::Params params;
        params.add(kind.name).add(kind.title);
        params.add(kind.funds == Kind::Funds::Any ? "any" : kind.funds == Kind::Funds::Token ? "token" : "account");
        params.add(kind.capability).add(kind.defaultUrl).add(kind.timeout.count()).add(kind.needsSecret);
        params.add(kind.cancelsPages).add(kind.repeatsPages).add(kind.inquiriesPerMinute);
        if (const auto added = connection.run(sql::providers::addKind, params); !added)
            return added.error();
    }
    return {};
}

Result<ProviderRow> readProvider(db::Connection& connection, std::int64_t id, const std::optional<SecretsKey>& key)
{
    const auto rows = connection.run(sql::providers::read, db::Params().add(id), db::Mode::Reads);
    if (!rows)
        return rows.error();
    if (rows->count() == 0)
        return Error{ErrorCode::NotFound, "provider " + std::to_string(id) + " is not in the database"};
    Credentials credentials;
    for (int row = 0; row < rows->count() && !rows->isNull(row, 18); ++row) {
        const std::string_view name = rows->text(row, 18);
        auto value = openSecret(rows->bytes(row, 19), key);
        if (!value)
            return Error{ErrorCode::ProviderUnavailable,
                         "provider " + std::string(rows->text(0, 1)) + ": cannot decrypt its " + std::string(name)
                             + "; start the engine with the --secrets-key-file that it was encrypted for, or set it "
                               "again with admin provider set"};
        (name == "apiSecret"           ? credentials.apiSecret
         : name == "clientCertificate" ? credentials.clientCertificate
         : name == "ca"                ? credentials.ca
                                       : credentials.proxyLogin)
            = *std::move(value);
    }
    return ProviderRow{.id = id,
                       .name = std::string(rows->text(0, 1)),
                       .baseUrl = std::string(rows->optionalText(0, 2).value_or("")),
                       .canIdempotent = rows->boolean(0, 3),
                       .canInquiry = rows->boolean(0, 4),
                       .timeout = std::chrono::milliseconds(rows->int64(0, 5)),
                       .maxConcurrency = static_cast<std::size_t>(rows->int64(0, 6)),
                       .definiteRefusals = readIntArray(rows->text(0, 7)),
                       .sendDeadline = std::chrono::milliseconds(rows->int64(0, 8)),
                       .breaker = {.window = std::chrono::milliseconds(rows->int64(0, 11)),
                                   .minCalls = rows->int64(0, 9),
                                   .percent = rows->int64(0, 10),
                                   .failuresInARow = rows->int64(0, 20),
                                   .openFor = std::chrono::milliseconds(rows->int64(0, 12))},
                       .kind = std::string(rows->text(0, 13)),
                       .version = static_cast<std::int32_t>(rows->int64(0, 14)),
                       .proxyUrl = std::string(rows->optionalText(0, 15).value_or("")),
                       .rates = {rows->optionalInt64(0, 16).value_or(0), rows->optionalInt64(0, 17).value_or(0)},
                       .credentials = std::move(credentials),
                       .adapterName = std::string(rows->text(0, 21))};
}

} // namespace tekil::providers
