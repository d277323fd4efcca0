// Retry-After, and the circuit breaker's response to a provider that rejects the caller.
#include "core/providers/backoff_rules.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil::providers;
using namespace std::chrono_literals;

class BackoffTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void retryAfterIsSecondsOrADate()
    {
        constexpr auto kNow = 946'684'700s; // 1999-12-31 23:58:20 UTC
        QVERIFY(parseRetryAfter("120", kNow) == 120s);
        QVERIFY(parseRetryAfter("Fri, 31 Dec 1999 23:59:59 GMT", kNow) == 99s);
        QVERIFY(parseRetryAfter("Thu, 30 Dec 1999 23:59:59 GMT", kNow) == 0s);
        QVERIFY(parseRetryAfter("99999999999999999999999", kNow) == kLongestRetryAfter);
        for (const char* invalid : {"", "-1", "1.5", "soon", "Fri, 31 GMT"})
            QVERIFY2(!parseRetryAfter(invalid, kNow), invalid);
    }

    void aPauseIsNeverShortened()
    {
        CircuitBreaker breaker;
        breaker.trip(100s, BreakerCause::RateLimited, 300s);
        breaker.trip(101s, BreakerCause::RateLimited, 1s);
        breaker.trip(102s, BreakerCause::Unauthorized, std::nullopt);
        breaker.answered(103s);
        QVERIFY(!breaker.admit(399s));
        QVERIFY(breaker.admit(400s));
        breaker.answered(400s);
        QVERIFY(breaker.state(400s) == BreakerState::Closed);
    }

    void aRejectedProbeDoublesThePause()
    {
        CircuitBreaker breaker;
        breaker.trip(100s, BreakerCause::Unauthorized, std::nullopt);
        QVERIFY(breaker.admit(105s));
        breaker.trip(105s, BreakerCause::Unauthorized, std::nullopt);
        QVERIFY(breaker.opensIn(105s) == 10s);
    }
};

TEKIL_TEST(BackoffTest)

#include "backoff_test.moc"
