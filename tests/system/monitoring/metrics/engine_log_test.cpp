// What an on-call engineer reads in an engine's log (docs/log.md).
#include "tests/support/paths.h"
#include "tests/support/proxy.h"
#include "tests/support/site.h"
#include "tests/support/test_main.h"

#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace tekil::test;
using namespace Qt::StringLiterals;
using namespace std::string_literals;

class EngineLogTest : public QObject {
    Q_OBJECT

    static constexpr int kWaitMs = 60'000;

    static QStringList linesWith(const Engine& engine, const std::string& pattern)
    {
        return QString::fromStdString(engine.log())
            .split(u'\n', Qt::SkipEmptyParts)
            .filter(QRegularExpression(QString::fromStdString(pattern)));
    }
    static bool logs(const Engine& engine, const std::string& pattern)
    {
        return QTest::qWaitFor([&] { return !linesWith(engine, pattern).isEmpty(); }, kWaitMs);
    }
    static std::string fieldsOf(const Engine& engine, const Reply& reply)
    {
        const std::string id = "request=" + reply.header("Request-Id") + " ";
        return linesWith(engine, id).join(u'\n').section(QString::fromStdString(id), 1).toStdString();
    }

private Q_SLOTS:
    void initTestCase() { makeClusterDurable(); }

