// Stripe's and iyzico's events that come early, are large, or decide nothing.
#include "core/base/uuid.h"
#include "tests/support/test_main.h"
#include "tests/system/providers/provider_lab.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class AdapterEventsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ProviderLab> m_lab;

    int dispute(const std::string& id, const std::string& intent, const std::string& members) const
    {
        return m_lab
            ->stripeEvent(R"("object":"dispute","amount":500,"status":"needs_response","id":)" + quoteJson(id)
                          + R"(,"payment_intent":)" + quoteJson(intent) + "," + members)
            .status;
    }

private Q_SLOTS:
    void initTestCase() { m_lab = std::make_unique<ProviderLab>(); }
    void cleanupTestCase() { m_lab.reset(); }

    void earlyDisputeEventsApplyOnceTheirChargeIsKnown()
    {
        const Reply paid = m_lab->pay("stripe", "8.00");
        QCOMPARE(dispute("du_1", "pi_late", R"("balance_transactions":[])"), 200);
        QCOMPARE(
            dispute("du_1", "pi_late", R"("balance_transactions":[{"id":"txn_1","amount":-500,"currency":"try"}])"),
            200);
        QCOMPARE(dispute("du_2", "pi_foreign", R"("balance_transactions":[])"), 200);
        QVERIFY(m_lab->becomes("select count(*) from tekil.provider_event where outcome = 'unexpected_dispute'", "3"));
        m_lab->owner(
            "insert into tekil.charge_alias (provider_id, alias, reference, operation_id, is_late) select provider_id, "
            "'cs_1', 'pi_late', operation_id, true from tekil.payment where operation_id = '"
            + paid.member("operationId") + "'");
        QVERIFY(m_lab->becomes("select sum(taken_minor) from tekil.dispute where reference = 'du_1'", "500"));
        QVERIFY(m_lab->becomes("select string_agg(facts ->> 'providerReference', '') from tekil.reconciliation_case "
                               "where state = 'open'",
                               "du_2"));
    }

    void aDisputeMayCarryAllOfItsEvidence()
    {
        const std::string intent = m_lab->pay("stripe", "8.00").member("providerReference");
        std::string text;
        for (int count = 0; count < 150'000; ++count)
            text += "\\u015f";
        QCOMPARE(dispute("du_3", intent, "\"evidence\":{\"uncategorized_text\":\"" + text + "\"}"), 200);
        QVERIFY(m_lab->becomes("select count(*) from tekil.dispute where reference = 'du_3'", "1"));
    }

    void anEventThatIsStoredAsItCameKeepsTheSmallerLimit()
    {
        m_lab->admin({"provider", "events", "--name", "bank", "--secret-file", m_lab->file("events", kEventSecret)},
                     "providerId");
        const std::string body = JsonWriter().member("operationId", Uuid::next().text()).take()
                                 + std::string(65'536, ' ');
        QCOMPARE(m_lab->event("bank", "Tekil-Signature: " + ProviderLab::signatureOf(body), body).status, 413);
    }

    void aFailedRefundRetryIsEvidenceAndEndsNothing()
    {
        const Reply paid = m_lab->pay("iyzico", "7.00");
        m_lab->script(R"({"inquiry":false,"rules":[{"do":"drop"}]})");
        const std::string refund = m_lab->refund(paid, "2.00").member("refundId"), id = paid.member("operationId");
        JsonWriter event;
        event.member("iyziEventType", "REFUND_RETRY_FAILURE").number("paymentId", 42).member("status", "FAILURE");
        const auto signature = hmacSha256("secret-key", "secret-keyREFUND_RETRY_FAILURE42" + id + "FAILURE");
        QCOMPARE(m_lab
                     ->event("iyzico", "X-IYZ-SIGNATURE-V3: " + hex(signature),
                             event.member("paymentConversationId", id).take())
                     .status,
                 200);
        QVERIFY(m_lab->becomes("select count(*) from tekil.provider_event where state = 'waiting'", "0"));
        QCOMPARE(m_lab->owner("select concat_ws(' ', status, e ->> 'source', e ->> 'hasFailed') from tekil.refund, "
                              "jsonb_array_element(tekil.outcome_evidence(refund_id), 0) e where refund_id = '"
                              + refund + "'"),
                 "Unknown refund_retry true"s);
    }
};

TEKIL_TEST(AdapterEventsTest)

#include "events_test.moc"
