// No error repeats a password, however the connection string or URL around it is mistyped.
#include "tests/support/cluster.h"
#include "tests/support/test_main.h"
#include "tests/system/admin/server/command.h"

#include <QTest>

using namespace tekil::test;

class PasswordTest : public QObject {
    Q_OBJECT

    static bool refusesQuietly(const Command& command, const std::string& cause)
    {
        return command.exitCode > 0 && command.errors.find(cause) != std::string::npos
               && (command.output + command.errors).find("ret9") == std::string::npos;
    }

private Q_SLOTS:
    void initTestCase() { qputenv("PGHOST", TestCluster::instance().socketDirectory().c_str()); }
    void cleanupTestCase() { qunsetenv("PGHOST"); }

    void aMalformedConnectionStringIsNotRepeated_data()
    {
        QTest::addColumn<QString>("dsn");
        for (const char* dsn :
             {"postgresql://postgres:Sec%ret9@/tekil", "postgresql://postgres:Sec@/ret9@/tekil",
              "postgresql://:ret9/Sec@/tekil", "postgresql://:Secret9/tekil", "postgresql://postgres:Secret9@[/tekil",
              "postgresql:///tekil?password=Sec&ret9", "postgress://postgres:Secret9@/tekil",
              "jdbc:postgresql:///tekil?password=Secret9", "password=Sec ret9", "user= password=Secret9",
              "user=postgres;Password=Secret9", "user=postgres dbname=postgresql://postgres:Secret9@/tekil"})
            QTest::newRow(dsn) << QString::fromUtf8(dsn);
    }
    void aMalformedConnectionStringIsNotRepeated()
    {
        QFETCH(QString, dsn);
        for (const std::vector<std::string>& words :
             {std::vector<std::string>{"verify"}, {"run"}, {"server", "init"}}) {
            const Command command = tekild(dsn.toStdString(), words);
            QVERIFY2(refusesQuietly(command, "connection string is malformed"), command.errors.c_str());
        }
    }

    void unusualPasswordsStillWork()
    {
        const TestDatabase database;
        for (const std::string& dsn : {"postgresql://tekil_owner:a%25%40%2F:?b@/" + database.name(),
                                       "postgresql:///" + database.name() + "?user=tekil_owner&password=a:b@c",
                                       database.dsn("tekil_owner") + " password='a://b:c@d password=e'"}) {
            const Command command = tekild(dsn, {"admin", "provider", "list"});
            QVERIFY2(command.exitCode == 0, command.errors.c_str());
        }
    }

    void otherArgumentsAreNotRepeated()
    {
        const std::pair<std::vector<std::string>, const char*> cases[] = {
            {{"verify", "password=Secret9"}, "not expected"},
            {{"verify", "--dns=postgresql://u:Secret9@/tekil"}, "--dns"},
            {{"postgresql://u:Secret9@/tekil"}, "unknown command"},
            {{"run", "--broker", "amqp://u:Sec@ret9/x@localhost"}, "broker URL is malformed"},
            {{"run", "--cache", "redis://u:Sec/ret9@localhost"}, "cache URL is malformed"}};
        for (const auto& [words, cause] : cases) {
            const Command command = tekild("dbname=missing", words);
            QVERIFY2(refusesQuietly(command, cause), command.errors.c_str());
        }
    }
};

TEKIL_TEST(PasswordTest)
#include "password_test.moc"
