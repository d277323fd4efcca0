// The list behind a count of the Overview: operations, repeated requests, takeovers or double charges.
#pragma once

#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::overview {

// Its filter has the fields flow and created: "flow:replay created:today". The rail has no entry for it.
class FlowPage : public ListPage {
    Q_OBJECT
public:
    explicit FlowPage(Session* session);
    QString word() const override { return tr("Requests", "API requests"); }

protected:
    EmptyText emptyText() const override;
    QString countText(std::int64_t count, bool isExact) const override;
    QString subtitle() const override;
    void showRecord(const QString& id) override;
    void refreshRows() override;

private:
    std::optional<std::int64_t> requests() const; // of all rows, if that is known
};

} // namespace tekil::ui::overview
