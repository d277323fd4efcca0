// Metrics of real engines against known traffic, and their documentation and Prometheus rules.
#include "tests/support/engine_lab.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"

#include <QFile>
#include <QRegularExpression>

using namespace tekil::test;
using namespace Qt::Literals::StringLiterals;

namespace {

QString scrape(EngineLab& lab, const Engine& engine)
{
    return QString::fromStdString(lab.send("GET", "/metrics", {}, {}, engine.adminPort()).body);
}

QString sourceFile(const QString& path)
{
    QFile file(QString::fromStdString(sourceDirectory() + "/") + path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

QStringList matches(const QString& pattern, const QString& text)
{
    QStringList found;
    for (const QRegularExpressionMatch& match : QRegularExpression(pattern).globalMatch(text))
        found << match.captured(1);
    found.removeDuplicates();
    found.sort();
    return found;
}

} // namespace

class MetricsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void twoEnginesAddUpAndRaiseAnAlarmWithoutAConsole()
    {
        EngineLab lab({.capability = "none"});
        const auto other = lab.startAnother({"--roles", "api"});
        lab.script(R"({"rules":[{"when":{"amount":"7.00"},"do":"drop"}]})");
        const auto postToOther = [&](const std::string& body, const std::string& key) {
            return lab
                .send("POST", "/payments",
                      {"Authorization: Bearer " + lab.apiKey(), "Content-Type: application/json",
                       "Idempotency-Key: " + key},
                      body, other->port())
                .status;
        };
        for (int i = 0; i < 8; ++i) {
            const std::string body = payment("1.00"), key = freshKey();
            QCOMPARE(lab.post(body, key).status, 201);
            QCOMPARE(postToOther(body, key), 201);
            if (i < 4)
                QCOMPARE(postToOther(body, freshKey()), 409);
        }
        for (int i = 0; i < 12; ++i)
            QCOMPARE(postToOther(payment("7.00"), freshKey()), 202);
        QCOMPARE(lab.post("{}", freshKey()).status, 400);
        QCOMPARE(lab.get("/payments?idempotencyKey=none").status, 404);

        QTRY_COMPARE_WITH_TIMEOUT(lab.owner("select concat_ws(' ', sum(tps)::int, sum(conflict_rate)::int, "
                                            "max(unknown_payments))"
                                            " from console.metric_series(now() - interval '5 minutes', now(), 'all')"),
                                  "20 12 12", 30'000);
        QVERIFY(lab.becomes("select cause from tekil.alarm where subject = 'unknown_count' and raised_at is not null",
                            "provider:bank"));
        for (const QString& line :
             {u"tekil_duplicate_ratio 0.25\n"_s, u"tekil_unknown_payments 12\n"_s,
              u"tekil_alarms_active{priority=\"1\"} 1\n"_s, u"tekil_request_duration_seconds_count 9\n"_s,
              u"tekil_provider_duration_seconds_count{provider=\"bank\"} 8\n"_s})
            QTRY_VERIFY2(scrape(lab, lab.engine()).contains(line), qPrintable(line));
        QVERIFY(scrape(lab, *other).contains(u"tekil_unique_conflicts_total 12\n"_s));
        QVERIFY(scrape(lab, lab.engine())
                    .contains(QRegularExpression(
                        uR"(refused_requests_total\{cause="request-invalid",merchant="\w+"\} 1\n)"_s)));
        QCOMPARE(lab.owner("select string_agg(cause || ' ' || http_status, ', ') from tekil.refused_request"),
                 "request-invalid 400");
        QVERIFY(!scrape(lab, *other).contains(u"tekil_unknown_payments"_s));
        QVERIFY(lab.engine().log().find("alarm raised: unknown_count") != std::string::npos);
        const std::string instance = lab.send("GET", "/readyz", {}, {}, other->adminPort()).member("instance");
        QCOMPARE(lab.sql("select admin_url from tekil.engine_instance where instance_id = '" + instance + "'"),
                 "http://127.0.0.1:" + std::to_string(other->adminPort()));
    }

    void theManualAndTheRulesMatchTheExportedSeries()
    {
        EngineLab lab;
        QCOMPARE(lab.post(payment("1.00"), freshKey()).status, 201);
        const QString text = scrape(lab, lab.engine()), rules = sourceFile(u"packaging/prometheus/tekil.rules.yml"_s);
        QCOMPARE(matches(u"\n\\| `(tekil_\\w+)"_s, sourceFile(u"docs/metrics.md"_s)),
                 matches(u"# TYPE (\\w+)"_s, text));
        QCOMPARE(matches(u"alarm=\"(\\w+)\""_s, rules), matches(u"alarm=\"(\\w+)\""_s, text));
        QCOMPARE(matches(u"alarm=\"(\\w+)\".*\n.*\n.*\n +summary: \"\\1: "_s, rules),
                 matches(u"alarm=\"(\\w+)\""_s, rules));
        for (const QString& series :
             matches(u"\\b(tekil_\\w+)"_s,
                     rules + QString::fromStdString(lab.sql("select string_agg(series, ' ') from tekil.metric"))))
            QVERIFY2(text.contains(u'\n' + series), qPrintable(series));
    }
};

TEKIL_TEST(MetricsTest)

#include "metrics_test.moc"
