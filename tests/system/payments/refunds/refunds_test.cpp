// A merchant's refunds over HTTP, from the request to the bank and back: the answer table, the key, and what the books
// and the bank say afterwards.
#include "tests/support/engine_lab.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"
#include "tests/support/without_recovery.h"

#include <QTest>

#include <future>
#include <map>

using namespace tekil::test;

namespace {

class RefundsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase()
    {
        m_lab = std::make_unique<EngineLab>(
            LabOptions{.providerArguments = {"--timeout", kLongTimeout, "--inquiry-grace", "1s"}});
        m_lab->admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
    }
    void init()
    {
        m_lab->script("{}");
        m_payment = pay("100.00");
    }
    void cleanup() { QCOMPARE(m_lab->judge(), std::string()); }
    void cleanupTestCase() { m_lab.reset(); }

    void aRefundIsGivenBackOnceAndItsAnswerRepeated();
    void refundsAreOffUntilTheyAreAllowed();
    void aStoredResponseReplaysAfterRefundsAreTurnedOff();
    void aRefundKeyOutlivesItsTombstone();
    void theSameFullRefundTwiceIsOne();
    void parallelPartsNeverExceed_data();
    void parallelPartsNeverExceed();
    void aKeyOfAPaymentIsNotARefundsNorTheReverse();
    void whatIsNotRefundableIsRefusedWithoutAKeyBurned();
    void aDeclinedRefundGivesAllBack();
    void silenceIsUnknownThenTheProviderIsAsked();
    void aRefundThatTimesOutIsFoundByInquiry();
    void aPaymentInYenIsGivenBackInYen();
    void badRequestsAreRefused_data();
    void badRequestsAreRefused();

private:
    std::string pay(const std::string& amount)
    {
        const Reply paid = m_lab->post(payment(amount), freshKey());
        if (paid.status != 201)
            qFatal("not paid: %s", paid.body.c_str());
        return paid.member("operationId");
    }
    Reply refund(const std::string& amount, const std::string& key, const Texts& more = {}, const std::string& of = {})
    {
        return post("{\"amount\":" + amount + "}", key, more, of);
    }
    Reply post(const std::string& body, const std::string& key, const Texts& more = {}, const std::string& of = {})
    {
        Texts headers{"Authorization: Bearer " + m_lab->apiKey(), "Content-Type: application/json",
                      "Idempotency-Key: " + key};
        headers.insert(headers.end(), more.begin(), more.end());
        return m_lab->send("POST", "/payments/" + (of.empty() ? m_payment : of) + "/refunds", headers, body);
    }
    std::string count(const std::string& what) { return m_lab->sql("select count(*) from tekil." + what); }
    std::string refundsOf(const std::string& id)
    {
        int times = 0;
        for (const BankRefund& each : m_lab->refunds())
            times += each.refundId == id ? 1 : 0;
        return std::to_string(times);
    }
    std::string leftOf(const std::string& id)
    {
        return m_lab->sql("select refund_held_minor || '/' || refunded_minor from tekil.payment where operation_id = '"
                          + id + "'");
    }

    std::unique_ptr<EngineLab> m_lab;
    std::string m_payment;
};

void RefundsTest::aRefundIsGivenBackOnceAndItsAnswerRepeated()
{
    const std::string key = freshKey();
    const Reply first = refund("40.00", key);
    QCOMPARE(first.status, 201);
    QCOMPARE(first.member("status"), std::string("Completed"));
    QCOMPARE(first.member("operationId"), m_payment);
    QCOMPARE(first.member("amount"), std::string("40.00"));
    const std::string id = first.member("refundId");
    const std::string location = "/payments/" + m_payment + "/refunds/" + id;
    QCOMPARE(first.header("Location"), location);
    QVERIFY(first.member("providerReference").starts_with("BNK-"));
    const std::string entries = count("ledger_entry");
    for (const char* same : {"40.00", "40", "\"40.0\"", "4e1"}) {
        const Reply again = refund(same, key);
        QCOMPARE(again.status, 201);
        QCOMPARE(again.body, first.body);
        QCOMPARE(again.header("Idempotent-Replayed"), std::string("true"));
    }
    QCOMPARE(refund("41.00", key).problem(), std::string("payload-mismatch"));
    QCOMPARE(count("ledger_entry"), entries);
    QCOMPARE(refundsOf(id), std::string("1"));
    QCOMPARE(leftOf(m_payment), std::string("0/4000"));
    QCOMPARE(m_lab->get(location).body, first.body);
    QCOMPARE(m_lab->get("/payments/" + m_payment + "/refunds/" + m_payment).status, 404);
    QCOMPARE(m_lab->get("/payments?idempotencyKey=" + key).status, 409); // a refund has it
}

