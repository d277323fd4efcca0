// The list of payments as the statement of sql/console/payments gives it.
#include "ui/pages/transactions/payments/payment_source.h"

#include "sql_console.h"
#include "ui/records/payments/payment_cost.h"
#include "ui/records/payments/payment_filter.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

QString cursorOf(const Row& row)
{
    return QString::number(row.int64(5)) + u' ' + row.text(0);
}

RecordRow recordOf(const Row& row)
{
    const auto state = statusFromName(row.text(1));
    const auto optional = [&](int column) { return row.isNull(column) ? QVariant() : QVariant(row.text(column)); };
    RecordRow record;
    record.id = row.text(0);
    record.cursor = cursorOf(row);
    record.cells = {state ? QVariant::fromValue(*state) : QVariant(),
                    row.text(0),
                    QVariant::fromValue(Amount{row.int64(2), static_cast<int>(row.int64(4)), row.text(3)}),
                    row.text(3),
                    qint64(row.int64(5)),
                    row.text(6),
                    row.text(7),
                    row.text(8),
                    optional(9),
                    row.text(10),
                    QString::number(row.int64(11)),
                    row.text(12),
                    row.isNull(15) ? QVariant() : QVariant(qint64(row.int64(15))),
                    QVariant(),
                    QVariant()};
    const auto money = [&](std::int64_t minor) {
        return QVariant::fromValue(Amount{minor, static_cast<int>(row.int64(4)), row.text(3)});
    };
    if (state == Shape::Completed)
        record.cells.back() = record.cells.at(2);
    if (state && isEnd(stateOfStatus(*state)) && !row.isNull(14)) {
        const QJsonObject summary = jsonOf(row.text(14));
        const PaymentCost cost = costOf(summary);
        record.cells[2] = money(summary[u"amount_minor"].toInteger());
        if (const StateWord status = paymentStatus(*state, cost); status.word != wordOf(*state))
            record.cells.front() = QVariant::fromValue(status);
        if (cost.refundedMinor + cost.extraRefundedMinor != 0)
            record.cells[record.cells.size() - 2] = money(cost.refundedMinor + cost.extraRefundedMinor);
        if (state == Shape::Completed || cost.extraCharges > 0)
            record.cells.back() = money(cost.netMinor + cost.disputedMinor);
    }
    record.pending = row.boolean(13);
    return record;
}

} // namespace

QVector<Column> paymentColumns()
{
    const auto word = [](const char* text) { return QCoreApplication::translate("PaymentColumns", text); };
    QVector<Column> columns{
        {u"state"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Status")), ColumnKind::State, 168, true, false, false},
        {u"payment"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Payment")), ColumnKind::Id, 86, true, false, false},
        {u"amount"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Amount")), ColumnKind::Money, 92, true, false, false},
        {u"currency"_s, {}, ColumnKind::Currency, 44, true, false, false},
        {u"created"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Created")), ColumnKind::Time, 102, false, true, true},
        {u"invoice"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Invoice")), ColumnKind::Text, 132},
        {u"key"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Idempotency key")), ColumnKind::Key, 120},
        {u"merchant"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Merchant")), ColumnKind::Text, 82},
        {u"customer"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Customer")), ColumnKind::Text, 110},
        {u"provider"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Provider")), ColumnKind::Text, 90},
        {u"account"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Account")), ColumnKind::Text, 80},
        {u"type"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Type")), ColumnKind::Text, 80},
        {u"expires"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Expires")), ColumnKind::Time, 102},
        {u"refunded"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Refunded")), ColumnKind::Money, 92},
        {u"net"_s, word(QT_TRANSLATE_NOOP("PaymentColumns", "Net paid")), ColumnKind::Money, 92},
    };
    for (int i = 5; i < columns.size(); ++i)
        columns[i].dropOrder = i - 2; // the last ones go first when the page is narrow
    columns[5].dropOrder = 0;
    columns[5].whole = true;
    columns[columns.size() - 2].dropOrder = 2;
    columns.back().dropOrder = 1;
    columns[columns.size() - 3].dropOrder = 0; // shown only on request
    for (const int second : {6, 7, 9, 10, 11})
        columns[second].secondary = true;
    return columns;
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
