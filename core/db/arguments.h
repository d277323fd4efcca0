// Named parameters. A statement lists its own in "-- parameters: id[] instance" lines, and uses them as :id.
#pragma once

#include "core/db/connection.h"

namespace tekil::db {

// The values of one item of a batch. The names are literals.
struct Arguments {
    template <class Value>
    Arguments& set(std::string_view name, const Value& value)
    {
        names.reserve(32);
        names.push_back(name);
        values.add(value);
        return *this;
    }

    std::vector<std::string_view> names = {};
    Params values = {};
};

// A parameter with [] is an array of all items' values, which they set in the same order. Any other is the first
// item's.
Result<Rows> runBatch(Connection& connection, const sql::Statement& statement, const std::vector<Arguments>& items,
                      Mode mode = Mode::Writes);

} // namespace tekil::db
