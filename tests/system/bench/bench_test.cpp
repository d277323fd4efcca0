// tekil-bench: a short measurement tells what the bank booked, leaves nothing behind, and refuses what makes no sense.
#include "core/base/json.h"
#include "tests/support/engine_lab.h"
#include "tests/support/exhaustive.h"
#include "tests/support/paths.h"
#include "tests/support/scratch.h"
#include "tests/support/test_main.h"

#include <QRegularExpression>
#include <QTest>

#include <signal.h>

#include <filesystem>
#include <thread>

using namespace tekil::test;
using namespace std::chrono_literals;
namespace fs = std::filesystem;

namespace {

std::string program()
{
    return buildDirectory() + "/bin/tekil-bench";
}

// A figure's text in the JSON answer; "" where there is none.
std::string figure(const std::string& output, std::string_view name)
{
    const auto json = tekil::parseJson(output);
    const tekil::JsonValue* const figures = json && json->isObject() ? json->find("figures") : nullptr;
    const tekil::JsonValue* const value = figures != nullptr ? figures->find(name) : nullptr;
    return value != nullptr ? value->text : "";
}

std::string trimmed(std::string text)
{
    while (!text.empty() && text.back() == '\n')
        text.pop_back();
    return text;
}

} // namespace

class BenchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aShortMeasurementHoldsAndLeavesNothing();
    void givenTargetsAreMeasuredAgainstTheBanksLedger();
    void noFigureIsToldWhileAPaymentHasNotEnded();
    void anInterruptedMeasurementLeavesNothing();
    void aScenarioReportsItsFigure_data();
    void aScenarioReportsItsFigure();
    void aWholeDayIsClosed_data();
    void aWholeDayIsClosed();
    void wrongOptionsAreUsage_data();
    void wrongOptionsAreUsage();
    void theListNamesEveryMeasurement();
};

void BenchTest::aShortMeasurementHoldsAndLeavesNothing()
{
    const ScratchDirectory place;
    const Ended ended = runToEnd({program(), "--directory", place.root, "sustained", "--seconds", "2", "--rate", "200",
                                  "--accounts", "50", "--merchants", "5", "--json"},
                                 {.errorFile = ""});
    QCOMPARE(ended.exitCode, 0);
    QVERIFY2(figure(trimmed(ended.output), "payments") == "400", ended.output.c_str());
    QCOMPARE(figure(trimmed(ended.output), "backlog"), std::string("0"));
    QVERIFY(!figure(trimmed(ended.output), "completed").empty());
    QCOMPARE(figure(trimmed(ended.output), "completed"), figure(trimmed(ended.output), "bankBooked"));
    QVERIFY(fs::is_empty(place.root));
}

void BenchTest::givenTargetsAreMeasuredAgainstTheBanksLedger()
{
    EngineLab lab;
    const ScratchDirectory place;
    std::string dsn = lab.engine().dsn();
    dsn.replace(dsn.find("tekil_engine"), std::string_view("tekil_engine").size(), "tekil_owner");
    const Ended ended = runToEnd({program(), "--directory", place.root, "--dsn", dsn, "--http",
                                  "http://127.0.0.1:" + std::to_string(lab.engine().port()), "--bank", lab.bankUrl(),
                                  "sustained", "--seconds", "2", "--rate", "200", "--accounts", "20", "--merchants",
                                  "2", "--json"},
                                 {.errorFile = ""});
    QCOMPARE(ended.exitCode, 0);
    QVERIFY2(figure(trimmed(ended.output), "payments") == "400", ended.output.c_str());
    QCOMPARE(figure(trimmed(ended.output), "completed"), std::to_string(lab.bankCount("booked")));
    QCOMPARE(lab.bankCount("duplicates"), std::int64_t{0});
    QCOMPARE(lab.judge(), std::string());
}

