#include "ui/pages/transactions/disputes_page.h"

#include "sql_console.h"
#include "ui/records/operation/dispute_text.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/toolkit/db/scoped_list_source.h"

namespace tekil::ui::transactions {

using namespace Qt::Literals::StringLiterals;

namespace {

QVector<Column> disputeColumns()
{
    QVector<Column> columns{{u"state"_s, DisputesPage::tr("Status"), ColumnKind::State, 144, true, false, false},
                            {u"due"_s, DisputesPage::tr("Evidence due"), ColumnKind::Time, 150, false, true, false},
                            {u"amount"_s, DisputesPage::tr("Amount"), ColumnKind::Money, 104, false, false, false},
                            {u"currency"_s, {}, ColumnKind::Currency, 44},
                            {u"invoice"_s, DisputesPage::tr("Invoice"), ColumnKind::Text, 110},
                            {u"reason"_s, DisputesPage::tr("Reason"), ColumnKind::Text, 170},
                            {u"with"_s, DisputesPage::tr("Assignee"), ColumnKind::Person, 100},
                            {u"merchant"_s, DisputesPage::tr("Merchant"), ColumnKind::Text, 110},
                            {u"provider"_s, DisputesPage::tr("Provider"), ColumnKind::Text, 90},
                            {u"reference"_s, DisputesPage::tr("Reference"), ColumnKind::Text, 150}};
    for (int column = 5; column < columns.size(); ++column) {
        columns[column].secondary = true;
        columns[column].dropOrder = column - 4;
    }
    return columns;
}

RecordRow disputeRow(const Row& row)
{
    const Operation dispute = operationOf(jsonOf(row.text(1)));
    const auto text = [](const QString& value) { return value.isEmpty() ? QVariant() : QVariant(value); };
    RecordRow record;
    record.id = dispute.operationId;
    record.cursor = QString::number(row.int64(3)) + u' ' + dispute.operationId;
    record.cells = {QVariant::fromValue(statusWord(dispute.shownStatus)),
                    dispute.deadlineUs == 0 ? QVariant() : QVariant(static_cast<qint64>(dispute.deadlineUs)),
                    QVariant::fromValue(dispute.amount()),
                    dispute.currency,
                    dispute.invoice,
                    text(disputes::disputeReason(dispute.reason)),
                    text(row.text(4)),
                    dispute.merchant,
                    dispute.provider,
                    text(dispute.providerReference)};
    record.pending = row.boolean(2);
    return record;
}

bool applyDisputeTerms(ListQuery& list, const QString& terms, std::int64_t nowUs)
{
    return applyFilter(list, recovery::workTerms(), terms, nowUs);
}

} // namespace

DisputesPage::DisputesPage(Session* session)
    : WorkPage(session, u"dispute/"_s,
               {.id = u"disputes"_s,
                .columns = disputeColumns,
                .source = new ScopedListSource(session, sql::console::records::disputes, u":cursor_us"_s, disputeRow,
                                               applyDisputeTerms),
                .detail = new payments::PaymentInspector(session),
                .sortColumn = u"due"_s,
                .order = Qt::AscendingOrder,
                .syntax = payments::paymentSyntax<recovery::workTerms>(recovery::workPresets),
                .scopes = {u"open"_s, u"closed"_s, u"all"_s},
                .actions = {u"take"_s, u"note"_s, u"handOver"_s},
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

void DisputesPage::retranslate()
{
    scopes()->setWord(u"open"_s, tr("Open"));
    scopes()->setWord(u"closed"_s, tr("Closed"));
    scopes()->setWord(u"all"_s, tr("All"));
    filterField()->setPlaceholderText(tr("field:value, for example merchant:shop or assignee:me"));
    scopes()->setAccessibleName(tr("Dispute filter"));
}

} // namespace tekil::ui::transactions
