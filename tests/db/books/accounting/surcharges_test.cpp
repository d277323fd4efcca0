// An order of 100.00 whose customer paid 103.00 in instalments. Whatever takes the payment back takes the surcharge
// too.
#include "tests/db/books/accounting/card_shop.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class SurchargesTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Treasury> m_tekil;
    std::unique_ptr<CardShop> m_shop;
    OperationPtr m_sale;

    void reportPaid() const
    {
        const auto paid = operations::Outcome::of(
            {.proof = providers::Proof::Captured,
             .reference = "pi_a",
             .answer = R"({"status":"captured","amount":"103.00","currency":"TRY"})",
             .stage = providers::StageDetails{.instalments = 3, .surchargeMinor = 300}},
            true);
        must(db::runBatch(m_shop->books.engine, sql::operations::finish,
                          {operations::argumentsOf({m_sale->id, 0, paid, {}, {}}, m_shop->books.instance, {})}));
    }
    std::string funds() const { return m_tekil->funds(m_shop->collection); }
    std::string book(const std::string& kind) const
    {
        return m_shop->books.act("book_difference", m_shop->books.caseOf(kind));
    }

private Q_SLOTS:
    void init()
    {
        m_tekil = std::make_unique<Treasury>();
        m_shop = std::make_unique<CardShop>(*m_tekil);
        m_shop->beOwnShop();
        m_shop->books.merchant = m_shop->id;
        m_shop->books.provider = std::stoll(
            m_shop->books.sql("select provider_id from tekil.provider where name = " + test::quoted(m_shop->provider)));
        m_sale = m_tekil->accepted(m_tekil->payment(
            "K", R"("invoiceId":"a","amount":"100.00","checkout":{"returnUrl":"https:\/\/shop.example"})"));
        m_tekil->finish(m_sale, {.proof = providers::Proof::AwaitingCustomer,
                                 .reference = "cs_a",
                                 .stage = providers::StageDetails{.redirectUrl = "https://pay.example"}});
        reportPaid();
        QCOMPARE(funds(), "103/0");
    }
    void cleanup() { QCOMPARE(m_shop->books.failedChecks(), ""); }

    void itIsRefundedInFullAfterItsPayout()
    {
        m_shop->report({{"charge", 10'300, 500, "pi_a"}, {"payout", -9'800, 0, "po_550011"}});
        QCOMPARE(m_shop->refund(m_sale, 10'300, "re_1"), "Completed");
        QCOMPARE(m_shop->balance() + m_shop->books.openCases(), "0.00 103.00 0.00");
    }

    void aDeclineAndItsRetractionMoveAllOfIt()
    {
        m_tekil->report(m_sale, "declined", {}, "pi_a");
        QCOMPARE(funds(), "0/103");
        QCOMPARE(book("late_decline"), "executed");
        QCOMPARE(funds(), "0/0");
        reportPaid();
        QCOMPARE(book("late_decline"), "executed");
        QCOMPARE(funds() + m_shop->books.openCases(), "103/0");
    }

    void aChargebackTakesAllOfIt()
    {
        m_shop->report({{"charge", 10'300, 0, "pi_a"}, {"dispute", -10'300, 0, "pi_a"}});
        QCOMPARE(m_shop->balance() + " " + funds(), "0.00 0.00 0.00 0/0");
    }

    void aRefundThatCannotBeBookedYetHoldsAllOfIt()
    {
        m_shop->sell("b", 20'000);
        const auto refund = m_tekil->accepted(
            m_tekil->followUp({m_shop->id, "R", m_sale->id, must(payments::readRefundRequest(R"({"amount":103})"))}));
        m_tekil->finish(refund, {.code = "no_answer"});
        m_shop->books.strayEvent("refunded", "re_1", "103.00", m_sale->id.text());
        QCOMPARE(m_shop->books.sql("select wanted_minor from tekil.case_hold"), "10300");
    }
};

TEKIL_TEST(SurchargesTest)

#include "surcharges_test.moc"