void BenchTest::noFigureIsToldWhileAPaymentHasNotEnded()
{
    EngineLab lab;
    const ScratchDirectory place;
    // One payment hangs at the bank for longer than the measurement waits for it.
    lab.script(R"({"rules":[{"when":{"amount":"77.77"},"do":"pending"}]})");
    QCOMPARE(lab.post(payment("77.77"), freshKey(), {"Prefer: respond-async"}).status, 202);
    std::string dsn = lab.engine().dsn();
    dsn.replace(dsn.find("tekil_engine"), std::string_view("tekil_engine").size(), "tekil_owner");
    const Ended ended = runToEnd({program(), "--directory", place.root, "--dsn", dsn, "--http",
                                  "http://127.0.0.1:" + std::to_string(lab.engine().port()), "--bank", lab.bankUrl(),
                                  "idle", "--payments", "5", "--rounds", "1", "--accounts", "5", "--patience", "1",
                                  "--json"},
                                 {.errorFile = ""});
    QCOMPARE(ended.exitCode, 1);
    QVERIFY2(ended.output.find("\"valid\":false") != std::string::npos, ended.output.c_str());
    // On a busy machine, the count includes payments of the measurement itself, which end later.
    QVERIFY2(QString::fromStdString(ended.output)
                 .contains(QRegularExpression(QStringLiteral("the backlog is not zero: [1-9] payments"))),
             ended.output.c_str());
    QVERIFY(lab.becomes("select string_agg(amount_minor::text, ' ') from tekil.payment where completed_at is null",
                        "7777"));
    QVERIFY2(ended.output.find("ratio") == std::string::npos, ended.output.c_str());
}

void BenchTest::anInterruptedMeasurementLeavesNothing()
{
    const ScratchDirectory place;
    Process bench({program(), "--directory", place.root, "sustained", "--seconds", "600", "--accounts", "10"},
                  {.errorFile = ""});
    // Once its engine says that it is ready, everything runs.
    const auto engineRuns = [&place] {
        for (const auto& entry : fs::directory_iterator(place.root))
            if (fs::exists(entry.path() / "engine.log"))
                return true;
        return false;
    };
    for (const auto until = std::chrono::steady_clock::now() + 60s;
         !engineRuns() && std::chrono::steady_clock::now() < until;)
        std::this_thread::sleep_for(20ms);
    QVERIFY(engineRuns());
    bench.send(SIGINT);
    QVERIFY(bench.wait(60s) == 1);
    QVERIFY(fs::is_empty(place.root));
}

void BenchTest::aScenarioReportsItsFigure_data()
{
    QTest::addColumn<QString>("command");
    QTest::addColumn<QString>("name");
    QTest::newRow("refunds") << "refunds --payments 20" << "refundsPerSecond";
    if (!isExhaustive())
        return;
    QTest::newRow("storm") << "storm" << "keys";
    QTest::newRow("checkouts") << "checkouts --payments 20 --rounds 1" << "openCheckouts";
    QTest::newRow("shop") << "shop --payments 20 --rounds 3" << "requestsPerSecond";
    QTest::newRow("captures") << "captures --payments 20" << "capturesPerSecond";
    QTest::newRow("transfers") << "transfers --payments 20" << "transfersPerSecond";
    QTest::newRow("soak") << "soak --rate 100 --rounds 2" << "postgresMemoryIn2";
    QTest::newRow("lists") << "lists --payments 2000" << "slowest";
    QTest::newRow("payday") << "payday --payments 300" << "burstPerSecond";
    QTest::newRow("profiles") << "profiles --payments 50 --step-workers 2" << "timePurgingCompleted";
}

void BenchTest::aScenarioReportsItsFigure()
{
    QFETCH(QString, command);
    QFETCH(QString, name);
    const ScratchDirectory place;
    Texts arguments{program(), "--directory", place.root};
    for (const QString& word :
         (command + QLatin1String(" --seconds 1 --connections 16 --accounts 20 --merchants 2 --json")).split(u' '))
        arguments.push_back(word.toStdString());
    const Ended ended = runToEnd(arguments, {.errorFile = ""});
    QVERIFY2(ended.exitCode == 0, ended.output.c_str());
    QVERIFY2(std::stoll("0" + figure(trimmed(ended.output), name.toStdString())) > 0, ended.output.c_str());
}

void BenchTest::aWholeDayIsClosed_data()
{
    QTest::addColumn<QString>("options");
    QTest::newRow("Stripe") << "--provider stripe";
    QTest::newRow("iyzico, with wallets") << "--provider iyzico --merchants 3 --wallets 30 --alone";
}

