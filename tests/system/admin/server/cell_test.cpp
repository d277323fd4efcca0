// tekild server cell, and the API keys that name the cell.
#include "tests/support/engine_lab.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil::test;
using namespace std::string_literals;

class CellTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void newKeysNameTheCellAndEarlierOnesKeepWorking()
    {
        EngineLab lab;
        const auto statusWith = [&lab](const std::string& key) {
            return lab.send("GET", "/balances", {"Authorization: Bearer " + key}).status;
        };
        QCOMPARE(lab.tekild({"--json", "server", "cell"}).output, "{\"cell\":null}\n"s);
        for (const char* name : {"", "East", "a.b", "1a", "a23456789012345678"}) {
            std::string errors;
            QVERIFY(lab.tekild({"server", "cell", name}, &errors).exitCode != 0);
            QVERIFY2(errors.find("a cell's name is") != std::string::npos, errors.c_str());
        }
        QCOMPARE(lab.tekild({"server", "cell", "east2"}).output, "east2\n"s);
        QCOMPARE(lab.tekild({"--json", "server", "cell"}).output, "{\"cell\":\"east2\"}\n"s);
        QCOMPARE(lab.owner("select count(*) from tekil.audit_log where act = 'server.cell'"), "1"s);

        QCOMPARE(lab.apiKey().find('.'), std::string::npos);
        QCOMPARE(statusWith(lab.apiKey()), 200);
        for (const std::string& key : {lab.addMerchant("second", lab.account()),
                                       lab.admin({"merchant", "rotate-key", "--name", "shop"}, "apiKey")}) {
            QVERIFY2(key.starts_with("tk_east2."), key.c_str());
            QTRY_COMPARE_WITH_TIMEOUT(statusWith(key), 200, 30'000);
        }
        QCOMPARE(lab.send("GET", "/cells/east2/balances", {"Authorization: Bearer " + lab.apiKey()}).status, 404);
        QCOMPARE(
            lab.send("POST", "/cells/east2/providers/bank/events", {"Content-Type: application/json"}, "{}").problem(),
            "signature-invalid"s);
    }
};
TEKIL_TEST(CellTest)

#include "cell_test.moc"
