// The page "Day close": the ledger's days, and the selected one beside them.
#pragma once

#include "ui/pages/books/days/day_detail.h"
#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::days {

class DaysPage : public ListPage {
    Q_OBJECT
public:
    explicit DaysPage(Session* session);

    QString word() const override { return tr("Day close"); }
    Icon icon() const override { return Icon::Lock; }
    DayDetail* detail() const { return static_cast<DayDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    QString subtitle() const override;
    void updateActions() override;
    void trigger(const QString& action) override;
    void selectLastEndedDay();
};

} // namespace tekil::ui::days
