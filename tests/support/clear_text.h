// Finds a text anywhere in Tekil's tables.
#pragma once

#include "core/base/digest.h"

namespace tekil::test {

// A statement for the owner. It names the tables that hold the text, as it is or as bytes, and gives "" if none does.
inline std::string tablesWith(const std::string& text)
{
    return "select coalesce(string_agg(tablename, ' ' order by tablename), '') from pg_tables where schemaname = "
           "'tekil' "
           "and query_to_xml(format('select from tekil.%I x where strpos(x::text, %L) + strpos(x::text, %L) > 0 limit "
           "1', "
           "tablename, $text$"
           + text + "$text$, '" + hex(text) + "'), false, true, '')::text <> ''";
}

} // namespace tekil::test
