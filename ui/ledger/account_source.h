// Gives the keyset model its pages of accounts, by number.
#pragma once

#include "ui/db/list_source.h"

namespace tekil::ui::ledger {

QVector<Column> accountColumns();

class AccountSource : public ListSource {
    Q_OBJECT
public:
    using ListSource::ListSource;

protected:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;
};

} // namespace tekil::ui::ledger