void RefundsTest::refundsAreOffUntilTheyAreAllowed()
{
    const std::string account = m_lab->openAccount("TRY", "100.00");
    const std::string apiKey = m_lab->addMerchant("other", account);
    const Texts headers{"Authorization: Bearer " + apiKey, "Content-Type: application/json",
                        "Idempotency-Key: " + freshKey()};
    const Reply paid = m_lab->send("POST", "/payments", headers, payment("10.00"));
    QCOMPARE(paid.status, 201);
    const std::string target = "/payments/" + paid.member("operationId") + "/refunds";
    const Texts again{headers[0], headers[1], "Idempotency-Key: " + freshKey()};
    const Reply refused = m_lab->send("POST", target, again, R"({"amount":"1.00"})");
    QCOMPARE(refused.status, 403);
    QCOMPARE(refused.problem(), std::string("forbidden"));
    const std::string before = m_lab->owner("select count(*) from tekil.audit_log where act = 'merchant.refunds'");
    m_lab->admin({"merchant", "refunds", "--name", "other", "--on"}, "merchantId");
    QCOMPARE(m_lab->send("POST", target, again, R"({"amount":"1.00"})").status, 201);
    m_lab->admin({"merchant", "refunds", "--name", "other", "--off"}, "merchantId");
    QCOMPARE(m_lab->send("POST", target, {again[0], again[1], "Idempotency-Key: " + freshKey()}, R"({"amount":"1.00"})")
                 .status,
             403);
    QCOMPARE(m_lab->owner("select count(*) - " + before + " from tekil.audit_log where act = 'merchant.refunds'"),
             std::string("2"));
    // Another merchant's payment is none of its own.
    QCOMPARE(refund("1.00", freshKey(), {}, paid.member("operationId")).status, 404);
}

// B77, B78
void RefundsTest::aStoredResponseReplaysAfterRefundsAreTurnedOff()
{
    const std::string key = freshKey();
    const Reply first = refund("10", key);
    m_lab->admin({"merchant", "refunds", "--name", "shop", "--off"}, "merchantId");
    const Reply replay = refund("10", key), other = refund("11", key), fresh = refund("10", freshKey());
    m_lab->admin({"merchant", "refunds", "--name", "shop", "--on"}, "merchantId");
    QCOMPARE(replay.status, 201);
    QCOMPARE(replay.body, first.body);
    QCOMPARE(replay.header("Idempotent-Replayed"), std::string("true"));
    QCOMPARE(other.status, 422);
    QCOMPARE(fresh.status, 403);
}

void RefundsTest::aRefundKeyOutlivesItsTombstone()
{
    const std::string key = freshKey();
    QCOMPARE(refund("10", key).status, 201);
    m_lab->owner("delete from tekil.idempotency_record where idempotency_key = '" + key + "'");
    QCOMPARE(refund("10", key).problem(), std::string("key-expired"));
    QCOMPARE(refund("11", key).status, 422);
    QCOMPARE(count("refund where operation_id = '" + m_payment + "'"), std::string("1"));
}

void RefundsTest::theSameFullRefundTwiceIsOne()
{
    const std::string key = freshKey();
    QCOMPARE(refund("100.00", key).status, 201);
    const std::string balances = m_lab->sql("select string_agg(available_minor || '/' || reserved_minor, ' ' order by "
                                            "account_id) from tekil.account");
    const std::string entries = count("ledger_entry");
    QCOMPARE(refund("100.00", key).status, 201);
    for (int i = 0; i < 3; ++i) {
        const Reply second = refund("100.00", freshKey());
        QCOMPARE(second.status, 409);
        QCOMPARE(second.problem(), std::string("refund-exceeds"));
    }
    QCOMPARE(m_lab->sql("select string_agg(available_minor || '/' || reserved_minor, ' ' order by account_id) from "
                        "tekil.account"),
             balances);
    QCOMPARE(count("ledger_entry"), entries);
    QCOMPARE(leftOf(m_payment), std::string("0/10000"));
}

