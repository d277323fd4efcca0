// The text of the model's files, in the formats of the profiles stripe-balance, tekil-bank and statement-csv.
#include "core/base/money.h"
#include "tests/db/simulation/settlement.h"

#include <QDate>
#include <QTime>

#include <algorithm>

namespace tekil::test::simulation {

namespace {

std::string rowOf(const std::vector<std::string>& cells, char separator = ',')
{
    std::string row;
    for (const std::string& cell : cells)
        row += cell + separator;
    row.back() = '\n';
    return row;
}

std::string decimalOf(std::int64_t minor)
{
    return decimalFromMinor(minor, 2);
}

// The provider knows an id only for what Tekil requested. Other movements have their payment's.
std::string operationCell(const Line& line)
{
    if (!line.item)
        return {};
    return (line.item->source == Item::Source::Tekil ? line.item : line.item->payment)->id.text();
}

std::string balanceReport(const std::vector<Line*>& lines)
{
    std::string text = "balance_transaction_id,created_utc,available_on_utc,currency,gross,fee,net,reporting_category,"
                       "source_id,payment_metadata[operation_id],customer_facing_amount,customer_facing_currency\n";
    for (const Line* line : lines) {
        const bool isConverted = line->item && line->item->account->currency != line->currency;
        const std::string time = QTime(9, 0).addSecs(line->number).toString().toStdString();
        text += rowOf({line->id, dateOf(line->day) + " " + time, dateOf(line->availableOn), line->currency,
                       decimalOf(line->gross), decimalOf(line->fee), decimalOf(line->net()), line->category,
                       line->reference, operationCell(*line), isConverted ? decimalOf(line->itemAmount) : "",
                       isConverted ? line->item->account->currency : ""});
    }
    return text;
}

std::string gatewayReport(const std::vector<Line*>& lines)
{
    std::string text = "type,provider_reference,operation_id,merchant_reference,amount,currency,booked_at\n";
    std::map<std::string, std::pair<int, std::int64_t>> totals;
    for (const Line* line : lines) {
        text += rowOf({line->category, line->reference, operationCell(*line), "", decimalOf(line->gross),
                       line->currency, dateOf(line->day) + "T09:00:00Z"});
        auto& [count, sum] = totals[line->currency];
        ++count;
        sum += line->gross;
    }
    const std::string period = dateOf(lines.front()->day) + "T00:00:00Z/" + dateOf(lines.back()->day + 1)
                               + "T00:00:00Z";
    for (const auto& [currency, total] : totals)
        text += rowOf({"trailer", period, std::to_string(total.first), "", decimalOf(total.second), currency, ""});
    return text;
}

std::string bankStatement(const std::vector<Line*>& lines)
{
    std::string text = "Booking Date;Amount;Currency;Reference;Details\n";
    for (const Line* line : lines) {
        std::string amount = decimalOf(line->gross);
        std::ranges::replace(amount, '.', ',');
        text += rowOf({dateOf(line->day), amount, line->currency, line->id, "EFT " + line->reference}, ';');
    }
    return text;
}

} // namespace

std::string dateOf(int day)
{
    return QDate(2026, 2, 2).addDays(day).toString(Qt::ISODate).toStdString();
}

std::string File::content() const
{
    switch (issuer) {
    case Issuer::Cards: return balanceReport(lines);
    case Issuer::Gateway: return gatewayReport(lines);
    case Issuer::Bank: break;
    }
    return bankStatement(lines);
}

} // namespace tekil::test::simulation
