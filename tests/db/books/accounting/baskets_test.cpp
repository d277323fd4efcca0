// iyzico lists a charge or a refund as one row per basket item, with fractions of a minor unit.
#include "tests/db/books/accounting/card_shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class BasketsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Treasury> m_tekil;
    std::unique_ptr<CardShop> m_shop;
    OperationPtr m_sale; // of 100.00

    struct Items {
        std::vector<int> ids = {1, 2, 3};
        std::string type = "auth", amount = "33.33333333", time = "10:00:00", charge = "pi_a";
        std::string conversation = {}, payout = {};
    };
    std::string load(const std::vector<Items>& movements) const
    {
        std::string csv = "transactionDate,transactionType,paymentId,paymentTxId,conversationId,paidPrice,"
                          "merchantPayoutAmount,installment,settlementReferenceCode,settlementResolveDate\n";
        for (const Items& items : movements)
            for (const int id : items.ids)
                csv += "2026-03-02 " + items.time + "," + items.type + "," + items.charge + "," + std::to_string(id)
                       + "," + (items.conversation.empty() ? m_sale->id.text() : items.conversation) + ","
                       + items.amount + "," + items.amount + ",3," + items.payout
                       + (items.payout.empty() ? ",\n" : ",2026-03-03\n");
        std::string file = m_shop->load(csv);
        m_shop->books.sql("update tekil.settlement_consequence set next_at = now() where state = 'pending'");
        m_shop->books.apply();
        return file;
    }
    std::string matches() const
    {
        return m_shop->books.sql("select count(*) from tekil.settlement_match") + m_shop->books.openCases();
    }
    std::string unknownRefund(const std::string& amount) const
    {
        const auto refund = m_tekil->accepted(
            m_tekil->followUp({m_shop->id, Uuid::next().text(), m_sale->id,
                               must(payments::readRefundRequest("{\"amount\":" + amount + "}"))}));
        m_tekil->finish(refund, providers::ChargeOutcome{.code = "no_answer"});
        m_shop->books.sql("update tekil.stored_attempt set send_before = now() - interval '1 s'");
        return refund->id.text();
    }
    std::string refunds() const
    {
        return m_shop->books.sql("select string_agg(status, ' ' order by amount_minor) from tekil.refund");
    }

private Q_SLOTS:
    void init()
    {
        m_tekil = std::make_unique<Treasury>();
        m_shop = std::make_unique<CardShop>(*m_tekil, "iyzico");
        m_shop->day = QDate(2026, 3, 3);
        m_sale = m_shop->sell("a", 10'000);
    }
    void cleanup() { QCOMPARE(m_shop->books.failedChecks(), ""); }

    void aHundredItemsAreSummedBeforeRounding()
    {
        Items small{.ids = {}, .amount = "0.995", .payout = "R7700001"};
        for (int id = 1; id < 100; ++id)
            small.ids.push_back(id);
        load({small, {.ids = {100}, .amount = "1.495", .payout = "R7700001"}});
        m_shop->statement(10'000, "IYZICO R7700001");
        QCOMPARE(matches() + m_shop->open() + " " + m_shop->books.system(), "100 bank -10000");
    }

    void itemsCountOnceAcrossFilesInAnyOrder()
    {
        const std::string first = load({{.ids = {1, 2}}});
        QCOMPARE(matches(), "0");
        load({{.ids = {3, 2, 1}, .payout = "R7700001"}});
        load({{.ids = {3}}});
        m_shop->statement(10'000, "IYZICO R7700001");
        QCOMPARE(matches() + m_shop->open() + " " + m_shop->books.system(), "3 bank -10000");
        QCOMPARE(m_shop->books.act("void_settlement", first), "executed");
        m_shop->books.apply();
        QCOMPARE(matches() + m_shop->open() + " " + m_shop->books.system(), "3 bank -10000");
    }

    void itemsThatAddUpOnlyWhenRoundedDoNotMatch()
    {
        load({{.ids = {1, 2, 3, 4}, .amount = "24.996"}});
        QCOMPARE(matches(), "0");
    }

    void aSecondChargeHasTheSumOfItsItems()
    {
        load({{.ids = {4, 5, 6}, .charge = "pi_b"}, {}});
        QCOMPARE(matches(), "3duplicate_charge 10000");
        QCOMPARE(m_shop->books.sql("select reference || ' ' || amount_minor from tekil.case_report"), "pi_b 10000");
    }

    void itemsCompleteAnUnknownRefundOnlyTogether_data()
    {
        QTest::addColumn<bool>("namesRefund");
        QTest::newRow("by the payment's id") << false;
        QTest::newRow("by the refund's id") << true;
    }
    void itemsCompleteAnUnknownRefundOnlyTogether()
    {
        QFETCH(bool, namesRefund);
        const std::string refund = unknownRefund("20"), id = namesRefund ? refund : "";
        load({{}, {.ids = {1, 2}, .type = "refund", .amount = "6.66666667", .conversation = id}});
        QCOMPARE(matches() + " " + refunds(), "3 Unknown");
        load({{.ids = {3}, .type = "refund", .amount = "6.66666667", .conversation = id}});
        QCOMPARE(matches() + " " + refunds(), "6 Completed");
        load({{.payout = "R7700001"},
              {.type = "refund", .amount = "6.66666667", .conversation = id, .payout = "R7700001"}});
        m_shop->statement(8'000, "IYZICO R7700001");
        QCOMPARE(matches() + m_shop->open() + " " + m_shop->books.system(), "6 bank -8000");
    }

    void aPartOfOneRefundDoesNotCompleteAnother()
    {
        m_shop->refund(m_sale, 3'000, "re_1");
        unknownRefund("10");
        load({{}, {.ids = {1}, .type = "refund", .amount = "10"}});
        load({{.ids = {2}, .type = "refund", .amount = "20", .time = "10:00:01"}});
        QCOMPARE(matches() + " " + refunds(), "5 Unknown Completed");
        load({{.ids = {3}, .type = "refund", .amount = "10", .time = "11:00:00"}});
        QCOMPARE(matches() + " " + refunds(), "6 Completed Completed");
    }

    void twoRefundsDoNotCompleteAThird()
    {
        m_shop->refund(m_sale, 1'000, "re_1");
        m_shop->refund(m_sale, 1'000, "re_2");
        unknownRefund("20");
        load({{}, {.ids = {1, 2}, .type = "refund", .amount = "10"}});
        QCOMPARE(refunds() + m_shop->books.openCases(), "Completed Completed Unknown");
    }

    void aRefundThatMayLackItsSurchargeIsNotBookedAgain()
    {
        const std::string bookable = "select (tekil.preview_booking(case_id::text, null)).code is null from "
                                     "tekil.reconciliation_case where kind = 'unexpected_refund'";
        m_shop->refund(m_sale, 5'150, "re_1");
        load({{.ids = {1}, .amount = "100"}, {.ids = {1}, .type = "refund", .amount = "40"}});
        QCOMPARE(m_shop->books.sql(bookable), "f");
        load({{.ids = {1}, .type = "refund", .amount = "51.50", .time = "11:00:00"}});
        QCOMPARE(m_shop->books.sql(bookable), "t");
    }

    void aRefundFromThePanelIsStillACase()
    {
        load({{}, {.ids = {1}, .type = "refund", .amount = "10"}});
        QCOMPARE(matches(), "3unexpected_refund 1000");
    }
};

TEKIL_TEST(BasketsTest)

#include "baskets_test.moc"
