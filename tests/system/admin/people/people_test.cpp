// Two people over the wire: what they decide is executed once by whatever engine is left, wherever one is killed.
#include "core/db/connection.h"
#include "tests/support/engine_lab.h"
#include "tests/support/exhaustive.h"
#include "tests/support/test_main.h"
#include "tests/system/admin/people/office.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include <signal.h>

#include <fstream>
#include <map>
#include <regex>
#include <thread>

using namespace tekil;
using namespace tekil::test;
using namespace std::chrono_literals;
using namespace Qt::Literals::StringLiterals;

class PeoplePathTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aReversalGoesToTheBankOnceAndToTheBooksOnce();
    void anUnknownPaymentIsResolvedOnceHoweverManyWaysAtOnce();
    void aCaptureAfterAReleaseIsACaseAndNoRevival();
    void partsAskedForByManyNeverExceedTheWhole();
    void aRequestThatCannotRunHoldsNoOtherBack();
    void aKilledExecutorRefundsOnce_data();
    void aKilledExecutorRefundsOnce();
    void aKilledExecutorResolvesOnce_data();
    void aKilledExecutorResolvesOnce();
    void aBulkResolutionSurvivesKilledEngines();
    void aKilledExecutorSaysUnknownWhereTheBankCannotBeAsked();
    void theOwnersWayDisablesAtOnce();

private:
    Office& office()
    {
        if (!m_office)
            m_office = std::make_unique<Office>(
                LabOptions{.providerArguments = {"--timeout", "3s", "--inquiry-grace", "1s"}});
        return *m_office;
    }
    std::unique_ptr<Office> m_office;
};

// B77, B78
void PeoplePathTest::aReversalGoesToTheBankOnceAndToTheBooksOnce()
{
    Office& desk = office();
    const std::string paid = desk.pay("100.00");
    const std::string request = desk.approved("reverse_payment", paid, "null");
    QVERIFY(desk.lab.becomes(desk.statement(request), "executed"));
    QCOMPARE(desk.refundsAtTheBank(request), 1);
    for (const char* login : {"ops1", "fin1", "fin2"})
        QCOMPARE(desk.request(login, "reverse_payment", paid, "10000")["code"_L1].toString(), u"exceeds"_s);
    QCOMPARE(desk.lab.sql("select refunded_minor from tekil.payment where operation_id = '" + paid + "'"),
             std::string("10000"));
    QCOMPARE(desk.lab.judge(), std::string());
}

// B40: two people, an inquiry and retries of the merchant at once.
void PeoplePathTest::anUnknownPaymentIsResolvedOnceHoweverManyWaysAtOnce()
{
    Office& desk = office();
    desk.lab.script(R"({"inquiry":false,"rules":[{"when":{"amount":"31.00"},"do":"drop"}]})");
    const std::string body = payment("31.00"), key = freshKey();
    const std::string paid = desk.lab.post(body, key, {"Prefer: wait=30"}).member("operationId");
    QVERIFY(desk.lab.becomes("select status from tekil.payment where operation_id = '" + paid + "'", "Unknown"));
    const QJsonObject charged = desk.request("ops1", "resolve_charged", paid, "3100");
    QCOMPARE(charged["code"_L1].toString(), u"done"_s);
    desk.lab.script("{}"); // from now on the bank answers inquiries: it has captured
    std::thread people([&] { desk.decide("fin1", charged); });
    std::thread asks([&] { desk.call("fin2", "ask_now(gen_random_uuid(),'" + paid + "')"); });
    std::vector<std::thread> merchants;
    for (int i = 0; i < 4; ++i)
        merchants.emplace_back([&] { desk.lab.post(body, key); });
    people.join();
    asks.join();
    for (std::thread& each : merchants)
        each.join();
    QVERIFY(desk.lab.becomes("select status from tekil.payment where operation_id = '" + paid + "'", "Completed"));
    QVERIFY(desk.lab.becomes("select count(*) from tekil.action_request where operation_id = '" + paid
                                 + "' and state in ('executed', 'stale')",
                             "1"));
    QCOMPARE(desk.lab.chargesOf(paid), 1);
    QCOMPARE(desk.lab.sql("select count(*) from tekil.ledger_transaction where operation_id = '" + paid + "'"),
             std::string("1"));
    QCOMPARE(desk.lab.judge(), std::string());
}

