// Every posting falls on the day on which its money moved, and keeps the true time of its recording.
#include "tests/db/books/accounting/card_shop.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <functional>
#include <string>
#include <vector>

using namespace tekil;
using namespace tekil::test;

namespace {

// An own shop on 4 March. Its sale is of that day, and everything else is recorded today.
struct March {
    Treasury tekil;
    CardShop shop{tekil};
    ShopBooks& books = shop.books;
    OperationPtr sale;

    March()
    {
        shop.beOwnShop();
        books.moveTo("2024-02-01Z");
        shop.day = QDate(2024, 3, 4);
    }
    void sell(bool isAnswered = true)
    {
        sale = shop.sell("a", 10'000, {}, "TRY", isAnswered);
        shop.moveToDay();
    }
    // The kinds of the transactions that were recorded today, each with its ledger day.
    std::string postings() const
    {
        return books.sql("select string_agg(distinct kind || ' ' || case when posted_at > now() - interval '1 hour' "
                         "then 'today' else to_char(posted_at at time zone 'UTC', 'MM-DD') end, ', ') from "
                         "tekil.ledger_transaction where coalesce(recorded_at, posted_at) > now() - interval '1 hour'");
    }
    // The shop's balance and debt at the end of a day in March.
    std::string endOf(int day) const
    {
        const std::string until = quoted("2024-03-0" + std::to_string(day + 1) + "Z");
        return books.sql("select tekil.posted_before(" + shop.collection + ", " + until
                         + ") || '/' || coalesce((select -tekil.posted_before(account_id, " + until
                         + ") from tekil.account where purpose = 'receivable'), 0)");
    }
    void act(const std::string& action, const std::string& caseKind)
    {
        QCOMPARE(books.act(action, books.caseOf(caseKind)), "executed");
    }
    std::string withdrawalLine(const std::string& type, const std::string& amount, int later) const
    {
        return "type,provider_reference,operation_id,merchant_reference,amount,currency,booked_at\n" + type + ",,"
               + shop.lastWithdrawal->id.text() + ",," + amount + ",TRY," + shop.dayText(later) + "T13:00:00Z\n";
    }
};

struct Scenario {
    const char* name;
    std::function<void(March&)> play;
    const char* expected;
};

const std::vector<Scenario>& postingScenarios()
{
    static const std::vector<Scenario> all{
        {"a fee and its debt", [](March& m) { m.shop.report({{"fee", -500}}); }, "debt 03-04, fee 03-04"},
        {"a refund from the provider's dashboard",
         [](March& m) {
             m.sell();
             m.shop.report({{"refund", -1'200, 0, "pi_a"}});
             m.act("book_difference", "unexpected_refund");
         },
         "reversal 03-04"},
        {"an unknown charge, and its move out of suspense",
         [](March& m) {
             m.shop.report({{"charge", 700, 0, "pi_stray"}});
             m.act("book_difference", "unexpected_charge");
             m.act("move_suspense", "suspense");
         },
         "adjustment 03-04, suspense 03-04"},
        {"a booking that a void reverses",
         [](March& m) {
             const std::string file = m.shop.report({{"charge", 700, 0, "pi_stray"}});
             m.act("book_difference", "unexpected_charge");
             QCOMPARE(m.books.act("void_settlement", file), "executed");
         },
         "adjustment 03-04"},
        {"the write-off of a short deposit",
         [](March& m) {
             m.sell();
             m.shop.report({{"charge", 10'000, 0, "pi_a"}, {"payout", -10'000, 0, "po_550011"}});
             m.shop.statement(9'000, "po_550011");
             m.act("write_off", "payout_short");
         },
         "payout 03-04, write_off 03-04"},
        {"an Unknown payment that a line completes",
         [](March& m) {
             const Wanted unknown = m.books.topUp("b", 4'000, "unknown");
             m.shop.moveToDay();
             std::string row = ShopBooks::row(1, "charge", unknown, 4'000);
             for (auto at = row.find(ShopBooks::day()); at != std::string::npos; at = row.find(ShopBooks::day()))
                 row.replace(at, ShopBooks::day().size(), "2024-03-05");
             m.books.report(row);
         },
         "charge 03-05"},
        {"an Unknown payment that operators resolve",
         [](March& m) {
             m.sell(false);
             QCOMPARE(m.books.act("resolve_charged", m.sale->id.text()), "executed");
         },
         "resolution 03-04"},
        {"a withdrawal that a line returns, and the void of that file",
         [](March& m) {
             m.sell();
             QCOMPARE(m.shop.withdraw(4'000), "Completed");
             m.shop.moveToDay();
             const std::string file = m.shop.load(m.withdrawalLine("withdrawal_return", "40.00", 2), m.shop.gate);
             QCOMPARE(m.books.act("void_settlement", file), "executed");
         },
         "withdrawal 03-06, withdrawal_return 03-06"},
        {"a booking for a closed day",
         [](March& m) {
             m.sell();
             m.shop.report({{"refund", -1'200, 0, "pi_a"}});
             m.books.call("fin2", "carry_day_items(gen_random_uuid(), '2024-03-04', null, 'later')");
             QCOMPARE(m.shop.close(), "executed");
             m.act("book_difference", "unexpected_refund");
             QCOMPARE(m.books.sql("select s.source_date from tekil.posting_source s join tekil.case_booking using "
                                  "(transaction_id)"),
                      "2024-03-04");
         },
         "reversal 03-05"},
        {"the write-off of a debt, which moves no money",
         [](March& m) {
             m.shop.report({{"fee", -500}});
             m.books.sql("select tekil.review_debt(account_id, null) from tekil.debt");
             m.act("write_off", "debt");
         },
         "debt 03-04, fee 03-04, write_off today"}};
    return all;
}

// Each gives the balance and debt at the end of 4 and 5 March, and then today's as the API shows them.
const std::vector<Scenario>& debtScenarios()
{
    static const std::vector<Scenario> all{
        {"a fee for an empty account", [](March& m) { m.shop.report({{"fee", -2'500}}); }, "0/2500 0/2500 0.00 25.00"},
        {"a fee that only today's sale covers",
         [](March& m) {
             m.shop.sell("today", 10'000);
             m.shop.report({{"fee", -2'500}});
         },
         "0/2500 0/2500 75.00 0.00"},
        {"a fee that the next day's sale covers in part",
         [](March& m) {
             m.shop.sell("next", 1'000);
             m.books.moveTo("2024-03-05 12:00Z");
             m.shop.report({{"fee", -2'500}});
         },
         "0/2500 0/1500 0.00 15.00"},
        {"a fee whose money was withdrawn today",
         [](March& m) {
             m.sell();
             QCOMPARE(m.shop.withdraw(10'000), "Completed");
             m.shop.report({{"fee", -2'500}});
         },
         "7500/0 7500/0 0.00 25.00"},
        {"a credit on the day of the debt",
         [](March& m) {
             m.shop.report({{"fee", -2'500}});
             m.shop.report({{"other_adjustment", 3'000}});
         },
         "500/0 500/0 5.00 0.00"},
        {"a credit on the day before the debt",
         [](March& m) {
             m.shop.day = QDate(2024, 3, 5);
             m.shop.report({{"fee", -2'500}});
             m.shop.day = QDate(2024, 3, 4);
             m.shop.report({{"other_adjustment", 1'000}});
         },
         "1000/0 0/1500 0.00 15.00"},
        {"the void of a fee whose debt was repaid today",
         [](March& m) {
             const std::string file = m.shop.report({{"fee", -2'500}});
             m.shop.sell("today", 10'000);
             QCOMPARE(m.books.act("void_settlement", file), "executed");
         },
         "0/0 0/0 100.00 0.00"}};
    return all;
}

} // namespace

class LedgerDaysTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aPostingFallsOnItsSourcesDay_data()
    {
        QTest::addColumn<std::size_t>("place");
        for (std::size_t place = 0; place < postingScenarios().size(); ++place)
            QTest::newRow(postingScenarios()[place].name) << place;
    }
    void aPostingFallsOnItsSourcesDay()
    {
        QFETCH(std::size_t, place);
        March march;
        postingScenarios()[place].play(march);
        QCOMPARE(march.postings() + march.books.failedChecks(), postingScenarios()[place].expected);
    }

    void aDayEndsWithABalanceOrADebt_data()
    {
        QTest::addColumn<std::size_t>("place");
        QTest::addColumn<QString>("mode");
        for (std::size_t place = 0; place < debtScenarios().size(); ++place)
            QTest::newRow(debtScenarios()[place].name) << place << "'plain', null";
        QTest::newRow("sharded") << std::size_t{1} << "'sharded', 4";
        QTest::newRow("append-only") << std::size_t{4} << "'append_only', null";
    }
    void aDayEndsWithABalanceOrADebt()
    {
        QFETCH(std::size_t, place);
        QFETCH(QString, mode);
        March march;
        march.books.sql("select tekil.set_posting_mode(gen_random_uuid(), " + march.shop.collection + ", "
                        + mode.toStdString() + "::smallint, 'test')");
        debtScenarios()[place].play(march);
        const std::string today = march.shop.balance();
        QCOMPARE(march.endOf(4) + " " + march.endOf(5) + " " + today.substr(0, today.rfind(' '))
                     + march.books.failedChecks(),
                 debtScenarios()[place].expected);
    }

    void aCaseOfTheDaysReportIsOnItsChecklist()
    {
        March march;
        march.sell();
        march.shop.report({{"charge", 10'000, 0, "pi_a"}, {"refund", -1'200, 0, "pi_a"}});
        QCOMPARE(march.shop.checklist(), "case 1200");
        march.act("book_difference", "unexpected_refund");
        QCOMPARE(march.shop.checklist(), "");
        QCOMPARE(march.shop.close(), "executed");
        QCOMPARE(march.books.sql("select count(*) from tekil.closed_day d, tekil.verify_bookings(d.ends_at)"), "0");
    }
};

TEKIL_TEST(LedgerDaysTest)
#include "ledger_days_test.moc"
