#include "core/admin/setup/connection_access.h"

#include "core/db/role_names.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

namespace tekil::setup {

Result<void> restrictConnections(db::Connection& owner, bool isNewDatabase)
{
    const auto prefix = db::readRolePrefix(owner);
    const auto use = prefix ? owner.run(sql::server::roleUse, db::Params().add(*prefix).addNull(), db::Mode::Reads)
                            : prefix.error();
    if (!use)
        return use.error();
    const auto otherDatabases = use->optionalText(0, 2);
    if (otherDatabases)
        spdlog::warn("this database shares the logins {0}owner and {0}engine with {1}; see \"Several databases on one "
                     "server\" in the deployment guide",
                     *prefix, *otherDatabases);
    const auto logins = owner.run(sql::server::restrictConnections,
                                  db::Params().add(isNewDatabase).add(otherDatabases.has_value()));
    if (!logins)
        return logins.error();
    for (int row = 0; row < logins->count(); ++row)
        if (logins->isNull(row, 0))
            spdlog::warn("every login can connect to this database: make {}owner its owner, and repeat this command",
                         *prefix);
        else
            spdlog::warn("the login {} is not an operator of this database{}", logins->text(row, 0),
                         logins->boolean(row, 1)
                             ? ", but can still read it; if it should not, revoke its CONNECT privilege"
                             : " and cannot connect; if it should, give it the CONNECT privilege");
    return {};
}

} // namespace tekil::setup
