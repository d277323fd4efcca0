// The Engines page, with a loopback server in the place of an engine's admin port.
#include "tests/support/test_main.h"
#include "tests/support/ui_console.h"
#include "ui/pages/metrics/engines/engines_page.h"

#include <QTcpServer>
#include <QTcpSocket>

using namespace tekil::test;
using namespace tekil::ui;
using namespace Qt::Literals::StringLiterals;
using engine::EnginesPage;

namespace {

EnginesPage* openPage(WholeConsole& console)
{
    MainWindow* window = console.signIn(u"support1"_s);
    window->showPage(u"engines"_s);
    return static_cast<EnginesPage*>(window->page());
}

QString firstCell(const EnginesPage* page, EnginesPage::Part part, const QString& column)
{
    const RecordModel* model = page->table(part)->model();
    return model->rowCount() == 0 ? QString() : model->sheetText(0, model->columnOf(column));
}

} // namespace

class EnginesPageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readinessIsFetchedFromTheEngine()
    {
        WholeConsole console;
        QByteArray status = "200", instance = console.sql("select instance_id from tekil.engine_instance").c_str();
        QTcpServer server;
        QVERIFY(server.listen(QHostAddress::LocalHost));
        connect(&server, &QTcpServer::newConnection, &server, [&] {
            QTcpSocket* socket = server.nextPendingConnection();
            connect(socket, &QTcpSocket::readyRead, socket, [&, socket] {
                if (socket->readAll().startsWith("GET /readyz "))
                    socket->write("HTTP/1.0 " + status + " X\r\n\r\n{\"instance\":\"" + instance + "\"}");
                socket->disconnectFromHost();
            });
        });
        console.sql(u"update tekil.engine_instance set host = '%1', admin_url = 'http://127.0.0.1:%2'"_s
                        .arg(QSysInfo::machineHostName())
                        .arg(server.serverPort())
                        .toStdString());
        const EnginesPage* page = openPage(console);
        const auto readiness = [page] { return firstCell(page, EnginesPage::Instances, u"readiness"_s); };
        QTRY_COMPARE_WITH_TIMEOUT(readiness(), u"Ready"_s, kWait);
        status = "503";
        QTRY_COMPARE_WITH_TIMEOUT(readiness(), u"No database"_s, kWait);
        status = "200";
        instance = "its successor";
        QTRY_COMPARE_WITH_TIMEOUT(readiness(), u"Another process"_s, kWait);
        server.close();
        QTRY_COMPARE_WITH_TIMEOUT(readiness(), u"Unreachable"_s, kWait);
    }

    void aListenAddressIsTranslatedForThisComputer()
    {
        QCOMPARE(engine::readinessUrl(u"http://0.0.0.0:9090"_s, u"pay1.invalid"_s),
                 QUrl(u"http://pay1.invalid:9090/readyz"_s));
        QCOMPARE(engine::readinessUrl(u"http://[::]:9090"_s, u"pay1.invalid"_s),
                 QUrl(u"http://pay1.invalid:9090/readyz"_s));
        QCOMPARE(engine::readinessUrl(u"http://127.0.0.1:9090"_s, u"pay1.invalid"_s), QUrl());
        QCOMPARE(engine::readinessUrl({}, u"pay1.invalid"_s), QUrl());
    }

    void breakersLockWaitsAndGrowthAreListed()
    {
        WholeConsole console;
        console.seed().runEngine(true);
        console.sql(
            "insert into tekil.provider_state select instance_id, 1, 'open', 3, 120, now(), now() from "
            "tekil.engine_instance;"
            "insert into tekil.open_transaction values (7, '1/1', 'tekil_engine', 'tekil accept', now(), now() + '1 "
            "h', now(), '{8,9}');"
            "select tekil.sample_sizes(now());"
            "update tekil.table_size set index_bytes = index_bytes + 3 * 1024 * 1024 where table_name = 'payment'");
        const EnginesPage* page = openPage(console);
        QTRY_COMPARE_WITH_TIMEOUT(firstCell(page, EnginesPage::Breakers, u"breaker"_s), u"Open"_s, kWait);
        QCOMPARE(firstCell(page, EnginesPage::Instances, u"roles"_s), u"api, recovery, actions, retention"_s);
        QCOMPARE(firstCell(page, EnginesPage::Transactions, u"blockers"_s), u"8, 9"_s);
        QCOMPARE(firstCell(page, EnginesPage::Sizes, u"table"_s), u"payment"_s);
        QVERIFY(firstCell(page, EnginesPage::Sizes, u"indexGrowth"_s).endsWith(u"+3 MiB"_s));
    }
};

TEKIL_TEST(EnginesPageTest)

#include "engines_test.moc"
