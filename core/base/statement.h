// An SQL text with the name under which logs, timings and prepared statements know it.
#pragma once

#include <string_view>

namespace tekil::sql {

// One statement of sql/queries or sql/console. The name is "<noun>.<statement>".
struct Statement {
    std::string_view name;
    std::string_view text;
};

// One file of sql/migrations. The checksum is the SHA-256 of its bytes, in hex.
struct Migration {
    int version;
    std::string_view name;
    std::string_view checksum;
    std::string_view text;
};

// One object of sql/routines, such as tekil.post, with its grants and triggers. See cmake/sql_routines.py.
struct Routine {
    std::string_view name;
    std::string_view text;
};

} // namespace tekil::sql
