// Engines fetch tekil-bank's settlement data as they would Stripe's and iyzico's.
#include "tests/system/providers/provider_lab.h"

using namespace tekil;
using namespace tekil::test;

namespace {

class FetchTest : public QObject {
    Q_OBJECT

    const std::string m_today = rfc3339(wallClockUs()).substr(0, 10);
    const std::string m_books = "select (select count(*) from tekil.settlement_match) || ' matched, ' || ("
                                + ProviderLab::balanceOf("fees")
                                + ") || ' fees, ' || (select count(*) from tekil.reconciliation_case) || ' cases'";

    void turnOn(const ProviderLab& lab, const std::string& provider) const
    {
        lab.admin({"provider", "set", "--name", provider, "--fetch-from", m_today}, "providerId");
    }

private Q_SLOTS:
    void aFetchAndAFileCountOnce()
    {
        ProviderLab lab;
        const std::string from = rfc3339(wallClockUs());
        for (const char* provider : {"stripe", "iyzico"})
            QCOMPARE(lab.refund(lab.pay(provider, "100.00"), "20.00").status, 201);
        for (const char* provider : {"stripe", "iyzico"})
            turnOn(lab, provider);
        QVERIFY2(lab.becomes(m_books, "4 matched, 400 fees, 0 cases"), lab.engine().log().c_str());
        for (const std::string& provider : {"stripe"s, "iyzico"s}) {
            const std::string target = "/settlement/" + provider + "?from=" + from + "&to=" + rfc3339(wallClockUs());
            const std::string file = lab.file(provider + ".csv", exchange(lab.bankPort(), "GET", target, {}).body);
            QCOMPARE(lab.tekild({"settlement", "import", file, "--provider", provider}).exitCode, 0);
        }
        QVERIFY(lab.becomes("select count(*) from tekil.settlement_file where cleared_line is not null", "0"));
        QCOMPARE(lab.sql(m_books), "4 matched, 400 fees, 0 cases"s);
        QCOMPARE(lab.judgeAll(), ""s);
    }

    void aFailingFetchRaisesAnAlarmAndSparesPayments()
    {
        ProviderLab lab;
        const std::string alarms = "select coalesce(string_agg(subject || ' ' || tekil.condition_cause(kind, subject), "
                                   "''), '') from tekil.alarm_conditions(now())";
        lab.script(R"({"secret":"another:key"})");
        turnOn(lab, "iyzico");
        QTRY_COMPARE(lab.owner(alarms), "iyzico unauthorized"s);
        QVERIFY(lab.tekild({"admin", "provider", "fetch-status"}).output.find("HTTP 200: 1000") != std::string::npos);
        lab.script("{}");
        QCOMPARE(lab.pay("iyzico", "10.00").status, 201);
        lab.admin({"provider", "fetch", "--name", "iyzico"}, "providerId");
        QVERIFY(lab.becomes(m_books, "1 matched, 20 fees, 0 cases"));
        QTRY_COMPARE(lab.owner(alarms), ""s);
    }

    void aFetchKeepsToTheRateLimitAndEndsAtShutdown()
    {
        ProviderLab lab;
        lab.admin({"provider", "set", "--name", "stripe", "--rate-per-minute", "1"}, "providerId");
        turnOn(lab, "stripe");
        QVERIFY(lab.becomes("select count(lease) from tekil.settlement_fetch", "1"));
        const std::string lease = lab.sql("select lease from tekil.settlement_fetch");
        QCOMPARE(lab.engine().terminate(), std::optional(0));
        lab.restart();
        QVERIFY(lab.becomes("select count(*) from tekil.settlement_fetch where failed_at is null and succeeded_at is "
                            "null and lease <> '"
                                + lease + "'",
                            "1"));
    }

    void aKilledFetchIsFinishedOnce_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<QString>("point");
        QTest::addColumn<int>("files");
        QTest::newRow("before") << QStringLiteral("fetch.commit.before") << 0;
        QTest::newRow("after") << QStringLiteral("fetch.commit.after") << 1;
    }
    void aKilledFetchIsFinishedOnce()
    {
        QFETCH(QString, point);
        QFETCH(int, files);
        ProviderLab lab({.environment = {"TEKIL_FAULT=" + point.toStdString() + ":crash"}});
        QCOMPARE(lab.pay("stripe", "100.00").status, 201);
        turnOn(lab, "stripe");
        QVERIFY(lab.engine().process().wait(std::chrono::seconds(60)));
        const auto other = Engine::start(
            {"--workspace", lab.workspace(), "--listen", "127.0.0.1:0", "--admin-listen", "127.0.0.1:0"}, {},
            lab.directory() / "other.log");
        QVERIFY(other);
        QCOMPARE(lab.count("settlement_file"), files);
        QCOMPARE(lab.sql("select count(fetched_through) from tekil.settlement_fetch"), "0"s);
        lab.owner("update tekil.settlement_fetch set leased_until = now()");
        QVERIFY(lab.becomes("select count(succeeded_at) from tekil.settlement_fetch", "1"));
        QVERIFY(lab.becomes(m_books, "1 matched, 200 fees, 0 cases"));
        QCOMPARE(lab.count("settlement_file"), 1);
        QCOMPARE(other->terminate(), std::optional(0));
    }
};

TEKIL_TEST(FetchTest)

} // namespace

#include "fetch_test.moc"
