// Column by column, in the order of sql/console/reconciliation.
#include "ui/records/payouts/payout_record.h"

#include "sql_console.h"
#include "ui/records/cases/case_words.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(PayoutWords)
};

std::optional<std::int64_t> numberIn(const Row& row, int column)
{
    return row.isNull(column) ? std::nullopt : std::optional(row.int64(column));
}

QString moneyOf(std::int64_t minor, const Amount& like)
{
    return formatter().money(minor, like.exponent, like.currency);
}

} // namespace

QVector<Query> payoutQueries(const QString& payoutId)
{
    return {statement(sql::console::reconciliation::payoutRecord, {{u":payout_id"_s, payoutId}}),
            statement(sql::console::reconciliation::payoutDeposits, {{u":payout_id"_s, payoutId}})};
}

std::optional<PayoutRecord> payoutOf(const Answer& got)
{
    if (got.rows.front().isEmpty())
        return std::nullopt;
    const Row& row = got.rows.front().front();
    PayoutRecord payout;
    payout.id = row.text(0);
    payout.day = row.text(1);
    payout.dueDay = row.text(2);
    payout.state = row.text(3);
    payout.amount = {row.int64(4), static_cast<int>(row.int64(6)), row.text(5)};
    payout.arrivedMinor = numberIn(row, 7);
    payout.writtenOffMinor = numberIn(row, 8);
    payout.provider = row.text(9);
    payout.reference = row.text(10);
    payout.merchantNo = row.text(11);
    payout.cardScheme = row.text(12);
    payout.fileId = row.int64(13);
    payout.fileName = row.text(14);
    payout.arrivalId = row.text(15);
    payout.caseId = row.int64Or(16, 0);
    payout.isAsked = row.boolean(17);
    payout.suggestionId = row.int64Or(18, 0);
    if (payout.suggestionId != 0) {
        QStringList parts{formatter().money(row.int64(19), payout.amount.exponent, payout.amount.currency),
                          dayWord(row.text(20)), row.text(21)};
        parts.removeAll(QString());
        payout.suggestedDeposit = parts.join(u", "_s);
    }
    for (const Row& came : got.rows.at(1)) {
        PayoutDeposit deposit;
        deposit.rule = came.text(1);
        deposit.madeBy = came.text(2);
        deposit.matchedUs = came.int64(3);
        deposit.amount = {came.int64(4), static_cast<int>(came.int64(6)), came.text(5)};
        deposit.day = came.text(7);
        deposit.bankReference = came.text(8);
        deposit.fileName = came.text(9);
        deposit.physicalLine = came.int64(10);
        payout.deposits << deposit;
    }
    return payout;
}

StateWord payoutStateWord(const QString& state)
{
    if (state == u"expected"_s)
        return {Shape::Waiting, Words::tr("Expected", "a payout"), state};
    if (state == u"held"_s)
        return {Shape::Waiting, Words::tr("On hold", "a payout whose file waits for people"), state};
    if (state == u"late"_s)
        return {Shape::Warning, Words::tr("Late", "a payout"), state};
    if (state == u"short"_s)
        return {Shape::Warning, Words::tr("Underpaid", "a payout"), state};
    if (state == u"over"_s)
        return {Shape::Warning, Words::tr("Overpaid", "a payout"), state};
    if (state == u"written_off"_s)
        return {Shape::Finalized, Words::tr("Written off", "a payout"), state};
    if (state == u"failed"_s)
        return {Shape::NotCurrent, Words::tr("Failed", "a payout"), state};
    if (state == u"offset"_s)
        return {Shape::Finalized, Words::tr("Offset", "a payout"), state};
    if (state == u"arrived"_s)
        return {Shape::Finalized, Words::tr("Received", "a payout"), state};
    return {Shape::Warning, state, state};
}

QString payoutSentence(const PayoutRecord& payout)
{
    if (payout.state == u"failed"_s)
        return Words::tr("The provider reports that this payout failed. The money is back in the provider's balance.");
    if (payout.state == u"offset"_s)
        return Words::tr("Later fees or refunds used up this payout.");
    const std::int64_t missing = payout.amount.minor - payout.arrivedMinor.value_or(0)
                                 - payout.writtenOffMinor.value_or(0);
    if (payout.state == u"over"_s && missing >= 0)
        return Words::tr("This payout failed after it was received or written off.");
    if (payout.amount.minor < 0 && payout.state == u"expected"_s)
        return Words::tr("The provider will debit the bank account by %1.", "a day").arg(dayWord(payout.dueDay));
    if (payout.amount.minor < 0 && payout.state == u"arrived"_s && !payout.writtenOffMinor)
        return Words::tr("Debited from the bank account.");
    const QString difference = moneyOf(missing < 0 ? -missing : missing, payout.amount);
    if (payout.state == u"expected"_s)
        return Words::tr("Expected in the bank account by %1.", "a day").arg(dayWord(payout.dueDay));
    if (payout.state == u"held"_s)
        return Words::tr("Its file needs approval before this payout can be matched.");
    if (payout.state == u"late"_s)
        return Words::tr("It was due by %1. A case opens once a later bank statement is imported.", "a day")
            .arg(dayWord(payout.dueDay));
    if (payout.state == u"short"_s)
        return Words::tr("Underpaid by %1. Later deposits with the same reference are added.", "an amount")
            .arg(difference);
    if (payout.state == u"over"_s)
        return Words::tr("Overpaid by %1.", "an amount").arg(difference);
    if (payout.state == u"written_off"_s)
        return Words::tr("Written off with maker-checker approval.");
    return payout.writtenOffMinor ? Words::tr("The shortfall was written off.") : Words::tr("Received in full.");
}

QString depositLine(const PayoutDeposit& deposit)
{
    QStringList parts{
        Words::tr("%1 on %2", "an amount, a day")
            .arg(moneyOf(deposit.amount.minor, deposit.amount), dayWord(deposit.day)),
        Words::tr("%1, line %2", "a file's name").arg(deposit.fileName, formatter().count(deposit.physicalLine))};
    if (!deposit.bankReference.isEmpty())
        parts << deposit.bankReference;
    return parts.join(u" · "_s);
}

QString matchedBy(const PayoutDeposit& deposit)
{
    const QString how = deposit.rule == u"R11"_s   ? Words::tr("Matched by reference, or by merchant number and amount")
                        : deposit.rule == u"R12"_s ? Words::tr("The only matching total on that date")
                        : deposit.rule == u"by_hand"_s ? Words::tr("Matched manually")
                                                       : deposit.rule;
    return how + u" · "_s + formatter().date(deposit.matchedUs) + u' ' + formatter().shortTime(deposit.matchedUs);
}

} // namespace tekil::ui::reconciliation