// B52: two people released it, and then the provider tells that it had captured.
void PeoplePathTest::aCaptureAfterAReleaseIsACaseAndNoRevival()
{
    Office& desk = office();
    desk.lab.script(R"({"inquiry":false,"rules":[{"when":{"amount":"32.00"},"do":"drop"}]})");
    const std::string paid = desk.pay("32.00");
    const std::string of = " where operation_id = '" + paid + "'";
    QVERIFY(desk.lab.becomes("select status from tekil.payment" + of, "Unknown"));
    const std::string request = desk.approved("resolve_not_charged", paid, "0");
    desk.lab.owner("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 minute'" + of);
    QVERIFY(desk.lab.becomes(desk.statement(request), "executed", 60s));
    const std::string ends
        = "select p.status || ' ' || r.status from tekil.payment p join tekil.balance_reservation r using "
          "(operation_id)"
          + of;
    QCOMPARE(desk.lab.sql(ends), std::string("Failed Released"));
    desk.lab.script("{}"); // the bank can be asked again, and tells that it has captured
    const auto until = std::chrono::steady_clock::now() + 40s;
    while (desk.lab.sql("select count(*) from tekil.reconciliation_case" + of) == "0"
           && std::chrono::steady_clock::now() < until) {
        desk.lab.owner("update tekil.late_inquiry set due_at = clock_timestamp(), tries = 0");
        std::this_thread::sleep_for(300ms);
    }
    QCOMPARE(desk.lab.sql("select kind || ' ' || at_risk_minor from tekil.reconciliation_case" + of),
             std::string("late_capture 3200"));
    QCOMPARE(desk.lab.sql(ends), std::string("Failed Released"));
    QCOMPARE(desk.request("ops1", "resolve_charged", paid, "3200")["code"_L1].toString(), u"object_state"_s);
    QCOMPARE(desk.lab.chargesOf(paid), 1);
    QCOMPARE(desk.lab.judge(), std::string());
}

// B75: many parts, asked for as soon as the one before is over, by two consoles at once.
void PeoplePathTest::partsAskedForByManyNeverExceedTheWhole()
{
    Office& desk = office();
    const std::string paid = desk.pay("1.00");
    const auto asks = [&](const char* maker, const char* checker, const char* minor) {
        const auto until = std::chrono::steady_clock::now() + 8s;
        while (std::chrono::steady_clock::now() < until) {
            const QJsonObject asked = desk.request(maker, "reverse_payment", paid, minor);
            if (asked["code"_L1].toString() == "exceeds"_L1)
                return;
            if (asked["outcome"_L1].toString() == "done"_L1)
                desk.decide(checker, asked);
            std::this_thread::sleep_for(20ms);
        }
    };
    std::thread one([&] { asks("ops1", "fin1", "30"); });
    std::thread two([&] { asks("fin1", "fin2", "40"); });
    std::thread three([&] { asks("fin2", "fin1", "25"); });
    one.join();
    two.join();
    three.join();
    QVERIFY(
        desk.lab.becomes("select count(*) from tekil.action_request where state in ('approved', 'executing')", "0"));
    QVERIFY(std::atoi(desk.lab
                          .sql("select refunded_minor + refund_held_minor from tekil.payment where operation_id = '"
                               + paid + "'")
                          .c_str())
            <= 100);
    QCOMPARE(desk.lab.judge(), std::string());
}

// Somebody leaves a transaction open that has the older one's payment.
void PeoplePathTest::aRequestThatCannotRunHoldsNoOtherBack()
{
    Office& desk = office();
    const std::string held = desk.pay("20.00"), free = desk.pay("21.00");
    const auto keeper = desk.start("api"); // so that the workspace stays
    QVERIFY(keeper);
    desk.lab.engine().terminate();
    const std::string older = desk.approved("reverse_payment", held, "500");
    const std::string newer = desk.approved("reverse_payment", free, "600");
    auto session = db::Connection::open(desk.lab.engine().dsn());
    QVERIFY(session.ok());
    QVERIFY(session->exec("begin").ok());
    QVERIFY(session->exec("select from tekil.payment where operation_id = '" + held + "' for update").ok());
    const auto heir = desk.start("actions,recovery");
    QVERIFY(heir);
    QVERIFY2(desk.lab.becomes(desk.statement(newer), "executed"), desk.stateOf(newer).c_str());
    QCOMPARE(desk.stateOf(older), std::string("approved"));
    QVERIFY(session->exec("rollback").ok());
    QVERIFY2(desk.lab.becomes(desk.statement(older), "executed"), desk.stateOf(older).c_str());
    QCOMPARE(desk.refundsAtTheBank(older) + desk.refundsAtTheBank(newer), 2);
    desk.lab.restart();
    QCOMPARE(desk.lab.judge(), std::string());
}

