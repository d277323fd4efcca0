#include "ui/pages/audit/audit_page.h"

#include "ui/pages/audit/audit_detail.h"
#include "ui/pages/audit/audit_dialogs.h"
#include "ui/pages/audit/audit_list.h"

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

DeskPage* makeAuditPage(Session* session)
{
    const QString& role = session->facts().role;
    return role == u"auditor"_s || role == u"admin"_s ? new AuditPage(session) : nullptr;
}

AuditPage::AuditPage(Session* session)
    : ListPage(session, {.id = u"audit"_s,
                         .source = new ListSource(session, auditList()),
                         .detail = new AuditDetail(session),
                         .sortColumn = u"time"_s,
                         .actions = {{u"verify"_s, tr("Verify ledger")},
                                     {u"chain"_s, tr("Check audit chain…")},
                                     {u"signed"_s, tr("Signed export…")}},
                         .hiddenColumns = {u"action"_s, u"object"_s},
                         .adjustExport = adjustAuditExport})
{
    start();
}

EmptyText AuditPage::emptyText() const
{
    if (filter().isEmpty())
        return {EmptyText::Kind::NothingYet, tr("The audit log is empty."), {}, {}};
    return {EmptyText::Kind::NothingMatches, tr("No audit entries match this filter."), {}, tr("Clear filter")};
}

void AuditPage::refreshRows()
{
    if (takeFullRefresh())
        model()->readAgain();
}

void AuditPage::trigger(const QString& action)
{
    if (action == u"verify"_s)
        startLedgerCheck(this, *session());
    else if (action == u"chain"_s)
        (new ChainCheckDialog(this, *session()))->show();
    else if (filterField()->error().isEmpty())
        startSignedExport(this, *session(), spec().source->parsed(filter()));
    else
        focusFilter();
}

} // namespace tekil::ui::audit
