#include "ui/pages/transactions/transaction_list.h"

#include "ui/records/payments/payment_filter.h"
#include "ui/records/payments/payment_inspector.h"

namespace tekil::ui::transactions {

using namespace Qt::Literals::StringLiterals;

namespace {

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

template <typename Value>
Value byKind(ListKind kind, Value refund, Value transfer, Value withdrawal)
{
    return kind == ListKind::Refund ? refund : kind == ListKind::Transfer ? transfer : withdrawal;
}

FilterSyntax transactionSyntax(ListKind kind)
{
    FilterField state{.name = u"state"_s,
                      .type = FilterField::Type::Choice,
                      .label = TransactionList::tr("Status"),
                      .offersLabels = true};
    for (const QString& status : u"AwaitingApproval Processing Unknown Completed Failed Returned"_s.split(u' '))
        state.choices.append(
            {payments::snakeCase(status), statusWord(status).word, FilterTerm{u"state"_s, {{u":state"_s, status}}}});
    return recordSyntax(
        QVector<FilterField>{state, {u"destination"_s}}
            + commonFields(u"created merchant provider currency amount invoice account reference key id metadata"),
        kind == ListKind::Withdrawal ? withdrawalPresets() : transferPresets(),
        TransactionList::tr("field:value, for example state:failed or metadata.order:A-7"));
}

QVector<Column> transactionColumns(ListKind kind)
{
    using enum ColumnKind;
    const QString reference = kind == ListKind::Refund ? TransactionList::tr("Invoice")
                                                       : TransactionList::tr("Reference");
    QVector<Column> columns{
        Column{u"state"_s, TransactionList::tr("Status"), State, 160}.pinned(),
        Column{u"amount"_s, TransactionList::tr("Amount"), Money, 104}.required(),
        currencyColumn(),
        Column{u"created"_s, TransactionList::tr("Created"), Time, 130}.from("created_us").withSort().inSeconds(),
        Column{u"reference"_s, reference, Text, 130},
        Column{u"merchant"_s, TransactionList::tr("Merchant"), Text, 96}.quiet(1),
        Column{u"account"_s, TransactionList::tr("From account"), Text, 110}.quiet(2)};
    if (kind == ListKind::Withdrawal)
        columns << Column{u"destination"_s, TransactionList::tr("Destination"), Key, 150}.quiet(3);
    if (kind == ListKind::Transfer)
        columns << Column{u"toAccount"_s, TransactionList::tr("To account"), Text, 110}.quiet(3);
    else
        columns << Column{u"provider"_s, TransactionList::tr("Provider"), Text, 90}.quiet(4)
                << Column{u"providerReference"_s, TransactionList::tr("Provider reference"), Key, 150}.quiet(5);
    return columns << Column{u"key"_s, TransactionList::tr("Idempotency key"), Key, 140}.quiet(6);
}

Cells transactionCells(const Row& row)
{
    const Operation one = operationOf(jsonOf(row.text("record")));
    return {{"state", statusWord(one.shownStatus)},
            {"amount", one.amount()},
            {"currency", one.currency},
            {"reference", one.invoice},
            {"merchant", one.merchant},
            {"account", QString::number(one.accountId)},
            {"destination", one.destination},
            {"toAccount", QString::number(one.toAccountId)},
            {"provider", one.provider},
            {"providerReference", one.providerReference},
            {"key", one.key}};
}

ListDeclaration transactionList(ListKind kind)
{
    return {.statement = operationList().where(byKind(kind, u"refund"_s, u"transfer"_s, u"withdrawal"_s), {}),
            .columns = transactionColumns(kind),
            .id = "record_id",
            .cursor = {{u":cursor_us"_s, "created_us"}, {u":cursor_id"_s, "record_id"}},
            .cells = transactionCells,
            .filter = transactionSyntax(kind)};
}

} // namespace

TransactionList::TransactionList(Session* session, ListKind kind)
    : ListPage(session, {.id = byKind(kind, u"refunds"_s, u"transfers"_s, u"withdrawals"_s),
                         .source = new ListSource(session, transactionList(kind)),
                         .detail = new payments::PaymentInspector(session),
                         .sortColumn = u"created"_s,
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
                tr("Nothing matches %1.").arg(filterFor(filter(), formatter().language())),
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

} // namespace tekil::ui::transactions
