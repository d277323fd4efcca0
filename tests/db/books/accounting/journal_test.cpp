// Journal entries, and the days that postings fall in.
#include "tests/db/books/accounting/card_shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class JournalTest : public QObject {
    Q_OBJECT

// `first` gets the amount, with credits positive, and `second` the opposite plus `excess`.
    static std::string entry(const std::string& first, const std::string& second, std::int64_t minor,
                             const std::string& members = {}, std::int64_t excess = 0)
    {
        return R"(,"entry":{"currency":"TRY","lines":[{)" + first + R"(,"amountMinor":)" + std::to_string(minor) + "},{"
               + second + R"(,"amountMinor":)" + std::to_string(excess - minor) + "}]" + members + "}";
    }
    static std::string clearingOf(const CardShop& shop)
    {
        return "\"purpose\":\"clearing\",\"provider\":\"" + shop.provider + "\"";
    }
// 500.00 in clearing and a reserve of 200.00.
    static std::string withReserve(const CardShop& shop, const std::string& credited)
    {
        const std::string reserve = "\"purpose\":\"reserve\",\"provider\":\"" + shop.provider
                                    + "\",\"amountMinor\":-20000},{";
        return entry(reserve + credited, clearingOf(shop), 70'000, {}, 20'000);
    }
    static std::string itemOf(const CardShop& shop, const std::string& kind)
    {
        return ",\"item\":\""
               + shop.books.sql("select item_id from console.clearing_item where kind = " + test::quoted(kind)) + "\"";
    }
    static std::string bankByDay(const CardShop& shop)
    {
        return shop.books.sql("select string_agg(day || ' ' || minor, ', ' order by day) from (select "
                              "to_char(posted_at at time zone 'UTC', 'MM-DD') as day, -sum(amount_minor) as minor from "
                              "tekil.coded_entry where account_code = '1000' group by 1) d where minor <> 0");
    }
    static constexpr const char *kOpening = R"("purpose":"opening")", *kLoss = R"("purpose":"loss")";

