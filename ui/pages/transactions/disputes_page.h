// The Disputes page: the nearest evidence deadline comes first.
#pragma once

#include "ui/records/assignments/work_page.h"

namespace tekil::ui::transactions {

class DisputesPage : public recovery::WorkPage {
    Q_OBJECT
public:
    explicit DisputesPage(Session* session);

    QString word() const override { return tr("Disputes"); }
    Icon icon() const override { return Icon::Question; }

private:
    EmptyText emptyText() const override;
};

} // namespace tekil::ui::transactions
