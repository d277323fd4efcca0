// Setup changes that the database's owner makes without approval, and the lists that go with them.
#pragma once

#include "core/base/json.h"
#include "core/db/connection.h"

namespace tekil::setup {

struct Change {
    std::string kind, name;
    std::string fields; // JSON, such as {"change":"disable"}; sql/routines/admin/setup/fields.sql lists them
    std::string secret = {}; // bytes
    std::optional<std::int64_t> amount = {};
    std::string auditName = {}; // of a command that has its own, such as merchant.refunds

    void addField(std::string_view field, std::string_view json);
};

struct Outcome {
    std::string code; // "done", "no_change", or why it was refused
    std::string field, problem, message; // of a refusal; the first two may be empty
    std::optional<std::int64_t> id; // of the merchant, provider or new account
    JsonValue facts;

    bool isRefusal() const { return code != "done" && code != "no_change"; }
};

// Validates, applies and audits the change in one transaction.
Result<Outcome> apply(db::Connection& owner, const Change& change, std::string_view by);
// A refusal that names its command-line option: NotFound, AlreadyExists (the name is taken) or InvalidArgument.
Error errorOf(const Change& change, const Outcome& refusal);
// apply(), with a refusal as that error.
Result<Outcome> applyOrFail(db::Connection& owner, const Change& change, std::string_view by);

// The guided setup of a local workspace. Takes and returns the JSON of sql/routines/admin/setup/changes.sql.
Result<std::string> firstSetup(db::Connection& owner, const std::string& changes, bool onlyCheck, std::string_view by);

struct LocalState {
    bool hasNoOperator = false, usesSimulatedBank = false, usesRabbitMq = false;
};
Result<LocalState> localState(db::Connection& owner);
Result<void> pointSimulatedProviders(db::Connection& owner, const std::string& url);

// JSON objects, by name. The noun is merchant, provider, webhook, operator or limit.
Result<std::vector<std::string>> listEntries(db::Connection& owner, std::string_view noun);
Result<std::vector<std::string>> listAccounts(db::Connection& owner, std::int64_t after, std::int64_t limit);

} // namespace tekil::setup
