// Column by column, in the order of sql/console/payments.
#include "ui/records/payments/payment_record.h"

#include "sql_console.h"
#include "ui/db/list_query.h"
#include "ui/records/actions/request_store.h"

#include <QJsonDocument>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

Shape statusOf(const QString& name)
{
    const std::optional<Shape> status = statusFromName(name);
    TEKIL_CHECK(status.has_value());
    return *status;
}

int intOf(const Row& row, int column)
{
    return static_cast<int>(row.int64(column));
}

std::optional<int> optionalInt(const Row& row, int column)
{
    return row.isNull(column) ? std::nullopt : std::optional(intOf(row, column));
}

PaymentRecord headOf(const Row& row)
{
    PaymentRecord head{};
    head.operationId = row.text(0);
    head.state = stateOfStatus(statusOf(row.text(1)));
    head.amountMinor = row.int64(2);
    head.currency = row.text(3);
    head.exponent = intOf(row, 4);
    head.createdUs = row.int64(5);
    head.updatedUs = row.int64(6);
    head.completedUs = row.int64Or(7, 0);
    head.invoice = row.text(8);
    head.key = row.text(9);
    head.merchant = row.text(10);
    head.type = row.text(11);
    head.accountId = row.int64(12);
    head.collectionAccountId = row.int64(13);
    head.customer = row.text(14);
    head.description = row.text(15);
    head.provider = row.text(16);
    head.providerReference = row.text(17);
    head.declineCode = row.text(18);
    head.failureCode = row.text(19);
    head.unknownReason = row.text(20);
    head.cost = costOf(row.text(22));
    head.source = row.text(23);
    return head;
}

LedgerLine lineOf(const Row& row)
{
    return {row.int64(1), row.text(2), row.int64(3), row.text(4), intOf(row, 5)};
}

std::optional<Reservation> reservationOf(const Rows& rows)
{
    if (rows.isEmpty())
        return std::nullopt;
    const Row& row = rows.front();
    const std::optional<ReservationState> state = reservationStateFromName(row.text(5).toStdString());
    TEKIL_CHECK(state.has_value());
    return Reservation{row.int64(0), row.text(1), row.int64(2), *state, row.int64(6), row.int64(7), row.int64Or(8, 0)};
}

std::optional<StoredKey> storedOf(const Rows& rows)
{
    if (rows.isEmpty())
        return std::nullopt; // the key's retention is over
    const Row& row = rows.front();
    return StoredKey{intOf(row, 0), row.text(1),  row.int64(2), optionalInt(row, 4),
                     row.text(5),   row.int64(6), row.int64(7), row.boolean(8)};
}

std::optional<Stages> stagesOf(const Rows& rows)
{
    if (rows.isEmpty())
        return std::nullopt;
    const Row& first = rows.front();
    Stages stages{statusOf(first.text(0)), first.boolean(1),   first.boolean(2), first.boolean(3),
                  first.boolean(4),        first.boolean(5),   first.boolean(6), first.text(7),
                  first.int64Or(8, 0),     first.int64Or(9, 0)};
    for (const Row& row : rows)
        stages.steps << PaymentStep{row.text(10), stateOfStatus(statusOf(row.text(11))), row.int64(12), row.text(13)};
    return stages;
}

} // namespace

Attempt attemptOf(const Row& row)
{
    return {intOf(row, 0), row.text(1),  optionalInt(row, 2), row.text(3),  row.text(4), row.text(5),
            row.text(6),   row.int64(7), row.int64Or(8, 0),   row.int64(9), row.text(10)};
}

LedgerLine postedLineOf(const Row& row)
{
    LedgerLine line = lineOf(row);
    line.kind = row.text(0);
    return line;
}

QVector<KeyEvent> keyEventsOf(const Rows& rows)
{
    QVector<KeyEvent> events;
    for (const Row& row : rows)
        events << KeyEvent{row.text(0),  QJsonDocument::fromJson(row.text(1).toUtf8()).object(),
                           row.int64(2), row.text(3),
                           row.text(4),  row.text(5),
                           row.text(6)};
    return events;
}

QVector<Query> recordQueries(const QString& operationId)
{
    namespace sqlPayments = sql::console::payments;
    QVector<Query> queries;
    for (const sql::Statement& one : {sqlPayments::payment, sqlPayments::stateChanges, sqlPayments::attempts,
                                      sqlPayments::events, sqlPayments::reservation, sqlPayments::entries,
                                      sqlPayments::wouldWrite, sqlPayments::record, sqlPayments::cases})
        queries << statement(one, {{u":operation_id"_s, operationId}});
    queries << actions::openRequestQuery(operationId);
    queries += deskQueries(operationId);
    queries << statement(sqlPayments::extraCharges, {{u":operation_id"_s, operationId}});
    queries << statement(sqlPayments::steps, {{u":operation_id"_s, operationId}});
    queries << statement(sqlPayments::metadata, {{u":operation_id"_s, operationId}});
    return kept(queries);
}

std::optional<PaymentRecord> recordOf(const Answer& answer)
{
    TEKIL_CHECK(!answer.failed() && answer.rows.size() == 15);
    if (answer.rows.at(0).isEmpty())
        return std::nullopt;
    PaymentRecord record = headOf(answer.rows.at(0).front());
    for (const Row& row : answer.rows.at(1))
        record.changes << StateChange{statusOf(row.text(0)), statusOf(row.text(1)), row.text(2), row.int64(3)};
    for (const Row& row : answer.rows.at(2))
        record.attempts << attemptOf(row);
    record.events = keyEventsOf(answer.rows.at(3));
    record.reservation = reservationOf(answer.rows.at(4));
    for (const Row& row : answer.rows.at(5))
        (row.boolean(6) ? record.entries : record.laterEntries) << postedLineOf(row);
    if (!isEnd(record.state))
        for (const Row& row : answer.rows.at(6))
            record.wouldWrite << lineOf(row);
    record.stored = storedOf(answer.rows.at(7));
    for (const Row& row : answer.rows.at(8))
        record.cases << Case{row.text(0), row.text(1) == u"open"_s, row.int64(2)};
    if (!answer.rows.at(9).isEmpty())
        record.request = actions::headOf(answer.rows.at(9).front());
    record.standing = deskStandingOf(answer.rows.at(10));
    record.notes = deskNotesOf(answer.rows.at(11));
    record.extraCharges = extraChargesOf(answer.rows.at(12));
    record.stages = stagesOf(answer.rows.at(13));
    record.metadata = metadataOf(answer.rows.at(14));
    return record;
}

} // namespace tekil::ui::payments