private Q_SLOTS:
    void anOpeningBalanceIsPaidOut()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        const std::string opening = entry(kOpening, clearingOf(shop), 48'500);
        QCOMPARE(shop.books.act("journal_entry", "OB-1", opening), "executed");
        QCOMPARE(shop.books.act("journal_entry", "OB-1", opening), "voucher_used");
        QCOMPARE(shop.open(), "balance 48500");
        shop.sell("a", 10'000);
        shop.report({{"charge", 10'000, 300, "pi_a"}, {"payout", -48'500, 0, "po_550011"}});
        shop.statement(48'500, "po_550011");
        QCOMPARE(shop.balance() + " " + shop.open(), "97.00 0.00 97.00 reported 9700");
    }

    void anOpeningReserveIsPaidOutAfterItsRelease()
    {
        Treasury tekil;
        CardShop shop(tekil);
        QCOMPARE(shop.books.act("journal_entry", "OB-1", withReserve(shop, kOpening)), "executed");
        shop.beOwnShop();
        shop.sell("a", 100'000);
        shop.report({{"charge", 100'000, 3'000, "pi_a"}, {"payout", -147'000, 0, "po_550011"}});
        QCOMPARE(shop.balance(), "0.00 0.00 0.00");
        shop.report({{"risk_reserved_funds", 20'000}, {"payout", -20'000, 0, "po_550012"}});
        QCOMPARE(shop.balance() + shop.books.failedChecks(), "0.00 0.00 0.00");
    }

    void aMerchantsOpeningReserveIsUnsettled()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        QCOMPARE(shop.books.act("journal_entry", "OB-1", withReserve(shop, R"("accountId":)" + shop.collection)),
                 "executed");
        QCOMPARE(shop.balance(), "700.00 0.00 500.00");
    }

    void anOpeningBalanceMayFollowItsPayout()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.beOwnShop();
        shop.report({{"payout", -48'500, 0, "po_550011"}});
        shop.statement(48'500, "po_550011");
        QCOMPARE(shop.books.act("journal_entry", "OB-1",
                                entry(kOpening, clearingOf(shop), 48'500, itemOf(shop, "unreported_payout"))),
                 "executed");
        QCOMPARE(shop.balance() + shop.open(), "0.00 0.00 0.00");
    }

    void anEntryEndsAClearingItemUntilAReportListsIt()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.sell("a", 10'000);
        const std::string item = itemOf(shop, "charge");
        for (const std::int64_t wrong : {10'001, -1})
            QCOMPARE(shop.books.act("journal_entry", "V1", entry(clearingOf(shop), kLoss, wrong, item)),
                     "item_mismatch");
        QCOMPARE(shop.books.act("journal_entry", "V1", entry(clearingOf(shop), kLoss, 10'000, item)), "executed");
        QCOMPARE(shop.balance() + shop.open(), "100.00 0.00 100.00");
        shop.report({{"charge", 10'000, 0, "pi_a"}});
        QCOMPARE(shop.open(), "journal -10000, reported 10000");
        QCOMPARE(shop.books.act("journal_entry", "V2", entry(kLoss, clearingOf(shop), 10'000, itemOf(shop, "journal"))),
                 "executed");
        QCOMPARE(shop.open(), "reported 10000");
        shop.report({{"charge", 700, 0, "ch_other"}});
        QCOMPARE(
            shop.books.act("journal_entry", "V3", entry(kLoss, clearingOf(shop), 700, itemOf(shop, "unmatched_line"))),
            "item_has_case");
    }

    void aWrongEntryIsRefusedWithItsCause()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.day = QDate(2024, 3, 4);
        QCOMPARE(shop.close(), "executed");
        shop.sell("a", 10'000);
        const std::string account = R"("accountId":)" + shop.collection;
        for (const auto& [members, code] : {std::pair(entry(kLoss, kOpening, 5, {}, 1), "entry_unbalanced"),
                                            {entry(kLoss, kOpening, 5, R"(,"date":"2024-03-04")"), "day_closed"},
                                            {entry(kLoss, kOpening, 5, R"(,"date":"2199-01-01")"), "date_invalid"},
                                            {entry(kLoss, account, 10'001), "entry_overdraws"},
                                            {entry(kLoss, R"("purpose":"clearing")", 5), "account_invalid"},
                                            {entry(kLoss, R"("accountId":"1; drop")", 5), "account_invalid"},
                                            {entry(kLoss, R"("purpose":"receivable")", 5), "account_controlled"},
                                            {entry(kLoss, kLoss, 5), "lines_invalid"},
                                            {entry(kLoss, kOpening, 0), "lines_invalid"},
                                            {R"(,"entry":7)", "lines_invalid"}})
            QCOMPARE(shop.books.act("journal_entry", "V1", members), code);
        QCOMPARE(shop.books.act("journal_entry", "=V1", entry(kLoss, kOpening, 5)), "voucher_invalid");

        Ask ask{.kind = "journal_entry", .object = "V1", .reasonCode = "other"};
        ask.evidence.insert(ask.evidence.size() - 1, entry(kLoss, account, 10'000));
        const Said request = shop.books.approved(ask);
        QCOMPARE(shop.withdraw(1), "Completed");
        shop.books.execute();
        QCOMPARE(shop.books.stateOf(request), "stale entry_overdraws");
    }

    void aPostingAndItsVoidFallOnTheSourcesDayWhileThatIsOpen()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.day = QDate(2024, 3, 4);
        shop.report({{"payout", -9'700, 0, "po_550011"}, {"payout", -500, 0, "po_550012"}});
        const std::string wrong = shop.statement(7'900, "po_550011");
        QCOMPARE(bankByDay(shop), "03-04 7900");
        shop.books.sql("select tekil.check_books(gen_random_uuid(), '0')");
        QCOMPARE(shop.books.act("void_settlement", wrong), "executed");
        shop.statement(9'700, "po_550011");
        QCOMPARE(bankByDay(shop), "03-04 9700");
        QCOMPARE(shop.books.sql(
                     "select bool_and(posted_minor = entries_minor) from console.account_check where not from_first"),
                 "t");
        shop.books.call("fin2", "carry_day_items(gen_random_uuid(), '2024-03-04', null, 'no report')");
        QCOMPARE(shop.close(), "executed");
        shop.statement(500, "po_550012");
        QCOMPARE(bankByDay(shop) + shop.books.failedChecks(), "03-04 9700, 03-05 500");
        QCOMPARE(shop.books.sql("select source_date from tekil.posting_source where payout = 'po_550012'"),
                 "2024-03-04");
    }

    void aChargebackLineAndItsVoidFallOnItsDay()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.day = QDate(2024, 3, 4);
        shop.sell("a", 10'000);
        shop.moveToDay();
        const std::string clearing = "select closing_minor from console.trial_balance('2024-03-04', '2024-03-04') "
                                     "where account_code like '1200%'";
        const std::string file = shop.report({{"dispute", -2'000, 1'500, "pi_a"}});
        QCOMPARE(shop.books.sql(clearing), "-6500");
        QCOMPARE(shop.books.act("void_settlement", file), "executed");
        QCOMPARE(shop.books.sql(clearing) + shop.books.failedChecks(), "-10000");
    }

    void theChecklistHasOverdueMoneyAndUnpostedBankLines()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.books.moveTo("2024-02-01Z");
        shop.day = QDate(2024, 3, 4);
        shop.sell("a", 10'000);
        shop.moveToDay();
        QCOMPARE(shop.checklist(), "clearing 10000, missing_file");
        shop.report({{"charge", 10'000, 300, "pi_a", 2}});
        shop.moveToDay();
        for (const auto& [day, items] : {std::pair(4, ""), {14, ""}, {15, "clearing 9700"}}) {
            shop.day = QDate(2024, 3, day);
            QCOMPARE(shop.checklist(), items);
        }
        shop.report({{"payout", -9'700, 0, "po_550011"}});
        shop.import(CardShop::kStatementHeader + shop.entryText(9'700, "po_550011"));
        must(shop.books.engine.run(sql::settlement::matchPayouts, db::Params().add(shop.books.instance).add(10)));
        QCOMPARE(shop.checklist(), "bank_difference 9700");
        shop.books.apply();
        QCOMPARE(shop.checklist(), "");
    }
};

TEKIL_TEST(JournalTest)
#include "journal_test.moc"
