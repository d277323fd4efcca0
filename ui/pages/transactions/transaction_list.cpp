#include "ui/pages/transactions/transaction_list.h"

#include "ui/records/payments/payment_inspector.h"
#include "ui/records/payments/payment_syntax.h"

namespace tekil::ui::transactions {

using namespace Qt::Literals::StringLiterals;

namespace {

payments::FilterTerms transactionTerms()
{
    payments::FilterTerms terms{.fields = {u"state"_s, u"reference"_s, u"key"_s, u"merchant"_s, u"account"_s,
                                           u"amount"_s, u"created"_s, u"id"_s, u"currency"_s, u"provider"_s,
                                           u"invoice"_s, u"destination"_s, u"metadata"_s}};
    for (const QString& status :
         {u"AwaitingApproval"_s, u"Processing"_s, u"Unknown"_s, u"Completed"_s, u"Failed"_s, u"Returned"_s})
        terms.statuses.append({status, statusWord(status).word});
    return terms;
}

QVector<PresetView> transferPresets()
{
    return {{TransactionList::tr("Today"), u"created:today"_s},
            {TransactionList::tr("Completed yesterday"), u"state:completed created:yesterday"_s},
            {TransactionList::tr("Failed in the last 7 days"), u"state:failed created:-6d.."_s}};
}

QVector<PresetView> withdrawalPresets()
{
    return QVector<PresetView>{{TransactionList::tr("Awaiting approval"), u"state:awaiting_approval"_s},
                               {TransactionList::tr("Unknown outcome"), u"state:unknown"_s},
                               {TransactionList::tr("Returned by the bank"), u"state:returned"_s}}
           + transferPresets();
}

// `own` has the columns that the other kinds lack. The last ones go first when the page is narrow.
QVector<Column> transactionColumns(const QString& reference, const QVector<Column>& own)
{
    QVector<Column> columns{{u"state"_s, TransactionList::tr("Status"), ColumnKind::State, 160, true, false, false},
                            {u"amount"_s, TransactionList::tr("Amount"), ColumnKind::Money, 104, false, false, false},
                            {u"currency"_s, {}, ColumnKind::Currency, 44},
                            {u"created"_s, TransactionList::tr("Created"), ColumnKind::Time, 130, false, true},
                            {u"reference"_s, reference, ColumnKind::Text, 130}};
    columns[3].showsMilliseconds = false;
    const qsizetype always = columns.size();
    columns << Column{u"merchant"_s, TransactionList::tr("Merchant"), ColumnKind::Text, 96}
            << Column{u"account"_s, TransactionList::tr("From account"), ColumnKind::Text, 110} << own
            << Column{u"key"_s, TransactionList::tr("Idempotency key"), ColumnKind::Key, 140};
    for (qsizetype column = always; column < columns.size(); ++column) {
        columns[column].secondary = true;
        columns[column].dropOrder = static_cast<int>(column - always + 1);
    }
    return columns;
}

QVector<Column> withdrawalColumns()
{
    return transactionColumns(
        TransactionList::tr("Reference"),
        {{u"destination"_s, TransactionList::tr("Destination"), ColumnKind::Key, 150},
         {u"provider"_s, TransactionList::tr("Provider"), ColumnKind::Text, 90},
         {u"providerReference"_s, TransactionList::tr("Provider reference"), ColumnKind::Key, 150}});
}

QVector<Column> transferColumns()
{
    return transactionColumns(TransactionList::tr("Reference"),
                              {{u"toAccount"_s, TransactionList::tr("To account"), ColumnKind::Text, 110}});
}

QVector<Column> refundColumns()
{
    return transactionColumns(
        TransactionList::tr("Invoice"),
        {{u"provider"_s, TransactionList::tr("Provider"), ColumnKind::Text, 90},
         {u"providerReference"_s, TransactionList::tr("Provider reference"), ColumnKind::Key, 150}});
}

template <typename Value>
Value byKind(ListKind kind, Value refund, Value transfer, Value withdrawal)
{
    return kind == ListKind::Refund ? refund : kind == ListKind::Transfer ? transfer : withdrawal;
}

class TransactionSource : public ListSource {
public:
    TransactionSource(Session* session, ListKind kind) : ListSource(session), m_kind(kind) {}

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override
    {
        ListQuery list = operationList().where(byKind(m_kind, u"refund"_s, u"transfer"_s, u"withdrawal"_s), {});
        if (!applyFilter(list, transactionTerms(), request.query.filter, session()->serverNowUs()))
            return std::nullopt;
        return QVector<Query>{paged(list, request, {u":cursor_us"_s, u":cursor_id"_s})};
    }

    RecordRow rowOf(const Row& row) const override
    {
        const Operation one = operationOf(jsonOf(row.text(1)));
        const auto text = [](const QString& value) { return value.isEmpty() ? QVariant() : QVariant(value); };
        RecordRow record;
        record.id = one.operationId;
        record.cursor = QString::number(one.createdUs) + u' ' + one.operationId;
        record.cells = {QVariant::fromValue(statusWord(one.shownStatus)),
                        QVariant::fromValue(one.amount()),
                        one.currency,
                        qint64{one.createdUs},
                        one.invoice,
                        one.merchant,
                        QString::number(one.accountId)};
        if (m_kind == ListKind::Withdrawal)
            record.cells << text(one.destination);
        if (m_kind == ListKind::Transfer)
            record.cells << QString::number(one.toAccountId);
        else
            record.cells << one.provider << text(one.providerReference);
        record.cells << text(one.key);
        record.pending = row.boolean(2);
        return record;
    }

    ListKind m_kind;
};

} // namespace

TransactionList::TransactionList(Session* session, ListKind kind)
    : ListPage(session, {.id = byKind(kind, u"refunds"_s, u"transfers"_s, u"withdrawals"_s),
                         .columns = byKind(kind, refundColumns, transferColumns, withdrawalColumns),
                         .source = new TransactionSource(session, kind),
                         .detail = new payments::PaymentInspector(session),
                         .sortColumn = u"created"_s,
                         .syntax = payments::paymentSyntax<transactionTerms>(
                             kind == ListKind::Withdrawal ? withdrawalPresets : transferPresets),
                         .selectsMany = true}),
      m_kind(kind)
{
    start();
}

MakePage listMaker(ListKind kind)
{
    return [kind](Session* session) { return new TransactionList(session, kind); };
}

QString TransactionList::word() const
{
    return byKind(m_kind, tr("Refunds"), tr("Transfers"), tr("Withdrawals"));
}

EmptyText TransactionList::emptyText() const
{
    if (!filter().isEmpty())
        return {EmptyText::Kind::NothingMatches,
                tr("Nothing matches %1.").arg(payments::filterFor(filter(), formatter().language())),
                tr("Press Esc to clear the filter."), tr("Clear filter")};
    if (m_kind == ListKind::Refund)
        return {EmptyText::Kind::NothingYet, tr("No refunds yet."), tr("To request one, open its payment."), {}};
    if (m_kind == ListKind::Transfer)
        return {EmptyText::Kind::NothingYet,
                tr("No transfers yet."),
                tr("Transfers appear here when a merchant moves money between its accounts."),
                {}};
    return {EmptyText::Kind::NothingYet,
            tr("No withdrawals yet."),
            tr("Withdrawals are off by default. An admin allows them for each merchant in Setup."),
            {}};
}

void TransactionList::retranslate()
{
    filterField()->setPlaceholderText(tr("field:value, for example state:failed or metadata.order:A-7"));
    filterField()->setToolTip(transactionTerms().fields.join(u": "_s) + u':');
}

} // namespace tekil::ui::transactions
