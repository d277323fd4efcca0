// Unknown payments and refunds fail by their stored responses only if all of them prove that nothing moved.
#include "core/base/json.h"
#include "core/payments/recovery/reevaluation.h"
#include "tests/db/payments/refunds/refund_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class ReevaluationTest : public QObject {
    Q_OBJECT

    std::unique_ptr<RefundBooks> m_books;

    // As release 0.2.0 stored an error that it did not know.
    static std::string stored(const std::string& type, const std::string& code, const std::string& id = {})
    {
        JsonWriter json;
        json.member("status", "unrecognized").member("providerStatus", type).member("errorCode", code);
        if (!id.empty())
            json.member("operationId", id);
        return json.take();
    }
    Uuid unknown(int httpStatus)
    {
        const Uuid id = m_books->sent(Uuid::next().text(), 100).id;
        m_books->finish({.id = id, .proof = "unknown", .code = "unknown_status", .httpStatus = httpStatus});
        m_books->sql("insert into tekil.reevaluation values ('" + id.text() + "')");
        return id;
    }
    Uuid unknownAtIyzico(const std::string& code)
    {
        const Uuid id = unknown(200);
        store(id, stored("failure", code, id.text()));
        return id;
    }
    void store(Uuid id, const std::string& body) const
    {
        m_books->sql("update tekil.provider_attempt set answer_body = '" + body + "' where operation_id = '" + id.text()
                     + "'");
    }
    void reevaluateAs(const std::string& kind)
    {
        m_books->sql("set session_replication_role = replica; update tekil.provider set kind = '" + kind
                     + "'; "
                       "update tekil.reevaluation set due_at = now()");
        must(recovery::reevaluate(m_books->engine, m_books->instance));
        m_books->sql("set session_replication_role = replica; update tekil.provider set kind = 'generic'");
    }
    std::string outcomeOf(Uuid id) const
    {
        return m_books->sql(
            "select coalesce(decline_code, failure_code, status) from tekil.payment where operation_id = '" + id.text()
            + "'");
    }
    std::string audited() const
    {
        return m_books->sql("select string_agg(act, ' ') from tekil.audit_log where act like '%.reevaluate'");
    }

private Q_SLOTS:
    void init() { m_books = std::make_unique<RefundBooks>(); }
    void cleanup()
    {
        const std::string left = m_books->complaints() + m_books->sql("select count(*) from tekil.reevaluation");
        m_books.reset();
        QCOMPARE(left, "0"s);
    }

    void aStoredErrorGetsTodaysClass()
    {
        std::vector<Uuid> ids;
        for (const char* code : {"3005", "50000", "10220", "10219", "1"})
            ids.push_back(unknownAtIyzico(code));
        reevaluateAs("iyzico");
        std::string outcomes;
        for (const Uuid id : ids)
            outcomes += outcomeOf(id) + " ";
        QCOMPARE(outcomes, "provider_refused provider_refused 10220 Unknown Unknown "s);
        QCOMPARE(audited(), "payment.reevaluate payment.reevaluate payment.reevaluate"s);
    }

    void anAttemptWithoutAResponseOrOtherEvidenceKeepsItUnknown()
    {
        const Uuid silent = unknown(429), pending = unknown(429), throttled = unknown(429);
        m_books->sql(
            "insert into tekil.stored_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, "
            "send_before, state, started_at, ended_at) select operation_id, 2, provider_id, lease_epoch, instance_id, "
            "send_before, 'no_answer', started_at, ended_at from tekil.provider_attempt where operation_id = '"
            + silent.text() + "'");
        m_books->sql("select tekil.keep_reports('{" + pending.text() + "}', '{pending}', '{C-1}')");
        reevaluateAs("generic");
        QCOMPARE(outcomeOf(silent) + outcomeOf(pending) + outcomeOf(throttled), "UnknownUnknownprovider_refused"s);
    }

    // It was stored as unrecognized because its intent could still succeed.
    void aDoubtfulStripeCardErrorStaysUnknown()
    {
        const Uuid id = unknown(402);
        store(id, stored("card_error", "card_declined"));
        reevaluateAs("stripe");
        QCOMPARE(outcomeOf(id) + audited(), "Unknown"s);
    }

    void aRefusedRefundReleasesItsAmount()
    {
        const Uuid id = Uuid::next();
        m_books->refundWhole(id, 500,
                             {.proof = "unknown",
                              .reference = {},
                              .code = "http_400",
                              .httpStatus = 400,
                              .body = stored("invalid_request_error", "")});
        m_books->sql("insert into tekil.reevaluation values ('" + id.text() + "')");
        reevaluateAs("stripe");
        QCOMPARE(m_books->refundStatus(id) + " " + m_books->givenBack() + " " + audited(),
                 "Failed 0/0 refund.reevaluate"s);
    }

    void aRefusalThatComesAfterATakeoverEndsIt()
    {
        const Uuid payment = m_books->sent("2", 100).id, refund = Uuid::next();
        m_books->finish({.id = payment, .proof = "unknown", .code = "sender_lost", .httpStatus = {}});
        QCOMPARE(m_books->finish({.id = payment, .proof = "not_sent", .code = "http_429", .httpStatus = 429}), "lost"s);
        m_books->start(refund, 500);
        const std::int64_t epoch = m_books->send(refund);
        m_books->end(refund, epoch, {.proof = "unknown", .reference = {}, .code = "sender_lost", .httpStatus = {}});
        m_books->end(refund, epoch, {.proof = "not_sent", .reference = {}, .code = "http_429", .httpStatus = 429});
        reevaluateAs("generic");
        QCOMPARE(outcomeOf(payment) + " " + m_books->refundStatus(refund), "provider_refused Failed"s);
    }

    // That attempt stands for any number of lost ones.
    void aLateRefusalDoesNotClearAnAttemptAssumedAfterARestore()
    {
        const Uuid id = m_books->sent("2", 100).id;
        m_books->finish({.id = id, .proof = "unknown", .code = "restored", .httpStatus = {}});
        m_books->finish({.id = id, .proof = "not_sent", .code = "http_429", .httpStatus = 429});
        QCOMPARE(m_books->sql("select state from tekil.provider_attempt where operation_id = '" + id.text() + "'"),
                 "no_answer"s);
    }
};

TEKIL_TEST(ReevaluationTest)

#include "reevaluation_test.moc"
