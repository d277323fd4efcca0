// The list of accounts. In its filter a number, a kind, a currency or a status needs no field, and other words are
// parts of the owner's name.
#pragma once

#include "ui/toolkit/db/list_declaration.h"

namespace tekil::ui::ledger {

ListDeclaration accountList();
QString ownerOf(const Row& row); // of sql/console/ledger/accounts.sql or find_account.sql

} // namespace tekil::ui::ledger
