// Withdrawals as Stripe payouts, against tekil-bank's dialect.
#include "tests/system/providers/provider_lab.h"

using namespace tekil;
using namespace tekil::test;

class StripePayoutsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ProviderLab> m_lab;

    Reply withdraw(const std::string& more = {}) const
    {
        return m_lab->postTo("/withdrawals", R"({"provider":"stripe","amount":"5.00","currency":"TRY","reference":)"
                                                 + quoteJson(freshKey()) + more + "}");
    }
    Reply now(const Reply& made) const { return m_lab->get("/withdrawals/" + made.member("withdrawalId")); }
    JsonValue collection() const { return parseJson(m_lab->get("/balances").body).value().at("balances").items.at(0); }
    int report(const Reply& made, const std::string& members) const
    {
        return m_lab
            ->stripeEvent(R"("object":"payout","amount":500,"id":)" + quoteJson(made.member("providerReference"))
                          + R"(,"metadata":{"operation_id":)" + quoteJson(made.member("withdrawalId")) + "}," + members)
            .status;
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_lab = std::make_unique<ProviderLab>();
        m_lab->admin({"merchant", "withdrawals", "--name", "shop", "--on"}, "merchantId");
        QCOMPARE(m_lab->pay("stripe", "100.00").status, 201);
    }
    void cleanup() { m_lab->script("{}"); }
    void cleanupTestCase()
    {
        QCOMPARE(m_lab->tekild({"verify"}).exitCode, 0);
        QCOMPARE(m_lab->count("reconciliation_case"), 0);
        m_lab.reset();
    }

    void aPaidPayoutThatFailsIsReturnedByAThinEvent()
    {
        const Reply paid = withdraw(R"(,"destination":{"token":"ba_1"})");
        QCOMPARE(paid.status, 201);
        QCOMPARE(collection().textOf("available"), "95.00");
        QCOMPARE(
            exchange(m_lab->bankPort(), "POST", "/withdrawals/" + paid.member("withdrawalId") + "/return", {}, "{}")
                .status,
            200);
        const std::string thin = R"({"related_object":{"type":"payout","id":)"
                                 + quoteJson(paid.member("providerReference")) + "}}";
        QCOMPARE(m_lab->event("stripe", "Stripe-Signature: " + ProviderLab::signatureOf(thin), thin).status, 200);
        QTRY_COMPARE(now(paid).member("status"), "Returned"s);
        QCOMPARE(now(paid).member("returnCode"), "account_closed"s);
        QCOMPARE(collection().textOf("available"), "100.00");
    }

    void aPendingPayoutStaysReservedUntilItsEvent()
    {
        m_lab->script(R"({"rules":[{"do":"pending"}]})");
        const Reply paid = withdraw(), canceled = withdraw();
        QCOMPARE(paid.member("status"), "Unknown"s);
        QCOMPARE(collection().textOf("reserved"), "10.00");
        QCOMPARE(report(paid, R"("status":"paid")"), 200);
        QCOMPARE(report(canceled, R"("status":"canceled")"), 200);
        QTRY_COMPARE(now(paid).member("status"), "Completed"s);
        QTRY_COMPARE(now(canceled).member("status"), "Failed"s);
        QCOMPARE(collection().textOf("reserved"), "0.00");
    }

    void aLostResponseIsFoundInTheList()
    {
        const std::int64_t before = m_lab->bankCount("withdrawals");
        m_lab->script(R"({"rules":[{"do":"drop"}]})");
        const Reply made = withdraw();
        QTRY_COMPARE(now(made).member("status"), "Completed"s);
        QCOMPARE(m_lab->bankCount("withdrawals"), before + 1);
    }

    void aLostRequestIsSentAgainEvenIfTheListIsIncomplete()
    {
        for (int i = 0; i <= 100; ++i)
            exchange(m_lab->bankPort(), "POST", "/v1/payouts",
                     {"Authorization: Bearer any", "Content-Type: application/x-www-form-urlencoded"},
                     "amount=1&currency=try");
        const std::int64_t before = m_lab->bankCount("withdrawals");
        QVERIFY(before > 100);
        m_lab->script(R"({"rules":[{"when":{"attempt":1},"do":"close"}]})");
        const Reply made = withdraw();
        QTRY_COMPARE(now(made).member("status"), "Completed"s);
        QCOMPARE(m_lab->bankCount("withdrawals"), before + 1);
    }

    void aRefusalReleasesTheMoney()
    {
        const Reply connect = withdraw(R"(,"destination":{"token":"acct_1"})");
        QCOMPARE(connect.status, 400);
        QVERIFY(connect.member("detail").starts_with("destination.token: "));
        QCOMPARE(withdraw(R"(,"destination":{"token":"nobody"})").member("failureCode"), "provider_refused"s);
        QCOMPARE(collection().textOf("reserved"), "0.00");
    }

    void otherPayoutsAreDropped()
    {
        const std::int64_t events = m_lab->count("provider_event");
        for (const char* automatic : {"true", "false"})
            QCOMPARE(m_lab
                         ->stripeEvent(R"("object":"payout","id":"po_x","amount":1,"status":"paid","automatic":)"s
                                       + automatic)
                         .status,
                     200);
        QCOMPARE(m_lab->count("provider_event"), events);
    }
};

TEKIL_TEST(StripePayoutsTest)
#include "payouts_test.moc"