void BenchTest::aWholeDayIsClosed()
{
    QFETCH(QString, options);
    const ScratchDirectory place;
    Texts arguments{program(), "--directory", place.root, "day", "--payments", "200", "--seconds", "1", "--json"};
    for (const QString& word : options.split(u' '))
        arguments.push_back(word.toStdString());
    const Ended ended = runToEnd(arguments, {.errorFile = ""});
    QVERIFY2(ended.exitCode == 0, ended.output.c_str());
    // 20 stay Unknown and 9 are declined. Six are refunded, unless one of them tops up a wallet.
    const bool hasWallets = options.contains(QLatin1String("--wallets"));
    QCOMPARE(figure(trimmed(ended.output), "lines"), std::string(hasWallets ? "176" : "177"));
    for (const char* name : {"cpuRatio", "balancesAfter", "enginePeak", "eveningBytes"})
        QVERIFY2(std::stod("0" + figure(trimmed(ended.output), name)) > 0, name);
    // Otherwise the closed day's size depends on how many of the next day's payments have arrived.
    if (options.contains(QLatin1String("--alone")))
        QVERIFY(std::stod("0" + figure(trimmed(ended.output), "ledgerBytes")) > 0);
    QVERIFY(fs::is_empty(place.root));
}

void BenchTest::wrongOptionsAreUsage_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::newRow("nothing") << QStringList{};
    QTest::newRow("no such measurement") << QStringList{QStringLiteral("speed")};
    QTest::newRow("no number") << QStringList{QStringLiteral("sustained"), QStringLiteral("--seconds"),
                                              QStringLiteral("soon")};
    QTest::newRow("no time") << QStringList{QStringLiteral("sustained"), QStringLiteral("--seconds"),
                                            QStringLiteral("0")};
    QTest::newRow("half of the targets") << QStringList{QStringLiteral("sustained"), QStringLiteral("--http"),
                                                        QStringLiteral("http://127.0.0.1:1")};
    QTest::newRow("another machine") << QStringList{QStringLiteral("sustained"),           QStringLiteral("--dsn"),
                                                    QStringLiteral("dbname=none"),         QStringLiteral("--http"),
                                                    QStringLiteral("http://192.0.2.1:80"), QStringLiteral("--bank"),
                                                    QStringLiteral("http://127.0.0.1:1")};
    QTest::newRow("seeding what is not its own") << QStringList{QStringLiteral("leases"),
                                                                QStringLiteral("--dsn"),
                                                                QStringLiteral("dbname=none"),
                                                                QStringLiteral("--http"),
                                                                QStringLiteral("http://127.0.0.1:1"),
                                                                QStringLiteral("--bank"),
                                                                QStringLiteral("http://127.0.0.1:1")};
    QTest::newRow("one workspace for both kinds of key")
        << QStringList{QStringLiteral("rows"), QStringLiteral("--workspace"), QStringLiteral(".")};
    QTest::newRow("a day of too few payments")
        << QStringList{QStringLiteral("day"), QStringLiteral("--payments"), QStringLiteral("99")};
    QTest::newRow("a workspace of no name") << QStringList{QStringLiteral("seed")};
}

void BenchTest::wrongOptionsAreUsage()
{
    QFETCH(QStringList, arguments);
    std::vector<std::string> command{program()};
    for (const QString& argument : arguments)
        command.push_back(argument.toStdString());
    const Ended ended = runToEnd(command);
    QCOMPARE(ended.exitCode, 2);
    QCOMPARE(ended.output, std::string());
}

void BenchTest::theListNamesEveryMeasurement()
{
    const Ended ended = runToEnd({program(), "--list"});
    QCOMPARE(ended.exitCode, 0);
    for (const char* name : {"life", "sustained", "idle", "saturation", "memory", "leases", "rows", "hot", "seed"})
        QVERIFY2(("\n" + ended.output).find("\n" + std::string(name) + " ") != std::string::npos, name);
}

TEKIL_TEST(BenchTest)
#include "bench_test.moc"
