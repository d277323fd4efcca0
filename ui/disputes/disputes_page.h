// The Disputes page: the nearest evidence deadline comes first.
#pragma once

#include "ui/disputes/dispute_detail.h"
#include "ui/lists/list_page.h"

namespace tekil::ui::disputes {

class DisputesPage : public ListPage {
    Q_OBJECT
public:
    explicit DisputesPage(Session* session);

    QString word() const override { return tr("Disputes"); }
    Icon icon() const override { return Icon::Question; }
    DisputeDetail* detail() const { return static_cast<DisputeDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    QString countText(std::int64_t count, bool isExact) const override;
    void retranslate() override;
};

} // namespace tekil::ui::disputes
