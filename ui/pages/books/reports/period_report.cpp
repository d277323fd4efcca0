#include "ui/pages/books/reports/period_report.h"

#include "sql_console.h"
#include "ui/records/actions/action_words.h"
#include "ui/toolkit/db/list_query.h"

#include <QCoreApplication>
#include <QHash>

namespace tekil::ui::reports {

using namespace Qt::Literals::StringLiterals;

namespace {

struct PeriodReport {
    Q_DECLARE_TR_FUNCTIONS(PeriodReport)
};

QString figureTitle(const QString& figure)
{
    static const QHash<QString, const char*> titles{
        {u"opening_balance"_s, QT_TRANSLATE_NOOP("PeriodReport", "Opening balance")},
        {u"sales"_s, QT_TRANSLATE_NOOP("PeriodReport", "Sales")},
        {u"refunds"_s, QT_TRANSLATE_NOOP("PeriodReport", "Refunds")},
        {u"disputes"_s, QT_TRANSLATE_NOOP("PeriodReport", "Disputes")},
        {u"fees"_s, QT_TRANSLATE_NOOP("PeriodReport", "Fees")},
        {u"reserves"_s, QT_TRANSLATE_NOOP("PeriodReport", "Reserves")},
        {u"conversions"_s, QT_TRANSLATE_NOOP("PeriodReport", "Conversions")},
        {u"payouts"_s, QT_TRANSLATE_NOOP("PeriodReport", "Payouts")},
        {u"withdrawals"_s, QT_TRANSLATE_NOOP("PeriodReport", "Withdrawals")},
        {u"transfers"_s, QT_TRANSLATE_NOOP("PeriodReport", "Transfers")},
        {u"funding"_s, QT_TRANSLATE_NOOP("PeriodReport", "Funding and loans")},
        {u"other_traffic"_s, QT_TRANSLATE_NOOP("PeriodReport", "Other systems")},
        {u"adjustments"_s, QT_TRANSLATE_NOOP("PeriodReport", "Adjustments")},
        {u"debts"_s, QT_TRANSLATE_NOOP("PeriodReport", "Debts")},
        {u"voids"_s, QT_TRANSLATE_NOOP("PeriodReport", "Voided files")},
        {u"closing_balance"_s, QT_TRANSLATE_NOOP("PeriodReport", "Closing balance")},
        {u"held"_s, QT_TRANSLATE_NOOP("PeriodReport", "Held by the provider")},
        {u"in_transit"_s, QT_TRANSLATE_NOOP("PeriodReport", "Payouts in transit")}};
    return titles.contains(figure) ? PeriodReport::tr(titles.value(figure)) : figure;
}

// A table's heading, which names the owner and the period.
TableExport headedTable(const QString& subject, const QString& title, const Parameters& parameters)
{
    const QString first = parameters.firstDay.toString(Qt::ISODate), last = parameters.lastDay.toString(Qt::ISODate);
    const Owner& owner = parameters.owner;
    return {.subject = subject,
            .title = title,
            .filter = u"%1:%2 from:%3 to:%4"_s.arg(owner.kind, QString::number(owner.id), first, last),
            .facts = {{owner.isProvider() ? PeriodReport::tr("Provider") : PeriodReport::tr("Merchant"), owner.name},
                      {PeriodReport::tr("Period"), u"%1 – %2"_s.arg(first, last)},
                      {PeriodReport::tr("Time zone"), QString::fromUtf8(parameters.zone.id())}},
            .zone = parameters.zone};
}

void addWholeText(TableExport& table, const char* field, const QString& title)
{
    table.useField(QString::fromLatin1(field), ColumnKind::Text, field, title);
    table.columns.back().whole = true;
}

void addAmountAndCurrency(TableExport& table)
{
    const auto amount = [](const Row& row) {
        return QVariant::fromValue(
            Amount{row.int64("amount_minor"), static_cast<int>(row.int64("exponent")), row.text("currency")});
    };
    table.setColumn(u"amount"_s, ColumnKind::Money, amount, PeriodReport::tr("Amount"));
    table.useField(u"currency"_s, ColumnKind::Currency, "currency");
}

void addEntryColumns(TableExport& table)
{
    addWholeText(table, "day", PeriodReport::tr("Ledger day"));
    table.useField(u"recorded"_s, ColumnKind::Time, "recorded_us", PeriodReport::tr("Recorded"));
    table.setColumn(
        u"type"_s, ColumnKind::Text, [](const Row& row) { return actions::entryKindWord(row.text("kind")); },
        PeriodReport::tr("Type"));
    table.useField(u"transaction"_s, ColumnKind::Id, "transaction_id", PeriodReport::tr("Transaction"));
    table.columns.back().dropOrder = 1; // in a narrow preview
    table.useField(u"invoice"_s, ColumnKind::Text, "reference", PeriodReport::tr("Invoice or reference"));
    table.useField(u"payout"_s, ColumnKind::Text, "payout", PeriodReport::tr("Payout"));
    addAmountAndCurrency(table);
}

void addTransitColumns(TableExport& table)
{
    table.useField(u"payout"_s, ColumnKind::Text, "reference", PeriodReport::tr("Payout"));
    table.useField(u"provider"_s, ColumnKind::Text, "provider", PeriodReport::tr("Provider"));
    addWholeText(table, "sent_on", PeriodReport::tr("Sent"));
    addWholeText(table, "pays_on", PeriodReport::tr("Due"));
    addAmountAndCurrency(table);
}

} // namespace

TableExport periodTable(const Parameters& parameters)
{
    TableExport table = headedTable(u"report period"_s, titleOf(Report::Period), parameters);
    table.query = statement(sql::console::reports::period,
                            {{u":limit"_s, {}},
                             {u":owner_kind"_s, parameters.owner.kind},
                             {u":owner_id"_s, qint64{parameters.owner.id}},
                             {u":first_day"_s, parameters.firstDay.toString(Qt::ISODate)},
                             {u":last_day"_s, parameters.lastDay.toString(Qt::ISODate)}});
    table.setColumn(
        u"figure"_s, ColumnKind::Text, [](const Row& row) { return figureTitle(row.text("figure")); },
        PeriodReport::tr("Figure"));
    table.useField(u"entries"_s, ColumnKind::Number, "entries", PeriodReport::tr("Entries"));
    addAmountAndCurrency(table);
    table.withoutTotal = {u"amount"_s};
    return table;
}

std::optional<TableExport> figureTable(const Parameters& parameters, const Row& figure)
{
    const QString name = figure.text("figure");
    if (name == u"opening_balance")
        return std::nullopt;
    TableExport table = headedTable(u"report period_"_s + name, figureTitle(name), parameters);
    table.filter += u" currency:"_s + figure.text("currency");
    QVector<std::pair<QString, QVariant>> values{{u":limit"_s, {}},
                                                 {u":account_id"_s, qint64{figure.int64("account_id")}},
                                                 {u":last_day"_s, parameters.lastDay.toString(Qt::ISODate)}};
    if (name == u"in_transit") {
        table.query = statement(sql::console::reports::inTransit, values);
        addTransitColumns(table);
        return table;
    }
    const bool isBalance = name == u"closing_balance" || name == u"held";
    values.append({u":figure"_s, isBalance ? QVariant() : QVariant(name)});
    values.append({u":first_day"_s, parameters.firstDay.toString(Qt::ISODate)});
    table.query = statement(sql::console::reports::figureEntries, values);
    addEntryColumns(table);
    return table;
}

} // namespace tekil::ui::reports
