#include "ui/pages/audit/audit_page.h"

#include "ui/pages/audit/audit_detail.h"
#include "ui/pages/audit/audit_dialogs.h"
#include "ui/pages/audit/audit_source.h"

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

DeskPage* makeAuditPage(Session* session)
{
    const QString& role = session->facts().role;
    return role == u"auditor"_s || role == u"admin"_s ? new AuditPage(session) : nullptr;
}

AuditPage::AuditPage(Session* session)
    : ListPage(session, {.id = u"audit"_s,
                         .columns = auditColumns,
                         .source = new AuditSource(session),
                         .detail = new AuditDetail(session),
                         .sortColumn = u"time"_s,
                         .syntax = auditSyntax(),
                         .actions = {u"verify"_s, u"chain"_s, u"signed"_s},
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
        startSignedExport(this, *session(), AuditFilter::parse(filter(), session()->serverNowUs()));
    else
        focusFilter();
}

void AuditPage::retranslate()
{
    filterField()->setPlaceholderText(u"person:finance1 object:request* action:action.* from:2026-03-01 to:today"_s);
    acts()->button(u"verify"_s)->setText(tr("Verify ledger"));
    acts()->button(u"chain"_s)->setText(tr("Check audit chain…"));
    acts()->button(u"signed"_s)->setText(tr("Signed export…"));
}

} // namespace tekil::ui::audit
