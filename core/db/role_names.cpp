#include "core/db/role_names.h"

#include "sql_queries.h"

#include <algorithm>
#include <array>

namespace tekil::db {

namespace {

constexpr std::string_view kNameCharacters = "abcdefghijklmnopqrstuvwxyz0123456789_";
constexpr std::size_t kLongestPrefix = 52; // a name has 63 bytes
constexpr std::array<std::string_view, 8> kRoleSuffixes{"owner",      "engine",  "login_maker", "support",
                                                        "operations", "finance", "auditor",     "admin"};

Result<std::string> prefixIn(const Result<Rows>& rows)
{
    if (!rows)
        return rows.error();
    return std::string(rows->count() > 0 && isRolePrefix(rows->text(0, 0)) ? rows->text(0, 0) : kDefaultRolePrefix);
}

} // namespace

bool isRolePrefix(std::string_view prefix)
{
    return prefix.starts_with(kDefaultRolePrefix) && prefix.ends_with('_') && prefix.size() <= kLongestPrefix
           && prefix.find_first_not_of(kNameCharacters) == std::string_view::npos;
}

Result<std::string> readRolePrefix(Connection& connection)
{
    return prefixIn(connection.run(sql::db::rolePrefix, {}, Mode::Reads));
}

Result<std::string> readRolePrefix(Transaction& transaction)
{
    return prefixIn(transaction.run(sql::db::rolePrefix));
}

std::string withRolePrefix(std::string_view sql, std::string_view prefix)
{
    std::string out;
    for (auto at = sql.find(kDefaultRolePrefix); at != std::string_view::npos; at = sql.find(kDefaultRolePrefix)) {
        out += sql.substr(0, at);
        sql.remove_prefix(at + kDefaultRolePrefix.size());
        const bool isRole = std::ranges::count(kRoleSuffixes, sql.substr(0, sql.find_first_not_of(kNameCharacters)))
                            > 0;
        out += isRole || sql.starts_with('\'') ? prefix : kDefaultRolePrefix;
    }
    return out.append(sql);
}

} // namespace tekil::db
