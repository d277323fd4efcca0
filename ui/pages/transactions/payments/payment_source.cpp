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

// The columns of sql/console/payments/list.sql.
enum PaymentField : int {
    Id,
    Status,
    Minor,
    CurrencyCode,
    Exponent,
    CreatedUs,
    Invoice,
    Key,
    Merchant,
    Customer,
    Provider,
    Account,
    Type,
    HasRequest,
    Summary,
    ExpiresUs,
    FailureCode,
    IsHeld
};

// The cells that depend on what happened to a payment after its end.
struct PaymentOutcome {
    QVariant status, amount, refunded = {}, net = {};
    QString failureCode = {};
};

PaymentOutcome outcomeOf(const Row& row)
{
    const auto money = [&row](std::int64_t minor) {
        return QVariant::fromValue(Amount{minor, static_cast<int>(row.int64(Exponent)), row.text(CurrencyCode)});
    };
    const auto state = statusFromName(row.text(Status));
    PaymentOutcome outcome{state ? QVariant::fromValue(*state) : QVariant(), money(row.int64(Minor))};
    if (state == Shape::Completed)
        outcome.net = outcome.amount;
    if (state == Shape::Failed)
        outcome.failureCode = row.text(FailureCode);
    if (!state || !isEnd(stateOfStatus(*state)) || row.isNull(Summary))
        return outcome;
    const QJsonObject summary = jsonOf(row.text(Summary));
    const PaymentCost cost = costOf(summary);
    StateWord status = paymentStatus(*state, cost);
    if (row.boolean(IsHeld))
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

RecordRow recordOf(const Row& row)
{
    const PaymentOutcome outcome = outcomeOf(row);
    const QString& code = outcome.failureCode;
    RecordRow record;
    record.id = row.text(Id);
    record.cursor = QString::number(row.int64(CreatedUs)) + u' ' + record.id;
    record.cells = {outcome.status,
                    record.id,
                    outcome.amount,
                    row.text(CurrencyCode),
                    qint64(row.int64(CreatedUs)),
                    row.text(Invoice),
                    row.text(Key),
                    row.text(Merchant),
                    row.isNull(Customer) ? QVariant() : QVariant(row.text(Customer)),
                    row.text(Provider),
                    QString::number(row.int64(Account)),
                    row.text(Type),
                    row.isNull(ExpiresUs) ? QVariant() : QVariant(qint64(row.int64(ExpiresUs))),
                    outcome.refunded,
                    outcome.net,
                    code.isEmpty() ? QVariant() : QVariant(declineReason(code)),
                    code.isEmpty() ? QVariant() : QVariant(code)};
    record.pending = row.boolean(HasRequest);
    return record;
}

} // namespace

QVector<Column> paymentColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("PaymentColumns", text); };
    QVector<Column> columns{
        {u"state"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Status")), ColumnKind::State, 140, true, false, false},
        {u"payment"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Payment")), ColumnKind::Id, 86, true},
        {u"amount"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Amount")), ColumnKind::Money, 92, true, false, false},
        {u"currency"_s, {}, ColumnKind::Currency, 44, true, false, false},
        {u"created"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Created")), ColumnKind::Time, 80, false, true, true},
        {u"invoice"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Invoice")), ColumnKind::Text, 110},
        {u"key"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Idempotency key")), ColumnKind::Key, 120},
        {u"merchant"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Merchant")), ColumnKind::Text, 82},
        {u"customer"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Customer")), ColumnKind::Text, 110},
        {u"provider"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Provider")), ColumnKind::Text, 90},
        {u"account"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Account")), ColumnKind::Text, 80},
        {u"type"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Type")), ColumnKind::Text, 80},
        {u"expires"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Expires")), ColumnKind::Time, 102},
        {u"refunded"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Refunded")), ColumnKind::Money, 92},
        {u"net"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Net paid")), ColumnKind::Money, 92},
        {u"decline"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Decline reason")), ColumnKind::Text, 220},
        {u"reason"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Decline code")), ColumnKind::Text, 130},
    };
    // The last of these goes first when the page is narrow.
    const QStringList byImportance = u"customer provider decline net merchant refunded key account type"_s.split(u' ');
    const QStringList secondary = u"key merchant provider account type decline reason"_s.split(u' ');
    for (Column& column : columns) {
        column.dropOrder = static_cast<int>(byImportance.indexOf(column.id)) + 1;
        column.secondary = secondary.contains(column.id);
        column.whole = column.id == u"invoice";
        column.showsMilliseconds = false;
    }
    return columns;
}

// Scripts read the export, so it keeps the columns up to Net paid.
void adjustPaymentExport(TableExport& table)
{
    const qsizetype count = std::ranges::find(table.columns, u"decline"_s, &Column::id) - table.columns.begin();
    table.columns.resize(count);
    table.cells = [all = table.cells, count](const Row& row) { return all(row).first(count); };
}

// Nothing where the filter was written in the language that was spoken before.
std::optional<QVector<Query>> PaymentSource::queriesFor(const PageRequest& request) const
{
    const auto parsed = PaymentFilter::parse(request.query.filter, {session()->serverNowUs(), formatter().zone()});
    if (!std::holds_alternative<PaymentFilter>(parsed))
        return std::nullopt;
    const PaymentFilter& filter = std::get<PaymentFilter>(parsed);
    ListQuery list(sql::console::payments::list);
    filter.applyTo(list);
    QVector<Query> queries{paged(list, request, {u":cursor_us"_s, u":cursor_id"_s})};
    if (filter.isEmpty() && request.place == PageRequest::Place::Head)
        queries << statement(sql::console::payments::estimate);
    return queries;
}

RecordRow PaymentSource::rowOf(const Row& row) const
{
    return recordOf(row);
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
            rows << recordOf(row);
        Q_EMIT rowsRead(rows);
    });
}

} // namespace tekil::ui::payments
