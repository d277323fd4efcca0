// Reads a result that is a list of texts.
#pragma once

#include "core/db/connection.h"

namespace tekil::db {

inline Result<std::vector<std::string>> firstColumn(const Result<Rows>& rows)
{
    if (!rows)
        return rows.error();
    std::vector<std::string> texts;
    texts.reserve(static_cast<std::size_t>(rows->count()));
    for (int row = 0; row < rows->count(); ++row)
        texts.emplace_back(rows->text(row, 0));
    return texts;
}

} // namespace tekil::db
