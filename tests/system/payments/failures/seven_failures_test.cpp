// The seven failures of docs/how-it-works.md. `packaging/check --failures` runs them, and shows what each prints.
// The bank books every request that it gets, even under a known key, so only Tekil can prevent a second charge.
#include "tests/support/engine_lab.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"
#include "tests/support/without_recovery.h"

#include <QTest>

#include <csignal>
#include <cstdio>
#include <future>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

using namespace tekil::test;
using namespace std::chrono_literals;

namespace {

// Waits for the final state however busy the machine is.
Reply pay(const EngineLab& lab, const std::string& body, const std::string& key)
{
    return lab.post(body, key, {"Prefer: wait=30"});
}

Reply payAt(const EngineLab& lab, const Engine& engine, const std::string& body, const std::string& key,
            const std::string& preference)
{
    return lab.send("POST", "/payments",
                    {"Authorization: Bearer " + lab.apiKey(), "Content-Type: application/json",
                     "Idempotency-Key: " + key, "Prefer: " + preference},
                    body, engine.port());
}

} // namespace

class SevenFailuresTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void cleanupTestCase() { m_lab.reset(); }
    void init();
    void cleanup() { QCOMPARE(m_lab->judge(), ""); }

    void repeatedRequests();
    void parallelRequests();
    void anotherPayload();
    void fourDebitsOnOneBalance();
    void crashAfterTheCommit();
    void lostProviderResponse();
    void messageDeliveredTenTimes();

private:
    // The charges that the bank has booked during this test. It also prints them.
    int reportCharges(const char* failure) const;
    // Available and reserved, in minor units.
    std::string balanceOf(const std::string& account) const;

    std::unique_ptr<EngineLab> m_lab;
    std::size_t m_earlierCharges = 0;
};

void SevenFailuresTest::initTestCase()
{
    m_lab = std::make_unique<EngineLab>(
        LabOptions{.capability = "inquiry", .providerArguments = {"--timeout", kLongTimeout}});
    m_lab->admin(
        {"provider", "add", "--name", "slow", "--url", m_lab->bankUrl(), "--capability", "inquiry", "--timeout", "1s"},
        "providerId");
    m_lab->engine().process().kill(); // the next engine knows that provider from its start
    m_lab->restart();
}

void SevenFailuresTest::init()
{
    m_lab->script(R"({"idempotent":false})");
    m_earlierCharges = m_lab->charges().size();
}

int SevenFailuresTest::reportCharges(const char* failure) const
{
    const auto charges = static_cast<int>(m_lab->charges().size() - m_earlierCharges);
    std::printf("%-50s %d %s\n", failure, charges, charges == 1 ? "charge" : "charges");
    std::fflush(stdout);
    return charges;
}

std::string SevenFailuresTest::balanceOf(const std::string& account) const
{
    return m_lab->sql("select available_minor || '/' || reserved_minor from tekil.account where account_id = "
                      + account);
}

void SevenFailuresTest::repeatedRequests()
{
    const std::string body = payment("1000.00"), key = freshKey();
    const Reply first = pay(*m_lab, body, key);
    QCOMPARE(first.status, 201);
    for (int i = 0; i < 100; ++i) {
        const Reply again = pay(*m_lab, body, key);
        QCOMPARE(again.status, 201);
        QCOMPARE(again.body, first.body);
        QCOMPARE(again.header("Idempotent-Replayed"), "true");
    }
    QCOMPARE(reportCharges("A request is repeated 100 times"), 1);
}

void SevenFailuresTest::parallelRequests()
{
    m_lab->script(R"({"idempotent":false,"rules":[{"do":"delay","ms":100}]})");
    const std::string body = payment("1000.00"), key = freshKey();
    std::set<std::string> operations;
    for (const Reply& reply : m_lab->postInParallel(body, key, 100)) {
        if (reply.problem() == "overloaded") // a busy machine refuses before the claim
            continue;
        if (reply.status == 201)
            operations.insert(reply.member("operationId"));
        else
            QCOMPARE(reply.problem(), "key-in-flight");
    }
    QCOMPARE(operations.size(), std::size_t{1});
    QCOMPARE(pay(*m_lab, body, key).member("operationId"), *operations.begin());
    QCOMPARE(reportCharges("100 copies of a request arrive at once"), 1);
}

void SevenFailuresTest::anotherPayload()
{
    const std::string key = freshKey();
    QCOMPARE(pay(*m_lab, payment("1000.00"), key).status, 201);
    const Reply other = pay(*m_lab, payment("2000.00"), key);
    QCOMPARE(other.status, 422);
    QCOMPARE(other.problem(), "payload-mismatch");
    QCOMPARE(m_lab->sql("select count(*) from tekil.payment where idempotency_key = '" + key + "'"), "1");
    QCOMPARE(reportCharges("A key is reused with another payload"), 1);
}

