#include "ui/pages/books/reconciliation/mapping/mapping_labels.h"

#include "core/base/currency.h"

#include <QCoreApplication>
#include <QTimeZone>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(MappingLabels)
};

} // namespace

QVector<Choice> roleChoices()
{
    return {{u"ignore"_s, Text::tr("Ignore")},
            {},
            {u"gross"_s, Text::tr("Amount")},
            {u"gross_debit"_s, Text::tr("Debit (money out)")},
            {u"gross_credit"_s, Text::tr("Credit (money in)")},
            {u"fees"_s, Text::tr("Fee")},
            {u"net"_s, Text::tr("Net amount")},
            {u"balance"_s, Text::tr("Running balance")},
            {u"currency"_s, Text::tr("Currency")},
            {},
            {u"type"_s, Text::tr("Transaction type")},
            {u"status"_s, Text::tr("Status")},
            {u"direction"_s, Text::tr("Debit/credit mark")},
            {},
            {u"event_at"_s, Text::tr("Transaction date")},
            {u"event_time"_s, Text::tr("Time of day")},
            {u"booking_date"_s, Text::tr("Booking date")},
            {u"value_date"_s, Text::tr("Value date")},
            {},
            {u"merchant"_s, Text::tr("Order number")},
            {u"operation"_s, Text::tr("Operation ID")},
            {u"provider"_s, Text::tr("Provider reference")},
            {u"bank"_s, Text::tr("Bank reference")},
            {u"narrative"_s, Text::tr("Description")},
            {u"texts"_s, Text::tr("Other text")},
            {u"original"_s, Text::tr("Original charge reference")},
            {u"modification"_s, Text::tr("Refund or line reference")},
            {u"payout"_s, Text::tr("Payout reference")},
            {u"auth_code"_s, Text::tr("Authorization code")},
            {u"rrn"_s, Text::tr("RRN")},
            {u"arn"_s, Text::tr("ARN")},
            {u"end_to_end"_s, Text::tr("End-to-end ID")},
            {u"terminal"_s, Text::tr("Terminal")},
            {u"acquirer_merchant"_s, Text::tr("Merchant or account number")},
            {u"card"_s, Text::tr("Card number")},
            {},
            {u"instalment"_s, Text::tr("Instalment number")},
            {u"instalments"_s, Text::tr("Instalment count")},
            {u"original_gross"_s, Text::tr("Customer's amount")},
            {u"original_currency"_s, Text::tr("Customer's currency")},
            {u"net_debit"_s, Text::tr("Net debit")},
            {u"net_credit"_s, Text::tr("Net credit")},
            {u"net_currency"_s, Text::tr("Net currency")},
            {u"fee_currency"_s, Text::tr("Fee currency")},
            {u"fee_direction"_s, Text::tr("Fee debit/credit mark")},
            {u"payout_amount"_s, Text::tr("Payout total")},
            {u"payout_date"_s, Text::tr("Payout date")},
            {u"trace"_s, Text::tr("Payout trace ID")},
            {u"reserve"_s, Text::tr("Reserve withheld")},
            {u"reserve_until"_s, Text::tr("Reserve release date")},
            {u"deductions"_s, Text::tr("Other deduction")},
            {u"remarks"_s, Text::tr("Remarks")},
            {u"event_zone"_s, Text::tr("Time zone")}};
}