    void anErrorNamesItsClientMerchantKeyAndOperation()
    {
        EngineLab lab;
        const std::string body = payment("1.00"), client = "client=127.0.0.1 ";
        const std::string operation = " operation=" + lab.post(body, "first").member("operationId");
        for (const auto& [reply, fields] :
             {std::pair(lab.post(payment("2.00"), "first"), "merchant=shop key=first" + operation + " status=422"),
              {lab.post(body, "second"), "merchant=shop key=second" + operation + " status=409"},
              {lab.post("{", "a|merchant=b"), R"(merchant=shop key=a\x7cmerchant\x3db status=400)"},
              {lab.get("/payments?limit=0"), "merchant=shop status=400"},
              {lab.send("POST", "/payments", {"Authorization: Bearer wrong", "Idempotency-Key: k"}, body),
               "key=k status=403"},
              {lab.send("GET", "/", {"X: " + std::string(20'000, 'x')}), "status=431"}})
            QCOMPARE(fieldsOf(lab.engine(), reply), client + fields);
    }

    void theLevelIsASetting()
    {
        EngineLab lab({.config = "log_level = 'warning'\n"});
        QCOMPARE(linesWith(lab.engine(), " info "), QStringList());
        QVERIFY(logs(*lab.startAnother({"--log-level", "info"}), " info tekild .* started"));
        QCOMPARE(lab.tekild({"verify", "--log-level", "loud"}).exitCode, 2);
    }

    void aProvidersErrorAndItsUnknownPaymentAreLoggedWithoutPersonalData()
    {
        const Banks banks(R"({"when":{"amount":"5.02"},"do":"error","status":502},{"do":"close"})");
        const Site site(banks, {.timeout = kLongTimeout, .hasAdapters = true});
        const auto engine = site.startWithLongLease("api");
        for (std::size_t index = 0; index < kAllClasses; ++index)
            for (const auto& [amount, error, status] :
                 {std::tuple("5.02"s, "HTTP 502"s, " status=502"s), {"1.00", ".*connection.*", ""}}) {
                const std::string name = providerClass(index).name;
                const Reply reply = Site::post(engine->port(), index, paymentFor(providerClass(index), amount), amount);
                const std::string fields = " \\| merchant=" + name + " key=" + amount + " operation="
                                           + reply.member("operationId") + " provider=" + name + status + "$";
                QVERIFY2(logs(*engine, "warning provider error \\(payment\\): " + error + fields),
                         engine->log().c_str());
                QVERIFY2(logs(*engine, "warning payment is Unknown: \\w+" + fields), engine->log().c_str());
            }
        QCOMPARE(linesWith(*engine, "Buyerson|buyer@example|pm_card|Bearer|key-"), QStringList());
    }

    void recoveryLogsAnUnknownPaymentOnceAndEachFailedInquiry()
    {
        const Banks banks("");
        const Site site(banks);
        const auto crashing = site.start("api", "send.after:crash");
        Site::post(crashing->port(), 3, payment("1.00"), "lost");
        site.sql("update tekil.provider set base_url = 'http://127.0.0.1:" + std::to_string(freePort()) + "'");
        const auto engine = site.start("recovery");
        const std::string fields = " \\| merchant=inquiry key=lost operation=\\S+ provider=inquiry$";
        QTRY_VERIFY2_WITH_TIMEOUT(linesWith(*engine, "error \\(status inquiry\\): .*refused" + fields).size() > 1,
                                  engine->log().c_str(), kWaitMs);
        QCOMPARE(linesWith(*engine, "payment is Unknown: sender_lost" + fields).size(), 1);
        QCOMPARE(linesWith(*engine, "is Unknown").size(), 1);
    }

    void anOverduePageIsLoggedAsUnknown()
    {
        EngineLab lab({.providerArguments = {"--features", "checkout"}});
        const Reply page = lab.post(payment("1.00", "TRY", "\"checkout\":{\"returnUrl\":\"https://shop.example/\"}"),
                                    "page");
        lab.owner("update tekil.staged_payment set overdue_at = now()");
        QVERIFY2(logs(lab.engine(), "checkout is Unknown: page_overdue \\| merchant=shop key=page operation="
                                        + page.member("operationId") + " provider=bank$"),
                 lab.engine().log().c_str());
    }

    void everyAlarmHasTheRunbooksName()
    {
        EngineLab lab;
        lab.owner("insert into tekil.alarm (kind, subject, priority, began_at, raised_at, value, peak) "
                  "select k.kind, s, 2, now(), now(), 1, 1 from tekil.alarm_kind k, "
                  "unnest(case k.kind when 'case' then '{critical,warning}' else '{a b}'::text[] end) s "
                  "where k.kind not in ('metric', 'backlog')"); // backlog is no longer raised
        QFile manual(QString::fromStdString(sourceDirectory() + "/docs/alarms.md"));
        QVERIFY(manual.open(QIODevice::ReadOnly));
        const QStringList metrics
            = QString::fromStdString(lab.sql("select string_agg(metric, ' ') from tekil.alarm_rule")).split(u' ');
        int checked = 0;
        for (const auto& row :
             QRegularExpression(u"`([a-z_]+)` \\((\\d|as )"_s).globalMatch(QString::fromUtf8(manual.readAll()))) {
            if (metrics.contains(row.captured(1))) // MetricsTest raises one of those
                continue;
            const std::string name = row.captured(1).toStdString();
            QVERIFY2(logs(lab.engine(), "alarm cleared: " + name + " \\(priority 2\\) \\| alarm=" + name + " subject="),
                     name.c_str());
            ++checked;
        }
        QCOMPARE(linesWith(lab.engine(), "alarm cleared: ").size(), checked);
    }

    void aLostDatabaseIsOneLineAndItsReturnAnother()
    {
        const Banks banks("");
        const Site site(banks);
        CuttingProxy wire(TestCluster::instance().socketDirectory() + "/.s.PGSQL.5432");
        const auto engine = site.start("", "",
                                       site.database().dsn() + " host=127.0.0.1 port=" + std::to_string(wire.port()));
        const std::string problems = "Z (warning|error|critical) ";
        const auto atStart = linesWith(*engine, problems).size();
        for (int outage = 1; outage <= 2; ++outage) {
            QCOMPARE(Site::post(engine->port(), 0, payment("1.00"), freshKey()).status, 201);
            wire.cut();
            QTRY_VERIFY_WITH_TIMEOUT(linesWith(*engine, "the database is unavailable").size() >= outage, kWaitMs);
            wire.pass();
            QTRY_COMPARE_WITH_TIMEOUT(linesWith(*engine, "the database is available again").size(), outage, kWaitMs);
        }
        const QStringList lines
            = linesWith(*engine, problems).mid(atStart).filter(QRegularExpression(u"^(?!.*alarm)"_s));
        QVERIFY2(lines.size() == 4, engine->log().c_str());
    }
};

TEKIL_TEST(EngineLogTest)

#include "engine_log_test.moc"
