// The Audit page: the log with its filter, the integrity checks and the signed export.
#pragma once

#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::audit {

class AuditPage : public ListPage {
    Q_OBJECT
public:
    explicit AuditPage(Session* session);

    QString word() const override { return tr("Audit"); }
    Icon icon() const override { return Icon::Audit; }

private:
    EmptyText emptyText() const override;
    void refreshRows() override;
    void trigger(const QString& action) override;
};

// Null for a role that may not read the audit log.
DeskPage* makeAuditPage(Session* session);

} // namespace tekil::ui::audit
