// Gives the keyset model its pages of one account's entries, each with the balance after it.
#pragma once

#include "ui/toolkit/db/list_source.h"

namespace tekil::ui::ledger {

QVector<Column> entryColumns();
inline constexpr int kLinkCell = 8; // after the columns: the record to open, or an empty text

// What the model's filter says here: which account, and the first instant that is not shown; 0: all.
struct LedgerScope {
    std::int64_t accountId = 0, untilUs = 0;
    QString text() const;
    static LedgerScope fromText(const QString& text);
};

class EntrySource : public ListSource {
    Q_OBJECT
public:
    using ListSource::ListSource;

protected:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;
};

} // namespace tekil::ui::ledger