QVector<Choice> meaningChoices(const QString& key)
{
    if (key == u"currency"_s)
        return currencyChoices();
    if (key == u"status"_s)
        return {{u"booked"_s, Text::tr("Completed: import")},
                {u"pending"_s, Text::tr("Pending: provisional")},
                {u"refused"_s, Text::tr("Failed: skip")}};
    if (key == u"direction"_s)
        return {{u"credit"_s, Text::tr("Credit (money in)")}, {u"debit"_s, Text::tr("Debit (money out)")}};
    return {{u"sale"_s, Text::tr("Charge")},
            {u"refund"_s, Text::tr("Refund")},
            {u"void"_s, Text::tr("Void")},
            {u"chargeback"_s, Text::tr("Chargeback")},
            {u"fee"_s, Text::tr("Fee")},
            {u"payout"_s, Text::tr("Payout")},
            {},
            {u"refund_reversal"_s, Text::tr("Refund reversal")},
            {u"chargeback_reversal"_s, Text::tr("Chargeback reversal")},
            {u"capture_reversal"_s, Text::tr("Capture reversal")},
            {u"withdrawal"_s, Text::tr("Withdrawal")},
            {u"withdrawal_return"_s, Text::tr("Returned withdrawal")},
            {u"tax"_s, Text::tr("Tax")},
            {u"adjustment"_s, Text::tr("Adjustment")},
            {u"reserve"_s, Text::tr("Reserve")},
            {u"conversion"_s, Text::tr("Currency conversion")},
            {u"entry"_s, Text::tr("Bank entry")}};
}

QVector<Choice> titleRowChoices()
{
    return {{u"check"_s, Text::tr("Title: check each time")},
            {u"currency"_s, Text::tr("States the currency")},
            {u"ignore"_s, Text::tr("Ignore")}};
}

QVector<Choice> summaryRowChoices()
{
    return {{u"total"_s, Text::tr("Total: check")},
            {u"balance"_s, Text::tr("Balance: check")},
            {u"skip"_s, Text::tr("Skip")},
            {u"line"_s, Text::tr("Transaction")}};
}

QVector<Choice> kindChoices()
{
    return {{u"settlement"_s, Text::tr("Provider settlement")},
            {u"transactions"_s, Text::tr("All provider transactions")},
            {u"statement"_s, Text::tr("Bank account statement")}};
}

QVector<Choice> signChoices()
{
    return {{u"signed"_s, Text::tr("Minus sign in the amount")},
            {u"kind"_s, Text::tr("By transaction type")},
            {u"letter"_s, Text::tr("By debit/credit mark")},
            {u"debit_credit"_s, Text::tr("Debit and credit columns")}};
}

QVector<Choice> feeSignChoices()
{
    return {{u"positive"_s, Text::tr("A cost is positive")}, {u"negative"_s, Text::tr("A cost is negative")}};
}

QVector<Choice> differenceChoices()
{
    return {{u"fee"_s, Text::tr("Fee")}, {u"reserve"_s, Text::tr("Reserve withheld")}};
}

QVector<Choice> decimalChoices()
{
    return {{u","_s, Text::tr("Comma: 1.234,56")},
            {u"."_s, Text::tr("Point: 1,234.56")},
            {u"minor"_s, Text::tr("None: 123456 is 1,234.56")}};
}

QVector<Choice> dateOrderChoices()
{
    return {{u"day"_s, Text::tr("Day first: 31/12/2026")},
            {u"month"_s, Text::tr("Month first: 12/31/2026")},
            {u"year"_s, Text::tr("Year first: 2026-12-31")}};
}

QVector<Choice> currencyChoices()
{
    QVector<Choice> choices;
    for (const Currency& currency : allCurrencies()) {
        const QString code = QString::fromStdString(std::string(currency.code()));
        choices << Choice{code, code};
    }
    return choices;
}

QVector<Choice> zoneChoices()
{
    QVector<Choice> choices{{u"UTC"_s, u"UTC"_s}};
    const QList<QByteArray> ids = QTimeZone::availableTimeZoneIds();
    for (const QByteArray& id : ids)
        if (id.contains('/'))
            choices << Choice{QString::fromUtf8(id), QString::fromUtf8(id)};
    return choices;
}

QString columnTitle(const MappedColumn& column, int index)
{
    return column.header.isEmpty() ? u"#%1"_s.arg(index + 1) : column.header.simplified();
}

QString valueTitle(const MappedValue& value)
{
    return value.text.isEmpty() ? Text::tr("(empty)") : value.text.simplified();
}

} // namespace tekil::ui::reconciliation