void PeoplePathTest::aKilledExecutorRefundsOnce_data()
{
    QTest::addColumn<QByteArray>("place");
    int number = qEnvironmentVariableIntValue("TEKIL_CRASH_SAMPLE");
    for (const char* place : {"action.take.before", "action.take.after", "action.execute.before",
                              "action.execute.after", "action.follow.before", "action.follow.after", "takeover.before",
                              "takeover.after", "attempt.before", "attempt.after", "finish.before", "finish.after"})
        if (isSampled(number++, 5))
            QTest::newRow(place) << QByteArray(place).append(":crash");
    // When the refund is over, and its end is what is followed.
    for (const char* place : {"action.follow.before", "action.follow.after"})
        if (isSampled(number++, 5))
            QTest::addRow("%s, later", place) << QByteArray(place).append(":crash:6");
}

void PeoplePathTest::aKilledExecutorRefundsOnce()
{
    QFETCH(QByteArray, place);
    Office& desk = office();
    const std::string paid = desk.pay("20.00");
    const auto keeper = desk.start("api"); // so that the workspace stays
    QVERIFY(keeper);
    desk.lab.engine().terminate();
    const std::string request = desk.approved("reverse_payment", paid, "500");
    const auto killed = desk.start("actions,recovery", place.toStdString());
    if (killed)
        QVERIFY(killed->process().wait().has_value());
    QVERIFY(desk.refundsAtTheBank(request) <= 1);
    if (place != "action.take.after:crash") // this one waits for the real lease
        desk.lab.expireLeases();
    const auto heir = desk.start("actions,recovery");
    QVERIFY(heir);
    QVERIFY2(desk.lab.becomes(desk.statement(request), "executed"), desk.stateOf(request).c_str());
    QCOMPARE(desk.refundsAtTheBank(request), 1);
    QCOMPARE(desk.lab.sql("select refunded_minor || '/' || refund_held_minor from tekil.payment where operation_id = '"
                          + paid + "'"),
             std::string("500/0"));
    desk.lab.restart();
    QCOMPARE(desk.lab.judge(), std::string());
}

void PeoplePathTest::aKilledExecutorResolvesOnce_data()
{
    QTest::addColumn<QByteArray>("place");
    for (const char* place : {"action.take.after", "action.execute.before", "action.execute.after"})
        QTest::newRow(place) << QByteArray(place);
}

void PeoplePathTest::aKilledExecutorResolvesOnce()
{
    QFETCH(QByteArray, place);
    Office& desk = office();
    desk.lab.script(R"({"inquiry":false,"rules":[{"when":{"amount":"33.00"},"do":"drop"}]})");
    const std::string paid = desk.pay("33.00");
    QVERIFY(desk.lab.becomes("select status from tekil.payment where operation_id = '" + paid + "'", "Unknown"));
    const auto keeper = desk.start("api");
    QVERIFY(keeper);
    desk.lab.engine().terminate();
    const std::string request = desk.approved("resolve_charged", paid, "null");
    const auto killed = desk.start("actions", place.toStdString() + ":crash");
    if (killed)
        QVERIFY(killed->process().wait().has_value());
    desk.lab.expireLeases();
    const auto heir = desk.start("actions");
    QVERIFY2(desk.lab.becomes(desk.statement(request), "executed"), desk.stateOf(request).c_str());
    QCOMPARE(desk.lab.sql("select count(*) || ' ' || max(kind) from tekil.ledger_transaction where operation_id = '"
                          + paid + "'"),
             std::string("1 resolution"));
    desk.lab.script("{}");
    desk.lab.restart();
    QCOMPARE(desk.lab.judge(), std::string());
}

