// Column by column, in the order of sql/console/records.
#include "ui/records/payments/payment_record.h"

#include "sql_console.h"
#include "ui/records/actions/request_store.h"
#include "ui/toolkit/db/list_query.h"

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

// The results of recordQueries().
enum RecordPart : std::uint8_t {
    HeadPart,
    ChangesPart,
    AttemptsPart,
    EventsPart,
    ReservedPart,
    EntriesPart,
    WouldWritePart,
    KeyPart,
    CasesPart,
    ExtraChargesPart,
    StepsPart,
    MetadataPart,
    LinksPart,
    RequestPart,
    NotesPart
};

PaymentRecord headOf(const Row& row)
{
    const QJsonObject json = jsonOf(row.text(0));
    PaymentRecord head{};
    static_cast<Operation&>(head) = operationOf(json);
    head.state = stateOfStatus(statusFromName(head.merchantStatus).value_or(Shape::Processing));
    head.type = json[u"payment_type"].toString();
    head.customer = json[u"customer_id"].toString();
    head.declineCode = json[u"decline_code"].toString();
    head.source = json[u"source"].toString();
    head.cost = costOf(json[u"cost"].toObject());
    head.outcomeSource = json[u"outcome_source"].toString();
    head.nextAction = json[u"next_action"].toString();
    head.openKind = json[u"open_kind"].toString();
    head.actions = possibleActionsOf(json[u"actions"].toArray());
    head.evidence = json[u"evidence"].toArray();
    head.explanation = json[u"explanation"].toObject();
    head.revision = json[u"revision"].toObject();
    head.dispute = json[u"dispute"].toObject();
    if (json[u"invoice_payment"].isObject())
        head.invoicePayment = operationOf(json[u"invoice_payment"].toObject());
    if (json[u"waiting"].isObject())
        head.standing = deskStandingOf(json[u"waiting"].toObject(), row.boolean(1), row.boolean(2));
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

Attempt attemptOf(const Row& row)
{
    return {intOf(row, 0), row.text(1),  optionalInt(row, 2), row.text(3),  row.text(4),  row.text(5),
            row.text(6),   row.int64(7), row.int64Or(8, 0),   row.int64(9), row.text(10), row.text(11)};
}

LedgerLine postedLineOf(const Row& row)
{
    LedgerLine line = lineOf(row);
    line.kind = row.text(0);
    return line;
}

} // namespace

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
    namespace any = sql::console::records;
    namespace own = sql::console::payments;
    QVector<Query> queries;
    for (const sql::Statement& one :
         {any::record, any::stateChanges, any::attempts, any::events, any::reservation, any::entries, own::wouldWrite,
          any::storedKey, own::cases, own::extraCharges, own::steps, any::metadata, any::links})
        queries << statement(one, {{u":operation_id"_s, operationId}});
    queries << actions::openRequestQuery(operationId)
            << notesQuery(u"payment,refund,withdrawal,dispute"_s, operationId);
    return kept(queries);
}

QJsonArray openEvidence(const PaymentRecord& record)
{
    if (record.isUnknown())
        return record.evidence;
    QJsonArray contrary;
    // A provider that declined has also overruled its earlier reports, and a similar line is then another payment's.
    const bool isDeclined = record.outcomeSource == u"provider" || record.outcomeSource == u"engine";
    for (const QJsonValue item : record.evidence) {
        const QString source = item[u"source"].toString();
        if (record.state == PaymentState::Failed && item[u"supports"] == u"happened"_s && source != u"case"
            && source != u"provider_report" && (!isDeclined || source == u"held_file"))
            contrary << item;
    }
    return contrary;
}

const Rows& linksOf(const Answer& answer)
{
    return answer.rows.at(LinksPart);
}

std::optional<PaymentRecord> recordOf(const Answer& answer)
{
    TEKIL_CHECK(!answer.failed() && answer.rows.size() == NotesPart + 1);
    if (answer.rows.at(HeadPart).front().isNull(0))
        return std::nullopt;
    PaymentRecord record = headOf(answer.rows.at(HeadPart).front());
    for (const Row& row : answer.rows.at(ChangesPart))
        record.changes << StateChange{statusOf(row.text(0)), statusOf(row.text(1)), row.text(2), row.int64(3)};
    for (const Row& row : answer.rows.at(AttemptsPart))
        record.attempts << attemptOf(row);
    record.events = keyEventsOf(answer.rows.at(EventsPart));
    record.reservation = reservationOf(answer.rows.at(ReservedPart));
    for (const Row& row : answer.rows.at(EntriesPart))
        (row.boolean(6) || !record.isPayment() ? record.entries : record.laterEntries) << postedLineOf(row);
    if (!isEnd(record.state))
        for (const Row& row : answer.rows.at(WouldWritePart))
            record.wouldWrite << lineOf(row);
    record.stored = storedOf(answer.rows.at(KeyPart));
    for (const Row& row : answer.rows.at(CasesPart))
        record.cases << Case{row.text(0), row.text(1) == u"open"_s, row.int64(2)};
    if (!answer.rows.at(RequestPart).isEmpty())
        record.request = actions::headOf(answer.rows.at(RequestPart).front());
    record.notes = deskNotesOf(answer.rows.at(NotesPart));
    record.extraCharges = extraChargesOf(answer.rows.at(ExtraChargesPart));
    record.stages = stagesOf(answer.rows.at(StepsPart));
    record.metadata = metadataOf(answer.rows.at(MetadataPart));
    return record;
}

} // namespace tekil::ui::payments
