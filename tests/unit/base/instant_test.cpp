#include "core/base/clock.h"
#include "core/base/instant.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;

class InstantTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void offsetsAndDecimalsAreRead()
    {
        for (const char* text :
             {"2026-03-05T00:07:09.118Z", "2026-03-05T03:07:09.118000999+03:00", "2026-03-04T20:37:09.1180-03:30"})
            QCOMPARE(rfc3339(parseRfc3339(text).value_or(0)), std::string("2026-03-05T00:07:09.118000Z"));
    }

    void anythingElseIsRefused()
    {
        for (const char* text :
             {"", "2026-03-05", "2026-03-05T14:07:09", "2026-02-29T14:07:09Z", "2026-03-05T24:00:00Z",
              "2026-03-05T14:07:09.Z", "2026-03-05T14:07:09.1", "2026-03-05T14:07:09.0123456789Z",
              "2026-03-05T14:07:09+3", "2026-03-05T14:07:09+24:00", "2026-03-05T14:07:09Z "})
            QVERIFY2(!parseRfc3339(text), text);
    }
};

TEKIL_TEST(InstantTest)
#include "instant_test.moc"
