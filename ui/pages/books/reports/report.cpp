// The numbers passed to a Row are fields of the statements in sql/console/reports.
#include "ui/pages/books/reports/report.h"

#include "sql_console.h"
#include "ui/pages/books/reports/period_report.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/day_words.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/days/trial_balance_view.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/text/day.h"

#include <QCoreApplication>

namespace tekil::ui::reports {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Report)
};

// The currency is in field `currency`, and its exponent in the next.
void addMoney(TableExport& table, const QString& id, int field, int currency, const QString& title)
{
    const auto value = [field, currency](const Row& row) {
        if (row.isNull(field) || row.isNull(currency))
            return QVariant();
        return QVariant::fromValue(
            Amount{row.int64(field), static_cast<int>(row.int64(currency + 1)), row.text(currency)});
    };
    table.setColumn(id, ColumnKind::Money, value, title);
}

void addEntryHead(TableExport& table)
{
    table.useField(u"time"_s, ColumnKind::Time, 0, Text::tr("Time"));
    table.setColumn(
        u"type"_s, ColumnKind::Text,
        [](const Row& row) {
            return actions::withLedgerDay(actions::entryKindWord(row.text(1)), row.text("ledger_day"));
        },
        Text::tr("Type"));
    table.useField(u"transaction"_s, ColumnKind::Id, 2, Text::tr("Transaction"));
    table.columns.back().dropOrder = 1; // in a narrow preview
    table.useField(u"invoice"_s, ColumnKind::Text, 3, Text::tr("Invoice or reference"));
}

void addStatementColumns(TableExport& table)
{
    addEntryHead(table);
    addMoney(table, u"debit"_s, 6, 4, Text::tr("Debit"));
    addMoney(table, u"credit"_s, 7, 4, Text::tr("Credit"));
    addMoney(table, u"balance"_s, 8, 4, Text::tr("Balance"));
    table.useField(u"currency"_s, ColumnKind::Currency, 4);
    table.withoutTotal = {u"balance"_s};
}

// A posting without a request names its engine or its settlement file.
QString requesterName(const QString& poster)
{
    if (poster.endsWith(u" (API)"))
        return poster;
    if (poster.startsWith(u"settlement file "))
        return Text::tr("Settlement file %1").arg(poster.section(u' ', -1));
    return poster.startsWith(u"engine ") || poster == u"engine" ? Text::tr("Automatic") : poster;
}

void addCorrectionColumns(TableExport& table)
{
    addEntryHead(table);
    const auto caseNumber = [](const Row& row) {
        return row.isNull(4) ? QVariant() : QVariant(QString::number(row.int64(4)));
    };
    table.setColumn(u"case"_s, ColumnKind::Text, caseNumber, Text::tr("Case"));
    table.columns.back().whole = true;
    addMoney(table, u"refunded"_s, 7, 5, Text::tr("Refunded"));
    addMoney(table, u"writtenOff"_s, 8, 5, Text::tr("Written off"));
    addMoney(table, u"adjusted"_s, 12, 5, Text::tr("Adjusted"));
    table.useField(u"currency"_s, ColumnKind::Currency, 5);
    const auto reason = [](const Row& row) {
        return !row.isNull(13) && row.text(1) == u"adjustment"_s ? QVariant(cases::caseWords(row.text(13)).name)
               : row.isNull(9)                                   ? QVariant()
                                                                 : QVariant(actions::reasonWord(row.text(9)));
    };
    table.setColumn(u"reason"_s, ColumnKind::Text, reason, Text::tr("Reason"));
    table.setColumn(
        u"requester"_s, ColumnKind::Text, [](const Row& row) { return requesterName(row.text(10)); },
        Text::tr("Requester"));
    table.useField(u"approvers"_s, ColumnKind::Text, 11, Text::tr("Approvers"));
}

