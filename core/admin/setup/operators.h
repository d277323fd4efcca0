// Operators: the logins that people have, each in one role.
#pragma once

#include "core/db/connection.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tekil::people {

// A password of 24 random characters.
std::string makePassword();

// Makes a login in the role (support, operations, finance, auditor, admin); the password reaches the server as a SCRAM
// verifier only. AlreadyExists, InvalidArgument (a name or role that cannot be).
Result<void> addOperator(db::Connection& owner, std::string_view login, std::string_view role,
                         std::string_view password, std::string_view by = "owner");

enum class OperatorChange : std::uint8_t { Disable, Enable, Role };
std::string_view nameOf(OperatorChange change);

// Changes a person, by the login's name, without a second person: the owner's way. A session that lives loses its
// rights at once. NotFound, AlreadyExists (it is so already), InvalidArgument, Refused (with the remedy).
// Disabling always takes effect; where PostgreSQL keeps the login's group, a warning is logged.
Result<void> changeOperator(db::Connection& owner, std::string_view login, OperatorChange change,
                            const std::optional<std::string>& role, std::string_view by = "owner");

struct RemadeLogin {
    std::string login;
    std::string password; // told once
};
// After a restore: a backup holds the people, not their logins. Missing logins are created with new passwords.
Result<std::vector<RemadeLogin>> remakeLogins(db::Connection& owner);

struct Rebinding {
    std::vector<std::string> rebound;
    std::vector<RemadeLogin> created;
    std::vector<std::string> problems; // each with its remedy
};
// Binds every operator to the login of the same name, and creates missing logins. A superuser's connection also
// repairs the grants that pg_upgrade leaves behind.
Result<Rebinding> rebindOperators(db::Connection& owner);

} // namespace tekil::people