void RefundsTest::parallelPartsNeverExceed_data()
{
    QTest::addColumn<QStringList>("amounts");
    QTest::newRow("two of sixty") << QStringList{QStringLiteral("60"), QStringLiteral("60")};
    QTest::newRow("99, 1, 1") << QStringList{QStringLiteral("99"), QStringLiteral("1"), QStringLiteral("1")};
    QStringList many(100, QStringLiteral("1"));
    many.insert(50, QStringLiteral("50"));
    QTest::newRow("a hundred of one and fifty") << many;
}

// B75
void RefundsTest::parallelPartsNeverExceed()
{
    QFETCH(QStringList, amounts);
    std::vector<std::future<Reply>> waiting;
    for (const QString& amount : amounts)
        waiting.push_back(inThread([this, amount] { return refund(amount.toStdString() + ".00", freshKey()); }));
    int given = 0;
    for (std::size_t i = 0; i < waiting.size(); ++i) {
        const Reply reply = waiting[i].get();
        QVERIFY2(reply.status == 201 || reply.status == 202 || reply.problem() == "refund-exceeds", reply.body.c_str());
        given += reply.status < 300 ? amounts[static_cast<qsizetype>(i)].toInt() : 0;
    }
    QVERIFY(given <= 100);
    QVERIFY(m_lab->becomes("select count(*) from tekil.refund where status not in ('Completed', 'Failed')", "0"));
    QCOMPARE(leftOf(m_payment), "0/" + std::to_string(given) + "00");
}

void RefundsTest::aKeyOfAPaymentIsNotARefundsNorTheReverse()
{
    const std::string key = freshKey(), other = freshKey();
    const std::string body = payment("10.00");
    QCOMPARE(m_lab->post(body, key).status, 201);
    QCOMPARE(refund("1.00", key).problem(), std::string("payload-mismatch"));
    QCOMPARE(refund("1.00", other).status, 201);
    QCOMPARE(m_lab->post(body, other).problem(), std::string("payload-mismatch"));
    QCOMPARE(leftOf(m_payment), std::string("0/100"));
}

void RefundsTest::whatIsNotRefundableIsRefusedWithoutAKeyBurned()
{
    m_lab->script(R"({"rules":[{"when":{"amount":"7.00"},"do":"decline"}]})");
    const Reply declined = m_lab->post(payment("7.00"), freshKey());
    QCOMPARE(declined.status, 402);
    const std::string key = freshKey();
    const Reply refused = refund("1.00", key, {}, declined.member("operationId"));
    QCOMPARE(refused.status, 409);
    QCOMPARE(refused.problem(), std::string("not-refundable"));
    QCOMPARE(refund("1.00", key, {}, freshKey()).status, 404);
    QCOMPARE(refund("1.00", key, {}, "x").status, 404);
    QCOMPARE(refund("100.01", key).problem(), std::string("refund-exceeds"));
    QCOMPARE(refund("1.00", key).status, 201);
}

void RefundsTest::aDeclinedRefundGivesAllBack()
{
    m_lab->script(R"({"rules":[{"when":{"kind":"refund"},"do":"decline"}]})");
    const std::string key = freshKey();
    const Reply declined = refund("30.00", key);
    QCOMPARE(declined.status, 402);
    QCOMPARE(declined.member("declineCode"), std::string("do_not_honor"));
    QCOMPARE(declined.member("retry"), std::string("new-key"));
    QCOMPARE(leftOf(m_payment), std::string("0/0"));
    m_lab->script("{}");
    QCOMPARE(refund("30.00", key).body, declined.body);
    QCOMPARE(refund("100.00", freshKey()).status, 201);
}

void RefundsTest::silenceIsUnknownThenTheProviderIsAsked()
{
    m_lab->script(R"({"rules":[{"when":{"kind":"refund","attempt":1},"do":"drop"}]})");
    const std::string key = freshKey();
    const Reply unknown = withoutRecovery(*m_lab, [&] { return refund("25.00", key); });
    QCOMPARE(unknown.status, 202);
    QCOMPARE(unknown.member("status"), std::string("Unknown"));
    QVERIFY(!unknown.header("Retry-After").empty());
    const std::string id = unknown.member("refundId");
    QVERIFY(m_lab->becomes("select status from tekil.refund where refund_id = '" + id + "'", "Completed"));
    const Reply known = refund("25.00", key);
    QCOMPARE(known.status, 201);
    QCOMPARE(refundsOf(id), std::string("1"));
    QCOMPARE(leftOf(m_payment), std::string("0/2500"));

    BankHold hold(*m_lab, R"({"rules":[{"when":{"kind":"refund","attempt":1},"do":"drop","hold":"after"}]})");
    const std::string slow = freshKey();
    const Reply waiting = refund("5.00", slow, {"Prefer: respond-async"});
    QCOMPARE(waiting.status, 202);
    QCOMPARE(waiting.member("status"), std::string("Processing"));
    QVERIFY(hold.reaches(1));
    const Reply busy = refund("5.00", slow);
    QCOMPARE(busy.status, 409);
    QCOMPARE(busy.problem(), std::string("key-in-flight"));
    hold.release();
    QVERIFY(m_lab->becomes("select status from tekil.refund where refund_id = '" + waiting.member("refundId") + "'",
                           "Completed"));
    QCOMPARE(refundsOf(waiting.member("refundId")), std::string("1"));
}

