#include "tests/db/reconciliation/bank_account.h"

namespace tekil::test {

std::string payoutFile(const std::vector<Paid>& payouts)
{
    std::string csv
        = "Merchant Account,Psp Reference,Type,Modification Reference,Gross Currency,Gross Debit (GC),Gross Credit "
          "(GC),Net Currency,Net Debit (NC),Net Credit (NC),Batch Number,Creation Date,TimeZone\n";
    int batch = 0;
    for (const Paid& payout : payouts) {
        const std::string amount = decimalFromMinor(payout.amountMinor, 2);
        const std::string ends = "," + std::to_string(++batch) + ",2026-03-06 02:00:00,CET\n";
        csv += "TekilTR,,DepositCorrection," + payout.reference + " correction,,,,TRY,," + amount + ends;
        csv += "TekilTR,,MerchantPayout,\"" + payout.reference + ", batch " + std::to_string(batch) + "\",,,,TRY,"
               + amount + "," + ends;
    }
    return csv;
}

std::string statementOf(const std::vector<Came>& entries)
{
    static int number = 0; // the bank's own, by which it tells its entries apart
    std::string csv = "İşlem Tarihi;Dekont No;Açıklama;Borç;Alacak\n";
    for (const Came& entry : entries) {
        std::string amount = decimalFromMinor(entry.amountMinor, 2);
        amount.replace(amount.find('.'), 1, ",");
        csv += entry.day + ";D" + std::to_string(++number) + ";" + entry.text + ";;" + amount + "\n";
    }
    return csv;
}

std::string swiftStatement(const std::string& account, const std::string& day, std::int64_t openingMinor,
                           const std::string& text, std::int64_t amountMinor, const std::string& reference)
{
    static int number = 0;
    const auto money = [](std::int64_t minor) {
        std::string amount = decimalFromMinor(minor, 2);
        return amount.replace(amount.find('.'), 1, ",");
    };
    const std::string statement = std::to_string(++number);
    return "{1:F01TEKLTRISXXXX0000000000}{2:I940TEKLTRISXXXXN}{4:\n:20:ST" + statement + "\n:25:" + account
           + "\n:28C:" + statement + "/1\n:60F:C" + day + "TRY" + money(openingMinor) + "\n:61:" + day + day.substr(2)
           + (amountMinor < 0 ? "RC" : "C") + money(std::abs(amountMinor)) + "NTRFNONREF//"
           + (reference.empty() ? "B" + statement : reference) + "\n:86:" + text + "\n:62F:C" + day + "TRY"
           + money(openingMinor + amountMinor) + "\n-}\n";
}

std::string breakdownRow(const std::string& type, const std::string& action, const std::string& invoice,
                         const std::string& payout, const std::string& amount)
{
    return kBreakdownColumns + type + ",pay_1," + action + "," + invoice + "," + payout + "," + amount + ",0.00,"
           + amount + ",TRY,2026-03-05T10:00:00,2026-03-06\n";
}

std::string breakdownOf(const std::string& payout, const std::vector<Paid>& captures)
{
    std::string csv = kBreakdownColumns;
    for (const Paid& capture : captures) {
        const std::string amount = decimalFromMinor(capture.amountMinor, 2);
        csv += "Capture,CAP-" + capture.reference + ",act_" + capture.reference + "," + capture.reference + "," + payout
               + "," + amount + ",0.00," + amount + ",TRY,2026-03-05T10:00:00,2026-03-07\n";
    }
    return csv;
}

std::string posExtract(SettlementBooks& books, const std::vector<Sold>& rows)
{
    static int number = 0;
    std::string csv = "İşlem Tarihi;Valör Tarihi;İşlem Tipi;Tutar;Net Tutar;Üye İşyeri No;Kart No;Sipariş Numarası\n";
    for (const Sold& row : rows) {
        const std::string invoice = "sold-" + std::to_string(++number);
        books.pay(invoice, row.netMinor);
        std::string amount = decimalFromMinor(row.netMinor, 2);
        amount.replace(amount.find('.'), 1, ",");
        csv += "05.03.2026 10:00;06.03.2026;Satış;" + amount + ";" + amount + ";" + row.merchantNo + ";" + row.cardBin
               + "******1234;" + invoice + "\n";
    }
    return csv;
}

} // namespace tekil::test