void PeoplePathTest::aBulkResolutionSurvivesKilledEngines()
{
    Office desk(LabOptions{.capability = "none", .providerArguments = {"--timeout", "3s"}});
    desk.lab.script(R"({"rules":[{"when":{"amount":"3.00"},"do":"drop"}]})");
    std::string references;
    for (int count = 0; count < 45; ++count) { // more than two batches; the others keep the circuit closed
        references += (count == 0 ? "\"" : ",\"") + desk.lab.post(payment("3.00"), freshKey()).member("operationId")
                      + '"';
        for (int other = 0; other < 2; ++other)
            desk.pay("0.01");
    }
    QVERIFY(desk.lab.becomes("select count(*) from tekil.payment where status = 'Unknown'", "45"));
    const auto keeper = desk.start("api");
    QVERIFY(keeper);
    desk.lab.engine().terminate();
    const QJsonObject asked = desk.request(
        "ops1", "resolve_many_charged", "new", "null", "provider_answer",
        "'" + std::string(R"({"kind":"provider_statement","text":"list","references":[)") + references + "]}'");
    const std::string request = desk.decide("fin1", asked)["request"_L1]["requestId"_L1].toString().toStdString();
    for (const char* fault : {"action.execute.after:crash:4", "action.execute.after:crash:5"})
        if (const auto killed = desk.start("actions", fault))
            QVERIFY(killed->process().wait().has_value());
    QCOMPARE(desk.lab.sql("select count(*) from tekil.action_item where state = 'applied'"), std::string("8"));
    const auto first = desk.start("actions"), second = desk.start("actions");
    QVERIFY2(desk.lab.becomes(desk.statement(request), "executed"), desk.stateOf(request).c_str());
    QCOMPARE(desk.lab.sql("select count(*) from tekil.ledger_transaction where kind = 'resolution'"),
             std::string("45"));
    desk.lab.restart();
    QCOMPARE(desk.lab.judge(), std::string());
}

void PeoplePathTest::aKilledExecutorSaysUnknownWhereTheBankCannotBeAsked()
{
    Office desk(LabOptions{.capability = "none", .providerArguments = {"--timeout", "3s"}});
    const std::string paid = desk.pay("20.00");
    const auto keeper = desk.start("api");
    QVERIFY(keeper);
    desk.lab.engine().terminate();
    const std::string request = desk.approved("reverse_payment", paid, "500");
    const auto killed = desk.start("actions,recovery", "finish.before:crash");
    if (killed)
        QVERIFY(killed->process().wait().has_value());
    const auto heir = desk.start("actions,recovery");
    QVERIFY2(desk.lab.becomes(desk.statement(request), "unknown"), desk.stateOf(request).c_str());
    QCOMPARE(desk.refundsAtTheBank(request), 1);
    QCOMPARE(desk.lab.sql("select refunded_minor || '/' || refund_held_minor from tekil.payment where operation_id = '"
                          + paid + "'"),
             std::string("0/500"));
    QCOMPARE(desk.request("ops1", "reverse_payment", paid, "500")["code"_L1].toString(), u"open_request"_s);
}

void PeoplePathTest::theOwnersWayDisablesAtOnce()
{
    Office& desk = office();
    auto session = desk.signIn("fin2");
    QVERIFY(session.ok());
    QVERIFY(session->exec("select count(*) from console.payment").ok());
    desk.lab.admin({"operator", "disable", "--login", "fin2"}, "login");
    QCOMPARE(session->exec("select count(*) from console.payment").error().sqlState, std::string("42501"));
    QVERIFY(!desk.signIn("fin2").ok());
    std::string errors;
    QCOMPARE(desk.lab.tekild({"admin", "operator", "disable", "--login", "fin2"}, &errors).exitCode, 1);
    QVERIFY(errors.find("already has this status") != std::string::npos);
    QCOMPARE(desk.lab.tekild({"admin", "operator", "disable", "--login", "nobody"}, &errors).exitCode, 1);
    desk.lab.admin({"operator", "enable", "--login", "fin2"}, "login");
    desk.lab.admin({"operator", "role", "--login", "fin2", "--role", "auditor"}, "login");
    auto again = desk.signIn("fin2");
    QVERIFY(again.ok());
    QCOMPARE(again->exec("select role from console.session()")->text(0, 0), std::string_view("auditor"));
    QCOMPARE(
        desk.lab.sql("select count(*) from tekil.audit_log where act like 'operator.%' and subject = 'operator fin2'"),
        std::string("4"));
    desk.lab.admin({"operator", "role", "--login", "fin2", "--role", "finance"}, "login");
}

TEKIL_TEST(PeoplePathTest)
#include "people_test.moc"
