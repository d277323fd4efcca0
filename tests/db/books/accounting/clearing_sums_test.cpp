// The sums behind balances, Clearing, the checklist and payouts equal their items, also during an upgrade.
#include "core/db/migrator.h"
#include "sql_queries.h"
#include "tests/db/books/accounting/card_shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class ClearingSumsTest : public QObject {
    Q_OBJECT

    // Of 1,500.00 in sales, 398.00 are available, 197.00 are reported for a later day, and 850.00 are unreported.
    static void trade(CardShop& shop)
    {
        shop.bePlatform();
        shop.sell("available", 40'000);
        shop.sell("later", 20'000);
        shop.sell("unreported", 60'000);
        shop.refund(shop.sell("refunded", 30'000), 5'000, "re_1");
        shop.report({{"charge", 40'000, 200, "pi_available"}, {"charge", 20'000, 300, "pi_later", 2}});
    }
    static std::string totals(const CardShop& shop)
    {
        return shop.books.sql("select string_agg(t.kind || ' ' || t.amount_minor, ', ' order by t.kind) from "
                              "tekil.provider v, tekil.clearing_totals(v.provider_id, 'TRY') t where v.name = "
                              + test::quoted(shop.provider));
    }

private Q_SLOTS:
    void verifyRecomputesEachSum_data()
    {
        QTest::addColumn<QString>("change");
        for (const char* change : {"unsettled_sum set amount_minor = 1 where is_reported and account_id = 0",
                                   "unsettled_sum set amount_minor = 1 where is_reported and account_id <> 0",
                                   "unsettled_sum set amount_minor = 1 where not is_reported and account_id = 0",
                                   "unsettled_sum set amount_minor = 1 where not is_reported and account_id <> 0",
                                   "clearing_item_sum set amount_minor = 1", "clearing_group set net_minor = 1",
                                   "clearing_group set fraction = 1", "clearing_movement set amount_minor = 1"})
            QTest::newRow(change) << change;
    }
    void verifyRecomputesEachSum()
    {
        QFETCH(const QString, change);
        Treasury tekil;
        CardShop shop(tekil);
        trade(shop);
        QCOMPARE(shop.books.failedChecks(), "");
        db::Connection& owner = shop.books.owner;
        const auto rolledBack = must(db::Transaction::begin(owner));
        must(owner.exec("update tekil." + change.toStdString()));
        const auto failed = must(
            owner.exec("select concat(min(check_name)) from tekil.verify() where subject is not null"));
        QCOMPARE(std::string(failed.text(0, 0)), "clearing");
    }

    void aPaymentCountsBeforeAndAfterItsItemIsStored()
    {
        Treasury tekil;
        CardShop shop(tekil);
        trade(shop);
        shop.refund(shop.sell("new", 10'000), 1'000, "re_2");
        for (int pass = 0; pass < 2; ++pass) {
            QCOMPARE(shop.balance(), "1535.00 0.00 398.00");
            QCOMPARE(totals(shop), "charge 100000, refund -6000, reported 59500");
            shop.books.apply();
        }
    }

    void itemsOfAnEarlierReleaseCountUntilTheyAreSummed()
    {
        Treasury tekil;
        CardShop shop(tekil);
        trade(shop);
        shop.books.sql("update tekil.clearing_open_item set is_summed = null where reference = 'refunded';"
                       "update tekil.unsettled_line set provider_id = null;"
                       "update tekil.clearing_line set is_summed = null;"
                       "update tekil.backfill b set finished_at = null, position = null from tekil.schema_version v"
                       " where v.version = b.version and v.name like 'sum\\_%'");
        for (int pass = 0; pass < 2; ++pass) {
            QCOMPARE(shop.balance() + shop.books.failedChecks(), "1445.00 0.00 398.00");
            QCOMPARE(totals(shop), "charge 90000, refund -5000, reported 59500");
            must(db::migrate(shop.books.owner, db::embeddedSchema()));
        }
        QCOMPARE(shop.books.sql("select sum(amount_minor) from tekil.unsettled_sum where account_id = 0"), "104700");
    }

    void anotherSystemsLinesCostReadersNothing()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        shop.set("provider", shop.provider, R"("otherTraffic":"expected")");
        shop.sell("unknown", 4'000, {}, "TRY", false);
        shop.books.moveTo(shop.dayText() + " 00:00Z");
        std::vector<BalanceRow> rows{{"charge", 4'000, 0, "ch_perhaps_ours"}};
        for (int n = 0; n < 200; ++n)
            rows.push_back({"charge", 100, 0, "ch_" + std::to_string(n)});
        shop.report(rows);
        const auto itemsAndCost = [&shop] {
            db::Connection& owner = shop.books.owner;
            must(owner.exec("select pg_stat_force_next_flush()"));
            const auto rolledBack = must(db::Transaction::begin(owner));
            const auto items = must(owner.exec("select string_agg(kind || ' ' || amount_minor, ', ' order by kind) "
                                               "from tekil.clearing_item"));
            const auto cost = must(owner.exec("select case when seq_tup_read + idx_tup_fetch < 100 then ', few' else "
                                              "', all' end from pg_stat_xact_user_tables where relname = "
                                              "'settlement_line_all'"));
            return std::string(items.text(0, 0)) + std::string(cost.text(0, 0));
        };
        QCOMPARE(itemsAndCost(), "reported 24000, unmatched_line -4000, few");

        shop.books.sql("delete from tekil.stray_line;" // as an earlier release left it
                       "update tekil.backfill b set finished_at = null, position = null from tekil.schema_version v"
                       " where v.version = b.version and v.name = 'list_stray_lines'");
        QCOMPARE(itemsAndCost(), "reported 24000, unmatched_line -4000, all");
        must(db::migrate(shop.books.owner, db::embeddedSchema()));
        QCOMPARE(itemsAndCost(), "reported 24000, unmatched_line -4000, few");
    }

    void anotherMerchantsSalesIntoASharedAccountCount()
    {
        Treasury tekil;
        CardShop shop(tekil), other(tekil);
        shop.bePlatform();
        shop.books.sql("insert into tekil.merchant_account (merchant_id, account_id) values (" + std::to_string(shop.id)
                       + ", " + other.collection + ")");
        other.sell("a", 10'000);
        other.sell("b", 20'000);
        other.sell("c", 40'000);
        other.report({{"charge", 10'000, 0, "pi_a"}, {"charge", 20'000, 0, "pi_b", 2}});
        QCOMPARE(shop.balance(other.collection), "700.00 0.00 100.00");
    }

    void theyAlsoCountForAMerchantWithManyWallets()
    {
        Treasury tekil;
        CardShop earlier(tekil), shop(tekil), later(tekil);
        shop.bePlatform();
        const std::string grant = "insert into tekil.merchant_account select " + std::to_string(shop.id) + ", ";
        shop.books.sql(grant + earlier.collection + "; " + grant + later.collection);
        earlier.sell("a", 1'000);
        later.sell("b", 200);
        later.sell("not shared", 30, R"(,"creditAccountId":)" + later.wallet);
        shop.sell("own", 4, R"(,"creditAccountId":)" + shop.wallet);
        shop.books.apply();
        const std::string unsettled = "select tekil.unsettled_minor(" + std::to_string(shop.id) + ", 'TRY', false)";
        QCOMPARE(shop.books.sql(unsettled), "1204");
        shop.books.sql("with wallets as (insert into tekil.account (kind, owner_name, currency, normal_side) "
                       "select 'customer', 'c' || n, 'TRY', 'credit' from generate_series(1, 500) n returning *) "
                       + grant + "account_id from wallets");
        QCOMPARE(shop.books.sql(unsettled), "1204");

        const std::string lookups = "select pg_stat_get_xact_numscans('tekil.unsettled_sum_account'::regclass)";
        must(shop.books.owner.exec("begin"));
        const std::int64_t before = must(shop.books.owner.exec(lookups)).int64(0, 0);
        must(shop.books.owner.exec(unsettled));
        const std::int64_t after = must(shop.books.owner.exec(lookups)).int64(0, 0);
        must(shop.books.owner.exec("commit"));
        QVERIFY(after - before < 20);
    }

    void theyAlsoCountWhenTheirMerchantsTotalIsZero()
    {
        Treasury tekil;
        CardShop shop(tekil), other(tekil);
        shop.bePlatform();
        shop.books.sql("insert into tekil.merchant_account (merchant_id, account_id) values (" + std::to_string(shop.id)
                       + ", " + other.collection + ")");
        const auto topUp = other.sell("a", 10'000, R"(,"creditAccountId":)" + other.wallet);
        other.sell("b", 3'000);
        QCOMPARE(other.refund(topUp, 3'000, "re_1"), "Completed");
        other.report(
            {{"charge", 10'000, 0, "pi_a"}, {"charge", 3'000, 0, "pi_b", 2}, {"refund", -3'000, 0, "re_1", 2}});
        QCOMPARE(shop.balance(other.collection), "30.00 0.00 0.00");
    }

    void aRefundThatIsNotDueOffsetsOnlyItsOwnAccount()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.bePlatform();
        const auto topUp = shop.sell("a", 10'000, R"(,"creditAccountId":)" + shop.wallet);
        shop.sell("b", 20'000);
        shop.report({{"charge", 10'000, 0, "pi_a"}, {"charge", 20'000, 0, "pi_b", 2}});
        QCOMPARE(shop.refund(topUp, 3'000, "re_1"), "Completed");
        shop.report({{"refund", -3'000, 0, "re_1", 2}});
        QCOMPARE(shop.balance(), "200.00 0.00 70.00");
    }

    void theBalanceAtAnyInstantIsThatOfItsEntries()
    {
        Treasury tekil;
        CardShop shop(tekil);
        shop.books.moveTo("2024-02-01Z");
        std::int64_t amount = 100;
        for (const char* time : {"23:44:59.999999", "23:45:00", "23:52:00", "24:00:00"}) {
            shop.sell(time, amount *= 2);
            shop.books.moveTo("2024-03-04 "s + time + "Z");
        }
        shop.sell("today", 10'000);
        for (int pass = 0; pass < 2; ++pass) {
            QCOMPARE(
                shop.books.sql("select string_agg(tekil.clearing_balance(v.provider_id, 'TRY', ('2024-03-04 ' || t "
                               "|| 'Z')::timestamptz)::text, ' ' order by t) from tekil.provider v, "
                               "unnest('{23:44,23:45,23:45:01,23:53,24:00}'::text[]) t where v.name = "
                               + test::quoted(shop.provider)),
                "0 200 600 1400 1400");
            must(shop.books.engine.run(sql::days::noteActivity));
        }
    }
};

TEKIL_TEST(ClearingSumsTest)
#include "clearing_sums_test.moc"
