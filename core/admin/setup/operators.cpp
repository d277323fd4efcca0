#include "core/admin/setup/operators.h"

#include "core/admin/setup/changes.h"
#include "core/base/digest.h"
#include "core/base/password.h"
#include "core/db/role_names.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::people {

std::string makePassword()
{
    constexpr std::size_t kBytes = 18; // 24 characters of base64url
    return randomToken(kBytes);
}

Result<void> addOperator(db::Connection& owner, std::string_view login, std::string_view role,
                         std::string_view password, std::string_view by)
{
    const auto verifier = passwordVerifier(std::string(password));
    if (!verifier)
        return verifier.error();
    const std::string fields = JsonWriter().member("change", "add").member("role", role).take();
    const auto added = setup::applyOrFail(owner, {"change_operator", std::string(login), fields, *verifier}, by);
    return added ? Result<void>() : added.error();
}

std::string_view nameOf(OperatorChange change)
{
    switch (change) {
    case OperatorChange::Disable: return "disable";
    case OperatorChange::Enable: return "enable";
    case OperatorChange::Role: return "role";
    }
    return "";
}

Result<void> changeOperator(db::Connection& owner, std::string_view login, OperatorChange change,
                            const std::optional<std::string>& role, std::string_view by)
{
    JsonWriter fields;
    fields.member("change", nameOf(change));
    if (role)
        fields.member("role", *role);
    const auto applied = setup::apply(owner, {"change_operator", std::string(login), fields.take()}, by);
    if (!applied)
        return applied.error();
    const std::string& outcome = applied->code;
    if (outcome == "no_such_object")
        return Error{ErrorCode::NotFound, "no operator has the login " + std::string(login)};
    if (outcome == "no_change")
        return Error{ErrorCode::AlreadyExists, std::string(login) + " already has this status or role"};
    if (outcome == "login_unbound")
        return Error{ErrorCode::Refused, std::string(login) + " is not bound to its login; run tekild server restored"};
    const std::string remedy = "; run tekild server restored as a superuser, then repeat this command";
    if (outcome == "needs_superuser")
        return Error{ErrorCode::Refused, "PostgreSQL refused to change the login " + std::string(login)
                                             + ", so nothing was changed" + remedy};
    if (applied->facts.at("keepsLoginRights").boolean)
        spdlog::warn("{} can no longer act, but PostgreSQL kept some of the login's rights, so it may still read{}",
                     login, remedy);
    else if (outcome != "done")
        return Error{ErrorCode::InvalidArgument, "invalid change"};
    return {};
}

Result<std::vector<RemadeLogin>> remakeLogins(db::Connection& owner)
{
    const auto rows = owner.run(sql::people::logins, {}, db::Mode::Reads);
    if (!rows)
        return rows.error();
    std::vector<RemadeLogin> made;
    for (int row = 0; row < rows->count(); ++row) {
        RemadeLogin login{std::string(rows->text(row, 0)), makePassword()};
        const auto verifier = passwordVerifier(login.password);
        if (!verifier)
            return verifier.error();
        const auto done = owner.run(sql::people::remakeLogin, db::Params().add(login.login).add(*verifier));
        if (!done)
            return done.error();
        made.push_back(std::move(login));
    }
    return made;
}

Result<Rebinding> rebindOperators(db::Connection& owner)
{
    const auto rebound = owner.run(sql::people::rebind);
    if (!rebound)
        return rebound.error();
    const auto prefix = db::readRolePrefix(owner);
    if (!prefix)
        return prefix.error();
    if (const auto repaired = owner.exec(db::withRolePrefix(sql::people::repairGrants.text, *prefix)); !repaired)
        return repaired.error();
    auto created = remakeLogins(owner);
    if (!created)
        return created.error();
    const auto problems = owner.run(sql::people::problems, {}, db::Mode::Reads);
    if (!problems)
        return problems.error();
    Rebinding result{.rebound = {}, .created = *std::move(created), .problems = {}};
    for (int row = 0; row < rebound->count(); ++row)
        result.rebound.emplace_back(rebound->text(row, 0));
    for (int row = 0; row < problems->count(); ++row)
        result.problems.emplace_back(problems->text(row, 0));
    return result;
}

} // namespace tekil::people
