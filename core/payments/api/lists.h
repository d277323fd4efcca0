// A merchant's searchable lists, which tekil.list_page reads.
#pragma once

#include "core/payments/api/paging.h"

namespace tekil::api {

// payments, refunds, transfers, withdrawals or disputes.
const List& searchableList(std::string_view name);
// For sql::lists::page.
db::Params paramsOf(const Page& page);

} // namespace tekil::api
