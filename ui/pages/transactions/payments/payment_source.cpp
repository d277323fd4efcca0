// The list of payments as the statement of sql/console/payments gives it.
#include "ui/pages/transactions/payments/payment_source.h"

#include "sql_console.h"
#include "ui/records/declines/decline_reason.h"
#include "ui/records/payments/payment_cost.h"
#include "ui/records/payments/payment_filter.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

// The cells that depend on what happened to a payment after its end.
struct PaymentOutcome {
    QVariant status, amount, refunded = {}, net = {};
    QString failureCode = {};
};

PaymentOutcome outcomeOf(const Row& row)
{
    const auto money = [&row](std::int64_t minor) {
        return QVariant::fromValue(Amount{minor, static_cast<int>(row.int64("exponent")), row.text("currency")});
    };
    const auto state = statusFromName(row.text("status"));
    PaymentOutcome outcome{state ? QVariant::fromValue(*state) : QVariant(), money(row.int64("amount_minor"))};
    if (state == Shape::Completed)
        outcome.net = outcome.amount;
    if (state == Shape::Failed)
        outcome.failureCode = row.text("failure_code");
    if (!state || !isEnd(stateOfStatus(*state)) || row.isNull("summary"))
        return outcome;
    const QJsonObject summary = jsonOf(row.text("summary"));
    const PaymentCost cost = costOf(summary);
    StateWord status = paymentStatus(*state, cost);
    if (row.boolean("is_held"))
        status = {Shape::Warning, PaymentSource::tr("%1, money held", "a status").arg(status.word), status.code};
    if (status.word != wordOf(*state))
        outcome.status = QVariant::fromValue(status);
    outcome.amount = money(summary[u"amount_minor"].toInteger());
    if (cost.refundedMinor + cost.extraRefundedMinor != 0)
        outcome.refunded = money(cost.refundedMinor + cost.extraRefundedMinor);
    if (state == Shape::Completed || cost.extraCharges > 0)
        outcome.net = money(cost.netMinor + cost.disputedMinor);
    if (status.code.startsWith(u"Corrected"))
        outcome.failureCode = status.code == u"CorrectedFailed" ? u"corrected"_s : QString();
    return outcome;
}

Cells paymentCells(const Row& row)
{
    const PaymentOutcome outcome = outcomeOf(row);
    const QString& code = outcome.failureCode;
    return {{"state", outcome.status},
            {"amount", outcome.amount},
            {"refunded", outcome.refunded},
            {"net", outcome.net},
            {"decline", code.isEmpty() ? QString() : declineReason(code)},
            {"reason", code}};
}

QVector<Column> paymentColumns()
{
    using enum ColumnKind;
    return {Column{u"state"_s, PaymentSource::tr("Status"), State, 140}.pinned(),
            Column{u"payment"_s, PaymentSource::tr("Payment"), Id, 86, true}.from("operation_id"),
            Column{u"amount"_s, PaymentSource::tr("Amount"), Money, 92}.pinned(),
            currencyColumn().pinned(),
            Column{u"created"_s, PaymentSource::tr("Created"), Time, 80}.from("created_us").withSort().inSeconds(),
            Column{u"invoice"_s, PaymentSource::tr("Invoice"), Text, 110}.from("invoice_id").uncut(),
            Column{u"key"_s, PaymentSource::tr("Idempotency key"), Key, 120}.from("idempotency_key").quiet(7),
            Column{u"merchant"_s, PaymentSource::tr("Merchant"), Text, 82}.quiet(5),
            Column{u"customer"_s, PaymentSource::tr("Customer"), Text, 110}.from("customer_id").dropped(1),
            Column{u"provider"_s, PaymentSource::tr("Provider"), Text, 90}.quiet(2),
            Column{u"account"_s, PaymentSource::tr("Account"), Text, 80}.from("account_id").quiet(8),
            Column{u"type"_s, PaymentSource::tr("Type"), Text, 80}.from("payment_type").quiet(9),
            Column{u"expires"_s, PaymentSource::tr("Expires"), Time, 102}.from("expires_us").inSeconds(),
            Column{u"refunded"_s, PaymentSource::tr("Refunded"), Money, 92}.dropped(6),
            Column{u"net"_s, PaymentSource::tr("Net paid"), Money, 92}.dropped(4),
            Column{u"decline"_s, PaymentSource::tr("Decline reason"), Text, 220}.quiet(3),
            Column{u"reason"_s, PaymentSource::tr("Decline code"), Text, 130}.quiet()};
}

} // namespace

PaymentSource::PaymentSource(Session* session)
    : ListSource(session, {.statement = ListQuery(sql::console::payments::list),
                           .columns = paymentColumns(),
                           .id = "operation_id",
                           .cursor = {{u":cursor_us"_s, "created_us"}, {u":cursor_id"_s, "operation_id"}},
                           .cells = paymentCells,
                           .filter = paymentSyntax(),
                           .estimate = statement(sql::console::payments::estimate)})
{
}

// Scripts read the export, so it keeps the columns up to Net paid.
void adjustPaymentExport(TableExport& table)
{
    const qsizetype count = std::ranges::find(table.columns, u"decline"_s, &Column::id) - table.columns.begin();
    table.columns.resize(count);
    table.cells = [all = table.cells, count](const Row& row) { return all(row).first(count); };
}

void PaymentSource::readAgain(const QStringList& operationIds)
{
    if (operationIds.isEmpty() || m_readingAgain)
        return;
    ListQuery list(sql::console::payments::list);
    list.where(u"ids"_s, {{u":ids"_s, u'{' + operationIds.join(u',') + u'}'}});
    list.order(u"newest"_s).value(u":limit"_s, qint64(operationIds.size()));
    m_readingAgain = true;
    session()->ask(Lane::Read, {list.build()}, this, [this](const Answer& got) {
        m_readingAgain = false;
        if (got.failed())
            return;
        QVector<RecordRow> rows;
        for (const Row& row : got.rows.front())
            rows << rowOf(row);
        Q_EMIT rowsRead(rows);
    });
}

} // namespace tekil::ui::payments
