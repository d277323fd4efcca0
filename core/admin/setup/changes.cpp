#include "core/admin/setup/changes.h"

#include "core/base/setup_field.h"
#include "core/db/first_column.h"
#include "sql_queries.h"

#include <spdlog/fmt/fmt.h>
#include <spdlog/fmt/ranges.h>

namespace tekil::setup {

namespace {

std::string textOf(const JsonValue& object, std::string_view name)
{
    const JsonValue* member = object.find(name);
    return member ? member->text : std::string();
}

// A duration's bound is in milliseconds, and is shown in the largest unit that fits.
std::string boundText(const std::string& field, const std::string& bound)
{
    if (!field.ends_with("Ms") || bound == "0")
        return bound;
    const std::int64_t ms = std::stoll(bound);
    for (const auto& [unit, size] : {std::pair("d", 86'400'000), {"h", 3'600'000}, {"m", 60'000}, {"s", 1'000}})
        if (ms % size == 0)
            return std::to_string(ms / size) + unit;
    return bound + "ms";
}

} // namespace

void Change::addField(std::string_view field, std::string_view json)
{
    fields.insert(fields.size() - 1, fmt::format(",{}:{}", quoteJson(field), json));
}

Result<Outcome> apply(db::Connection& owner, const Change& change, std::string_view by)
{
    db::Params params;
    params.add(change.kind).add(change.name).add(change.amount).add(change.fields).add(hex(change.secret)).add(by);
    const auto rows = owner.run(sql::setup::change, params.add(change.auditName));
    const auto answer = rows ? parseJson(rows->text(0, 0)) : Result<JsonValue>(rows.error());
    if (!answer)
        return answer.error();
    const JsonValue& facts = *answer->find("facts");
    Outcome outcome{
        textOf(*answer, "code"), textOf(facts, "field"), textOf(facts, "problem"), textOf(facts, "message"), {}, facts};
    if (outcome.message.empty())
        outcome.message = textOf(*answer, "message");
    if (facts.find("atMost"))
        outcome.message = fmt::format("the value must be from {} to {}",
                                      boundText(outcome.field, textOf(facts, "atLeast")),
                                      boundText(outcome.field, textOf(facts, "atMost")));
    if (facts.find("id"))
        outcome.message += ": " + textOf(facts, "id");
    for (const char* name : {"merchantId", "providerId", "accountId"})
        if (facts.find(name))
            outcome.id = std::stoll(textOf(facts, name));
    return outcome;
}

Error errorOf(const Change& change, const Outcome& refusal)
{
    const std::string noun = change.kind.substr(change.kind.find('_') + 1);
    if (refusal.code == "no_such_object")
        return {ErrorCode::NotFound,
                "there is no " + (noun == "webhook" ? "merchant named" : noun) + " " + change.name};

    const DeclaredField* field = findDeclaredField(refusal.field, noun);
    if (!field) {
        const bool isTaken = refusal.problem == "taken", isLogin = noun == "operator";
        return {isTaken ? ErrorCode::AlreadyExists : ErrorCode::InvalidArgument,
                (isLogin ? "login" : noun) + " " + change.name + ": " + refusal.message
                    + (isTaken && isLogin ? "; all databases of a server share its logins" : "")};
    }

    std::string text = field->option() + ": " + refusal.message;
    if (refusal.problem == "required")
        text = field->option() + " is required";
    else if (refusal.problem == "choice" && !field->choices().empty())
        text = fmt::format("{}: use one of {}", field->option(), fmt::join(field->choices(), "; "));
    else if (refusal.facts.find("implied"))
        text = field->option() + " is " + textOf(refusal.facts, "implied") + " with a provider of this kind";
    else if (const auto fields = parseJson(change.fields);
             fields && (refusal.problem == "no_account" || refusal.problem == "no_provider"))
        text += ": " + textOf(*fields, field->name);
    return {ErrorCode::InvalidArgument, text};
}

Result<Outcome> applyOrFail(db::Connection& owner, const Change& change, std::string_view by)
{
    auto outcome = apply(owner, change, by);
    if (outcome && outcome->isRefusal())
        return errorOf(change, *outcome);
    return outcome;
}

Result<std::string> firstSetup(db::Connection& owner, const std::string& changes, bool onlyCheck, std::string_view by)
{
    const auto rows = owner.run(sql::setup::firstSetup, db::Params().add(changes).add(onlyCheck).add(by));
    return rows ? Result<std::string>(std::string(rows->text(0, 0))) : rows.error();
}

Result<LocalState> localState(db::Connection& owner)
{
    const auto rows = owner.run(sql::setup::localState, {}, db::Mode::Reads);
    return rows ? Result<LocalState>(LocalState{rows->boolean(0, 0), rows->boolean(0, 1), rows->boolean(0, 2)})
                : rows.error();
}

Result<void> pointSimulatedProviders(db::Connection& owner, const std::string& url)
{
    const auto rows = owner.run(sql::setup::pointSimulated, db::Params().add(url));
    return rows ? Result<void>() : rows.error();
}

Result<std::vector<std::string>> listEntries(db::Connection& owner, std::string_view noun)
{
    return db::firstColumn(owner.run(sql::setup::entries, db::Params().add(noun), db::Mode::Reads));
}

Result<std::vector<std::string>> listAccounts(db::Connection& owner, std::int64_t after, std::int64_t limit)
{
    return db::firstColumn(owner.run(sql::setup::accounts, db::Params().add(after).add(limit), db::Mode::Reads));
}

} // namespace tekil::setup
