#include "tests/db/books/accounting/shop_month.h"

namespace tekil::test {

ShopMonth::ShopMonth()
{
    shop.books.moveTo("2024-02-01Z");
    shop.beOwnShop();
    const auto sell = [this](const std::string& invoice, std::int64_t minor) {
        OperationPtr sale = shop.sell(invoice, minor);
        shop.moveToDay();
        return sale;
    };

    shop.day = QDate(2024, 3, 29);
    sell("a", 10'000);
    shop.report({{"charge", 10'000, 300, "pi_a"}});

    shop.day = QDate(2024, 3, 30);
    const OperationPtr refunded = sell("b", 50'000);
    sell("c", 30'000);
    shop.report({{"charge", 50'000, 1'500, "pi_b"}, {"charge", 30'000, 900, "pi_c"}, {"risk_reserved_funds", -5'000}});
    payOut("po_550001", "97.00", 1);

    shop.day = QDate(2024, 3, 31);
    shop.statement(9'700, "STRIPE po_550001");
    shop.refund(refunded, 4'000, "re_b");
    shop.moveToDay();
    shop.report({{"refund", -4'000, 0, "re_b"}, {"dispute", -10'000, 2'000, "pi_a"}});
    payOut("po_550002", "400.00", 2);

    shop.day = QDate(2024, 4, 1);
    sell("d", 7'000);
    shop.report({{"charge", 7'000, 200, "pi_d"}});

    shop.day = QDate(2024, 4, 2);
    shop.statement(40'000, "STRIPE po_550002");
}

void ShopMonth::payOut(const std::string& reference, const std::string& amount, int daysToArrive)
{
    shop.load("payout_id,effective_at_utc,currency,gross,reporting_category,balance_transaction_id,"
              "payout_expected_arrival_date,payout_status\n"
              + reference + "," + shop.dayText() + " 20:00:00,try," + amount + ",payout,txn_" + reference + ","
              + shop.dayText(daysToArrive) + ",paid\n");
}

void ShopMonth::closeUntil(const std::string& lastDay)
{
    const bool isFirst = shop.books.sql("select count(*) from tekil.closed_day") == "0";
    if (isFirst && lastDay != "2024-03-30")
        closeUntil("2024-03-30");
    shop.day = QDate::fromString(QString::fromStdString(lastDay), Qt::ISODate);
    shop.books.call("ops1", "carry_day_items(gen_random_uuid(), " + quoted(lastDay) + ", null, 'carried')");
    if (const std::string state = shop.close(); state != "executed")
        qFatal("the close of %s ended as %s", lastDay.c_str(), state.c_str());
}

int ShopMonth::sumClosedDays() const
{
    int steps = 1;
    while (must(shop.books.engine.exec("select tekil.sum_closed_days(1, '0')")).boolean(0, 0))
        if (++steps > 1'000)
            qFatal("the closed days are never summed");
    return steps;
}

std::string ShopMonth::ownerArguments(const std::string& kind) const
{
    return quoted(kind) + ", "
           + read("select owner_id from console.report_owner where kind = " + quoted(kind)
                  + " and name = " + quoted(shop.name));
}

std::string ShopMonth::report(const std::string& kind, const std::string& first, const std::string& last) const
{
    return read("select string_agg(figure || ' ' || amount_minor, ', ' order by place) from console.period_report("
                + ownerArguments(kind) + ", " + quoted(first) + ", " + quoted(last) + ") where amount_minor <> 0");
}

std::string ShopMonth::read(const std::string& statement) const
{
    const auto rows = shop.books.as("fin1").exec(statement);
    if (!rows)
        return rows.error().detail;
    return std::string(rows->count() == 0 ? "" : rows->optionalText(0, 0).value_or(""));
}

} // namespace tekil::test
