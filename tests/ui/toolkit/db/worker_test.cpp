// The reader's queue while the server is unreachable.
#include "tests/support/payment_seed.h"
#include "tests/support/proxy.h"
#include "tests/support/test_main.h"
#include "tests/support/ui_application.h"
#include "ui/toolkit/db/worker.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;

class WorkerTest : public QObject {
    Q_OBJECT

    static Request queued(quint64 id)
    {
        return {id, {{u"one"_s, u"select 1"_s, {}}}, std::make_shared<std::atomic<bool>>(false)};
    }

private Q_SLOTS:
    void queuedReadsShareAFailedConnectAndALaterReadConnectsAgain()
    {
        const TestDatabase database;
        const PaymentSeed logins(database);
        CuttingProxy proxy(TestCluster::instance().socketDirectory() + "/.s.PGSQL.5432");
        const QString conninfo = u"host=127.0.0.1 port=%1 sslmode=disable dbname=%2"_s.arg(proxy.port())
                                     .arg(QString::fromStdString(database.name()));
        Worker worker(Profile{conninfo, u"support1"_s}, u"right"_s, u"lists"_s);
        QVector<Answer> answers;
        connect(&worker, &Worker::answered, this, [&](const Answer& answer) { answers << answer; });

        proxy.cut();
        const Request first = queued(1);
        const Request second = queued(2);
        worker.run(first);
        const int connections = proxy.accepted();
        QVERIFY(connections > 0);
        worker.run(second);
        QCOMPARE(proxy.accepted(), connections);
        QCOMPARE(answers.size(), 2);
        QCOMPARE(answers[1].id, second.id);
        QVERIFY(answers[1].failed());
        QCOMPARE(answers[1].error->code, ErrorCode::DatabaseUnavailable);

        proxy.pass();
        worker.run(queued(3));
        QCOMPARE(answers.size(), 3);
        QVERIFY(!answers[2].failed());
    }
};

TEKIL_TEST(WorkerTest)

#include "worker_test.moc"