void RefundsTest::aRefundThatTimesOutIsFoundByInquiry()
{
    m_lab->admin({"provider", "add", "--name", "impatient", "--url", m_lab->bankUrl(), "--capability", "inquiry",
                  "--timeout", "3s", "--inquiry-grace", "1s"},
                 "providerId");
    const std::string body = payment("100.00", "TRY", "\"provider\":\"impatient\"");
    const std::string operation = m_lab->post(body, freshKey()).member("operationId");
    QVERIFY(m_lab->becomes("select status from tekil.payment where operation_id = '" + operation + "'", "Completed"));

    const BankHold hold(*m_lab, R"({"rules":[{"when":{"kind":"refund"},"do":"capture","hold":"after"}]})");
    const std::string id = refund("5.00", freshKey(), {"Prefer: respond-async"}, operation).member("refundId");
    QVERIFY(m_lab->becomes("select status from tekil.refund where refund_id = '" + id + "'", "Completed"));
    QCOMPARE(count("provider_attempt where state = 'no_answer' and operation_id = '" + id + "'"), std::string("1"));
    QCOMPARE(refundsOf(id), std::string("1"));
}

void RefundsTest::aPaymentInYenIsGivenBackInYen()
{
    const std::string account = m_lab->openAccount("JPY", "100000");
    const Reply paid = m_lab->post(payment("5000", "JPY", ",\"accountId\":" + account), freshKey());
    QCOMPARE(paid.status, 201);
    const std::string id = paid.member("operationId");
    QCOMPARE(post(R"({"amount":"10.50"})", freshKey(), {}, id).problem(), std::string("amount-invalid"));
    QCOMPARE(post(R"({"amount":"10.00","currency":"TRY"})", freshKey(), {}, id).problem(),
             std::string("currency-invalid"));
    const Reply given = post(R"({"amount":"1500","currency":"JPY","reason":"size"})", freshKey(), {}, id);
    QCOMPARE(given.status, 201);
    QCOMPARE(given.member("amount"), std::string("1500"));
    QCOMPARE(given.member("reason"), std::string("size"));
    QCOMPARE(leftOf(id), std::string("0/1500"));
    QCOMPARE(m_lab->sql("select available_minor from tekil.account where account_id = " + account),
             std::string("96500"));
}

void RefundsTest::badRequestsAreRefused_data()
{
    QTest::addColumn<QByteArray>("body");
    QTest::addColumn<QByteArray>("problem");
    const std::pair<const char*, const char*> rows[]{{"{\"amount\":null}", "request-invalid"},
                                                     {"[]", "request-invalid"},
                                                     {R"({"amount":true})", "request-invalid"},
                                                     {R"({"amount":0})", "amount-invalid"},
                                                     {R"({"amount":-1})", "amount-invalid"},
                                                     {R"({"amount":"1.001"})", "amount-invalid"},
                                                     {R"({"amount":1,"amount":2})", "request-invalid"},
                                                     {R"({"amount":1,"invoiceId":2})", "request-invalid"},
                                                     {R"({"amount":1,"reason":""})", "request-invalid"},
                                                     {R"({"amount":1,"currency":1})", "request-invalid"}};
    for (const auto& [body, problem] : rows)
        QTest::newRow(body) << QByteArray(body) << QByteArray(problem);
}

void RefundsTest::badRequestsAreRefused()
{
    QFETCH(QByteArray, body);
    QFETCH(QByteArray, problem);
    const std::string before = count("refund");
    const Reply refused = post(body.toStdString(), freshKey());
    QCOMPARE(refused.status, 400);
    QCOMPARE(refused.problem(), problem.toStdString());
    QCOMPARE(count("refund"), before);
}

} // namespace

TEKIL_TEST(RefundsTest)
#include "refunds_test.moc"
