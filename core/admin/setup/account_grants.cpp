#include "core/admin/setup/account_grants.h"

#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::setup {

Result<std::string> checkGrant(db::Connection& owner, const std::string& merchant, std::int64_t account,
                               bool allowsForeign)
{
    const auto conflict = owner.run(sql::setup::grantConflict, db::Params().add(merchant).add(account),
                                    db::Mode::Reads);
    if (!conflict)
        return conflict.error();
    if (allowsForeign || conflict->isNull(0, 0))
        return std::string();
    const auto other = conflict->optionalText(0, 1);
    if (conflict->text(0, 0) == "foreign")
        return Error{
            ErrorCode::Refused,
            fmt::format("account {} {}; check the number, or add --allow-foreign-account to let {} spend its money",
                        account,
                        other ? "belongs to merchant " + std::string(*other) : "is a wallet whose grant was revoked",
                        merchant)};
    return fmt::format("merchant {} can debit account {} too; check the number", *other, account);
}

Result<void> logDoubtfulGrants(db::Connection& owner)
{
    const auto grants = owner.run(sql::setup::doubtfulGrants, {}, db::Mode::Reads);
    if (!grants)
        return grants.error();
    for (int row = 0; row < grants->count(); ++row)
        spdlog::warn("{}", grants->text(row, 0));
    if (grants->count() > 0)
        spdlog::warn("end each of these with admin merchant revoke-grant, or confirm it with admin merchant grant "
                     "--allow-foreign-account");
    return {};
}

} // namespace tekil::setup