void SevenFailuresTest::fourDebitsOnOneBalance()
{
    const std::string account = m_lab->openAccount("TRY", "2000.00");
    std::vector<std::future<Reply>> running;
    running.reserve(4);
    for (int i = 0; i < 4; ++i)
        running.push_back(inThread([this, &account] {
            return pay(*m_lab, payment("1000.00", "TRY", ",\"accountId\":" + account), freshKey());
        }));
    std::map<int, int> responses;
    for (auto& each : running)
        ++responses[each.get().status];
    QCOMPARE(responses[201], 2);
    QCOMPARE(responses[402], 2);
    QCOMPARE(balanceOf(account), "0/0");
    QCOMPARE(reportCharges("Four debits of 1,000 race for a balance of 2,000"), 2);
}

void SevenFailuresTest::crashAfterTheCommit()
{
    const auto victim = Engine::start({"--workspace", m_lab->workspace(), "--listen", "127.0.0.1:0", "--admin-listen",
                                       "127.0.0.1:0", "--roles", "api", "--queue-target", "5s"},
                                      {"TEKIL_FAULT=finish.after:crash"}, m_lab->directory() / "victim.log");
    QVERIFY(victim);
    const std::string body = payment("1000.00"), key = freshKey();
    QCOMPARE(payAt(*m_lab, *victim, body, key, "wait=30").status, 0);
    QVERIFY(victim->process().wait(60s) == -SIGKILL);

    const Reply again = pay(*m_lab, body, key);
    QCOMPARE(again.status, 201);
    QCOMPARE(again.header("Idempotent-Replayed"), "true");
    QCOMPARE(reportCharges("The engine crashes after its commit"), 1);
}

// The bank charges, and keeps its response back beyond the timeout.
void SevenFailuresTest::lostProviderResponse()
{
    const std::string account = m_lab->openAccount("TRY", "5000.00");
    const BankHold hold(*m_lab, R"({"idempotent":false,"rules":[{"do":"capture","hold":"after"}]})");
    const std::string body = payment("1000.00", "TRY", R"(,"provider":"slow","accountId":)" + account);
    const std::string key = freshKey();
    Reply first, retry;
    const std::string whileUnknown = withoutRecovery(*m_lab, [&] {
        first = pay(*m_lab, body, key);
        retry = m_lab->post(body, key, {"Prefer: respond-async"});
        return balanceOf(account);
    });
    QCOMPARE(first.status, 202);
    QCOMPARE(first.member("status"), "Unknown");
    QCOMPARE(retry.problem(), "key-in-flight");
    QCOMPARE(whileUnknown, "400000/100000");

    const std::string id = first.member("operationId");
    QVERIFY(m_lab->becomes("select status from tekil.payment where operation_id = '" + id + "'", "Completed"));
    QCOMPARE(balanceOf(account), "400000/0");
    QCOMPARE(pay(*m_lab, body, key).status, 201);
    QCOMPARE(reportCharges("The provider's response is lost"), 1);
}

// With queue dispatch, a message tells a worker to send the payment. No worker runs until it has ten copies waiting.
void SevenFailuresTest::messageDeliveredTenTimes()
{
    const auto api = m_lab->startAnother({"--roles", "api,relay", "--dispatch", "queue", "--lease", "10m"});
    QVERIFY(api);
    QCOMPARE(m_lab->engine().terminate().value_or(-1), 0);
    const std::string id = payAt(*m_lab, *api, payment("1000.00"), freshKey(), "respond-async").member("operationId");
    const std::string waiting = "select count(*) from tekil.queue_message where operation_id = '" + id + "'";
    QVERIFY(m_lab->becomes(waiting, "1"));
    m_lab->owner("insert into tekil.queue_message (message_id, operation_id, body, next_at, created_at) "
                 "select message_id || copy, operation_id, body, next_at, created_at "
                 "from tekil.queue_message, generate_series(2, 10) copy");
    QCOMPARE(m_lab->sql(waiting), "10");

    m_lab->restart();
    QVERIFY(m_lab->becomes(waiting, "0"));
    QVERIFY(m_lab->becomes("select status from tekil.payment where operation_id = '" + id + "'", "Completed"));
    QCOMPARE(m_lab->sql("select count(*) from tekil.key_event where kind = 'dequeued'"), "1");
    QCOMPARE(reportCharges("A message is delivered ten times"), 1);
}

TEKIL_TEST(SevenFailuresTest)
#include "seven_failures_test.moc"
