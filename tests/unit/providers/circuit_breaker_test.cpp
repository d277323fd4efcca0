// When a provider is called and when not: the circuit breaker's rules, with the time in the test's hand.
#include "core/providers/circuit_breaker.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <map>

namespace {

using namespace tekil::providers;
using namespace std::chrono_literals;

constexpr BreakerRules kRules{
    .window = 10s, .minCalls = 10, .percent = 50, .openFor = 5s, .longestOpen = 20s, .probeLimit = 8s};

class CircuitBreakerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aFewFailuresWithoutAnOperationOpenNothing()
    {
        CircuitBreaker breaker(kRules);
        fail(breaker, 100s, 9);
        QVERIFY(breaker.state(100s) == BreakerState::Closed);
        QVERIFY(breaker.admit(100s));
        QVERIFY(breaker.opensIn(100s) == 0s);
    }

    void itOpensAtTheShareWithinTheWindow()
    {
        CircuitBreaker breaker(kRules);
        for (int i = 0; i < 6; ++i)
            breaker.answered(100s);
        fail(breaker, 100s, 5);
        QVERIFY(breaker.state(100s) == BreakerState::Closed); // 5 of 11
        fail(breaker, 100s, 1);
        QVERIFY(breaker.state(100s) == BreakerState::Open);
        QVERIFY(!breaker.admit(100s) && !breaker.mayAccept(100s));
        QVERIFY(breaker.opensIn(101s) == 4s);
    }

    void whatIsOlderThanTheWindowCountsNoMore()
    {
        CircuitBreaker breaker(kRules);
        fail(breaker, 100s, 9);
        fail(breaker, 111s, 1);
        QVERIFY(breaker.state(111s) == BreakerState::Closed);
        fail(breaker, 111s, 9);
        QVERIFY(breaker.state(111s) == BreakerState::Open);
    }

    void halfOpenLetsOneProbeGo()
    {
        CircuitBreaker breaker(kRules);
        fail(breaker, 100s, 10);
        QVERIFY(breaker.state(105s) == BreakerState::HalfOpen);
        QVERIFY(breaker.mayAccept(105s));
        QVERIFY(breaker.admit(105s));
        QVERIFY(!breaker.admit(105s) && !breaker.mayAccept(105s));
        QVERIFY(breaker.opensIn(106s) == 7s);
    }

    void aProbeThatIsAnsweredClosesIt()
    {
        CircuitBreaker breaker(kRules);
        fail(breaker, 100s, 10);
        QVERIFY(breaker.admit(105s));
        breaker.answered(106s);
        QVERIFY(breaker.state(106s) == BreakerState::Closed);
        fail(breaker, 106s, 9); // the past is forgotten
        QVERIFY(breaker.state(106s) == BreakerState::Closed);
    }

    void aProbeThatFailsOpensItForLongerAndNotForEver()
    {
        CircuitBreaker breaker(kRules);
        fail(breaker, 100s, 10);
        CircuitBreaker::Time now = 105s;
        for (const auto openFor : {10s, 20s, 20s}) {
            QVERIFY(breaker.admit(now));
            breaker.failed(now);
            QVERIFY(breaker.state(now) == BreakerState::Open);
            QVERIFY(breaker.opensIn(now) == openFor);
            now += openFor;
        }
    }

    void anAnswerToWhatWasSentBeforeItOpenedDoesNotCloseIt()
    {
        CircuitBreaker breaker(kRules);
        fail(breaker, 100s, 10);
        breaker.answered(101s);
        QVERIFY(breaker.state(101s) == BreakerState::Open);
        fail(breaker, 102s, 5); // nor do more failures make it longer
        QVERIFY(breaker.opensIn(102s) == 3s);
    }

    void aProbeThatIsNotHeardOfLetsAnotherGo()
    {
        CircuitBreaker breaker(kRules);
        fail(breaker, 100s, 10);
        QVERIFY(breaker.admit(105s));
        QVERIFY(!breaker.admit(112s));
        QVERIFY(breaker.admit(113s));
    }

    // A digit is a failure of that operation, and a letter an answered request (r) or inquiry (i).
    void aSmallShopsBreakerOpensAfterThreeOperationsFailInARow_data()
    {
        QTest::addColumn<QString>("calls");
        QTest::addColumn<bool>("opensWithoutResponses");
        QTest::addColumn<bool>("opensWithServerErrors");
        const auto row = [](const char* name, const char* calls, bool withoutResponses, bool withServerErrors) {
            QTest::newRow(name) << QString::fromLatin1(calls) << withoutResponses << withServerErrors;
        };
        row("three operations", "123", true, true);
        row("after successes", "rrr123", true, true);
        row("one operation", "111111111111111111111111", false, false);
        row("one operation among successes", "1r1r1r1r1r1r1r1r1r1r1r1r", false, false);
        row("two operations", "121212121212121212121212", false, false);
        row("a success in between", "12r3", false, false);
        row("old failures again", "1r2r3r123", false, false);
        row("a gateway that answers inquiries", "1i2i3", false, true);
        row("a busy provider", "rrrrrrrrrr123", false, false);
        row("a busy gateway that answers inquiries", "rrrrrr1ii2iir3ii4ii5ii6ii7ii8ii9", false, true);
    }
    void aSmallShopsBreakerOpensAfterThreeOperationsFailInARow()
    {
        QFETCH(QString, calls);
        QFETCH(bool, opensWithoutResponses);
        QFETCH(bool, opensWithServerErrors);
        for (const CallFailure failure : {CallFailure::NoResponse, CallFailure::ServerError}) {
            CircuitBreaker breaker(kRules);
            std::map<QChar, tekil::Uuid> operations;
            for (const QChar call : calls)
                if (call.isDigit())
                    breaker.failed(100s, {operations.try_emplace(call, tekil::Uuid::next()).first->second}, failure);
                else
                    breaker.answered(100s, {.isInquiry = call == u'i'});
            QCOMPARE(breaker.state(100s) == BreakerState::Open,
                     failure == CallFailure::NoResponse ? opensWithoutResponses : opensWithServerErrors);
        }
    }

    void afterAnInquiryHasClosedItOneFailedRequestOpensItAgain()
    {
        CircuitBreaker breaker(kRules);
        for (const auto now : {1s, 50s, 100s}) // the row has no window
            breaker.failed(now, {tekil::Uuid::next()}, CallFailure::ServerError);
        QVERIFY(breaker.admit(105s));
        breaker.answered(105s, {.isInquiry = true});
        QVERIFY(breaker.state(105s) == BreakerState::Closed);
        breaker.failed(106s, {tekil::Uuid::next()}, CallFailure::ServerError);
        QVERIFY(breaker.opensIn(106s) == 10s);
    }

private:
    static void fail(CircuitBreaker& breaker, CircuitBreaker::Time now, int times)
    {
        for (int i = 0; i < times; ++i)
            breaker.failed(now);
    }
};

} // namespace

TEKIL_TEST(CircuitBreakerTest)
#include "circuit_breaker_test.moc"