void addReconciliationColumns(TableExport& table)
{
    table.useField(u"day"_s, ColumnKind::Text, 0, Text::tr("Day"));
    table.columns.back().whole = true;
    table.useField(u"provider"_s, ColumnKind::Text, 1, Text::tr("Provider"));
    table.useField(u"payments"_s, ColumnKind::Number, 4, Text::tr("Payments"));
    addMoney(table, u"charged"_s, 5, 2, Text::tr("Charged"));
    table.useField(u"matchedPayments"_s, ColumnKind::Number, 6, Text::tr("Matched"));
    addMoney(table, u"matched"_s, 7, 2, Text::tr("Matched amount"));
    addMoney(table, u"unmatched"_s, 8, 2, Text::tr("Unmatched amount"));
    table.useField(u"cases"_s, ColumnKind::Number, 9, Text::tr("Open cases"));
    addMoney(table, u"atRisk"_s, 10, 2, Text::tr("At risk"));
    table.useField(u"currency"_s, ColumnKind::Currency, 2);
}

QString dayStarts(const Parameters& parameters)
{
    QStringList starts;
    for (QDate day = parameters.firstDay; day <= parameters.lastDay; day = day.addDays(1))
        starts << QString::number(dayStartUs(day, parameters.zone));
    return u'{' + starts.join(u',') + u'}';
}

} // namespace

QString titleOf(Report report)
{
    switch (report) {
    case Report::Period: return Text::tr("Period report");
    case Report::TrialBalance: return Text::tr("Trial balance");
    case Report::Statement: return Text::tr("Account statement");
    case Report::Corrections: return Text::tr("Refunds and adjustments");
    case Report::Reconciliation: return Text::tr("Daily reconciliation");
    }
    return {};
}

QString descriptionOf(Report report)
{
    switch (report) {
    case Report::Period: return Text::tr("Sales, refunds, fees and payouts of a provider or a merchant.");
    case Report::TrialBalance:
        return Text::tr("Opening balance, debits, credits and closing balance of each account code.");
    case Report::Statement: return Text::tr("The entries of one account, with opening, running and closing balances.");
    case Report::Corrections:
        return Text::tr("Posted refunds, write-offs, adjustments and chargebacks, with their approvers.");
    case Report::Reconciliation: return Text::tr("Each day's completed payments, compared with the settlement files.");
    }
    return {};
}

TableExport reportTable(Report report, const Parameters& parameters)
{
    const QString first = parameters.firstDay.toString(Qt::ISODate);
    const QString last = parameters.lastDay.toString(Qt::ISODate);
    const QString zone = QString::fromUtf8(parameters.zone.id());
    TableExport table{.title = titleOf(report), .zone = parameters.zone};
    QVector<std::pair<QString, QVariant>> values{
        {u":limit"_s, {}}, {u":until_us"_s, qint64{dayStartUs(parameters.lastDay.addDays(1), parameters.zone)}}};
    table.filter = u"from:%1 to:%2 zone:%3"_s.arg(first, last, zone);
    table.facts.append({Text::tr("Period"), u"%1 – %2"_s.arg(first, last)});
    values.append({u":from_us"_s, qint64{dayStartUs(parameters.firstDay, parameters.zone)}});
    table.facts.append({Text::tr("Time zone"), zone});
    switch (report) {
    case Report::Period: return periodTable(parameters);
    case Report::TrialBalance:
        table.subject = u"report trial_balance"_s;
        table.query = statement(sql::console::reports::trialBalance,
                                {{u":first_day"_s, first}, {u":last_day"_s, last}, {u":limit"_s, {}}});
        days::addTrialBalanceColumns(table);
        break;
    case Report::Statement:
        table.subject = u"report account_statement"_s;
        table.facts.prepend({Text::tr("Account"), parameters.accountName});
        values.append({u":account_id"_s, qint64{parameters.accountId}});
        table.query = statement(sql::console::reports::statement, values);
        addStatementColumns(table);
        break;
    case Report::Corrections:
        table.subject = u"report refunds_and_write_offs"_s;
        table.query = statement(sql::console::reports::corrections, values);
        addCorrectionColumns(table);
        break;
    case Report::Reconciliation:
        table.subject = u"report daily_reconciliation"_s;
        values.append({u":first_day"_s, first});
        values.append({u":day_starts"_s, dayStarts(parameters)});
        table.query = statement(sql::console::reports::reconciliation, values);
        addReconciliationColumns(table);
        break;
    }
    return table;
}

} // namespace tekil::ui::reports
