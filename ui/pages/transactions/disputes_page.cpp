#include "ui/pages/transactions/disputes_page.h"

#include "sql_console.h"
#include "ui/records/operation/dispute_text.h"
#include "ui/records/payments/payment_inspector.h"

namespace tekil::ui::transactions {

using namespace Qt::Literals::StringLiterals;

namespace {

Cells disputeCells(const Row& row)
{
    const Operation dispute = operationOf(jsonOf(row.text("record")));
    return {{"state", statusWord(dispute.shownStatus)},
            {"due", dispute.deadlineUs == 0 ? std::nullopt : std::optional(dispute.deadlineUs)},
            {"amount", dispute.amount()},
            {"currency", dispute.currency},
            {"invoice", dispute.invoice},
            {"reason", disputes::disputeReason(dispute.reason)},
            {"merchant", dispute.merchant},
            {"provider", dispute.provider},
            {"reference", dispute.providerReference}};
}

// The database has the code of a reason, and the operator types its text.
FilterSyntax disputeSyntax()
{
    FilterSyntax syntax = recovery::workSyntax(
        DisputesPage::tr("field:value, for example merchant:shop or assignee:me"));
    syntax.search = [search = syntax.search](const QString& word) {
        FilterTerm term = search(word);
        term.values.append({u":reasons"_s, QString(u'{' + disputes::disputeReasonsWith(word).join(u',') + u'}')});
        return term;
    };
    return syntax;
}

ListDeclaration disputeList()
{
    using enum ColumnKind;
    return {.statement = ListQuery(sql::console::records::disputes),
            .columns = {Column{u"state"_s, DisputesPage::tr("Status"), State, 144}.pinned(),
                        Column{u"due"_s, DisputesPage::tr("Evidence due"), Time, 150}.withSort().required(),
                        Column{u"amount"_s, DisputesPage::tr("Amount"), Money, 104}.required(), currencyColumn(),
                        Column{u"invoice"_s, DisputesPage::tr("Invoice"), Text, 110},
                        Column{u"reason"_s, DisputesPage::tr("Reason"), Text, 170}.quiet(1),
                        Column{u"with"_s, DisputesPage::tr("Assignee"), Person, 100}.from("taken_by").quiet(2),
                        Column{u"merchant"_s, DisputesPage::tr("Merchant"), Text, 110}.quiet(3),
                        Column{u"provider"_s, DisputesPage::tr("Provider"), Text, 90}.quiet(4),
                        Column{u"reference"_s, DisputesPage::tr("Reference"), Text, 150}.quiet(5)},
            .id = "dispute_id",
            .cursor = {{u":cursor_us"_s, "deadline_us"}, {u":cursor_id"_s, "dispute_id"}},
            .cells = disputeCells,
            .scopes = {{u"open"_s, DisputesPage::tr("Open")},
                       {u"closed"_s, DisputesPage::tr("Closed")},
                       {u"all"_s, DisputesPage::tr("All")}},
            .filter = disputeSyntax()};
}

} // namespace

DisputesPage::DisputesPage(Session* session)
    : WorkPage(session, u"dispute/"_s,
               {.id = u"disputes"_s,
                .source = new ListSource(session, disputeList()),
                .detail = new payments::PaymentInspector(session),
                .sortColumn = u"due"_s,
                .order = Qt::AscendingOrder,
                .actions = recovery::workActions(),
                .selectsMany = true})
{
    start();
}

EmptyText DisputesPage::emptyText() const
{
    if (!filterBar()->filter().isEmpty())
        return {EmptyText::Kind::NothingMatches, tr("No items match."), {}, tr("Clear filter")};
    const QString sources = tr("Disputes come from provider events and settlement files. To enter one from an e-mail, "
                               "open its payment and choose Record dispute.");
    if (filter() == u"open"_s)
        return {EmptyText::Kind::AllDone, tr("No open disputes."), sources, {}};
    return {EmptyText::Kind::NothingYet,
            filter() == u"closed"_s ? tr("No closed disputes.") : tr("No disputes yet."),
            sources,
            {}};
}

} // namespace tekil::ui::transactions
