// Column by column, in the order of sql/console/reconciliation.
#include "ui/records/cases/case_record.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

#include <QJsonDocument>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace sqlRoom = sql::console::reconciliation;

namespace {

std::optional<Amount> amountIn(const Row& row, int minor, int currency, int exponent)
{
    if (row.isNull(minor) || row.isNull(currency))
        return std::nullopt;
    return Amount{row.int64(minor), static_cast<int>(row.int64(exponent)), row.text(currency)};
}

QVariant caseKey(std::int64_t caseId)
{
    return QString::number(caseId);
}

} // namespace

QVector<Query> caseQueries(std::int64_t caseId)
{
    QVector<Query> queries;
    for (const sql::Statement& one : {sqlRoom::caseRecord, sqlRoom::caseFacts, sqlRoom::caseNotes, sqlRoom::caseActions,
                                      sqlRoom::caseRequest, sqlRoom::caseExtraCharges, sqlRoom::caseResolutions})
        queries << statement(one, {{u":case_id"_s, caseKey(caseId)}});
    return queries;
}

std::optional<CaseRecord> caseOf(const Answer& answer)
{
    TEKIL_CHECK(!answer.failed() && answer.rows.size() == 7);
    if (answer.rows.at(0).isEmpty())
        return std::nullopt;
    const Row& row = answer.rows.at(0).front();
    CaseRecord record;
    record.id = row.int64(0);
    record.kind = row.text(1);
    record.isCritical = row.text(2) == u"critical"_s;
    record.isOpen = row.text(3) == u"open"_s;
    record.openedUs = row.int64(4);
    record.resolvedUs = row.int64Or(5, 0);
    record.atRisk = amountIn(row, 6, 7, 8);
    record.provider = row.text(9);
    record.dueOn = row.text(10);
    record.isOverdue = row.boolean(11);
    record.ageDays = static_cast<int>(row.int64(12));
    record.operationId = row.text(13);
    record.invoice = row.text(14);
    record.merchant = row.text(15);
    record.paymentState = row.text(16);
    record.paid = amountIn(row, 17, 18, 8);
    record.providerReference = row.text(19);
    record.paidUs = row.int64Or(20, 0);
    record.takenBy = row.text(21);
    record.isTakerAway = row.boolean(22);
    record.isMine = row.boolean(23);
    record.revision = QJsonDocument::fromJson(row.text(27).toUtf8()).object();
    for (const Row& fact : answer.rows.at(1))
        record.facts << CaseFact{fact.int64(0), QJsonDocument::fromJson(fact.text(2).toUtf8()).object()};
    record.notes = payments::deskNotesOf(answer.rows.at(2));
    record.actions = possibleActionsOf(QJsonDocument::fromJson(answer.rows.at(3).front().text(0).toUtf8()).array());
    if (!answer.rows.at(4).isEmpty()) {
        const Row& request = answer.rows.at(4).front();
        record.request = OpenRequest{request.text(0), request.text(1), request.text(2), request.int64(3)};
    }
    record.isRefundDue = row.boolean(24);
    record.withdrawalReference = row.text(25);
    record.extraCharges = payments::extraChargesOf(answer.rows.at(5));
    for (const Row& request : answer.rows.at(6))
        record.resolutions << CaseResolution{
            request.text(0),
            request.text(1),
            actionStateFromName(request.text(2).toStdString()).value_or(ActionState::Executed),
            request.text(3),
            request.text(4),
            request.int64Or(5, 0),
            request.text(6)};
    return record;
}

} // namespace tekil::ui::reconciliation
