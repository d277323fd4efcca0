// The list of one account's entries, each with the balance after it.
#pragma once

#include "ui/toolkit/db/list_declaration.h"

namespace tekil::ui::ledger {

ListDeclaration entryList();
inline constexpr int kLinkCell = 8; // after the columns: the record to open, or an empty text

// What the model's filter says here: which account, and the first instant that is not shown; 0: all.
struct LedgerScope {
    std::int64_t accountId = 0, untilUs = 0;
    QString text() const;
    static LedgerScope fromText(const QString& text);
};

} // namespace tekil::ui::ledger
