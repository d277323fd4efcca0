// An export is checked without the database; one changed byte is refused.
#include "tests/db/admin/audit/log.h"
#include "tests/support/test_main.h"

#include <QFile>
#include <QTest>

#include <filesystem>

using namespace tekil;
using namespace tekil::test;

namespace {

QByteArray contentOf(const std::string& file)
{
    QFile in(QString::fromStdString(file));
    return in.open(QIODevice::ReadOnly) ? in.readAll() : QByteArray();
}

void put(const std::string& file, const QByteArray& content)
{
    QFile out(QString::fromStdString(file));
    if (!out.open(QIODevice::WriteOnly) || out.write(content) != content.size())
        qFatal("cannot write %s", file.c_str());
}

} // namespace

class ExportTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void whatWasExportedIsTheLog();
    void everyChangedByteIsRefused();
    void aCutFileIsRefused();
    void anotherKeyIsRefused();
    void aPartIsExportedToTheEndOfItsSeal();
    void whatCannotBeExportedLeavesNoFile();
};

void ExportTest::whatWasExportedIsTheLog()
{
    Log log;
    log.write(1, R"({"text":"Ödeme \"iade\" 20€ 😀\n\u0007","amount":1000.00,"none":null})");
    log.sql("select tekil.write_audit('person', 12345, 'ayşe', 'action.request', 'payment 1', "
            "'00000000-0000-4000-8000-000000000001', '{}')");
    log.seal();
    log.write(6000); // more than a batch and a page
    log.seal();
    const std::string file = log.directory() + "/export";
    const auto report = must(audit::writeExport(log.owner, 1, {}, file));
    QCOMPARE(report.to, 6002);
    const auto checked = must(audit::checkExport(file, must(audit::trustedKeys(log.files))));
    QCOMPARE(checked.to, report.to);
    QVERIFY(checked.head == must(audit::readHead(log.files)));
    QVERIFY(contentOf(file).contains("Ödeme"));
    QCOMPARE(static_cast<int>(std::filesystem::status(file).permissions() & std::filesystem::perms::mask), 0600);
}

void ExportTest::everyChangedByteIsRefused()
{
    Log log;
    log.write(2, R"({"a":[1,2.50]})");
    log.seal();
    log.write();
    log.seal();
    const std::string file = log.directory() + "/export";
    must(audit::writeExport(log.owner, 1, {}, file));
    const auto keys = must(audit::trustedKeys(log.files));
    const QByteArray whole = contentOf(file);
    const std::string changed = log.directory() + "/changed";
    for (int at = 0; at < whole.size(); ++at) {
        for (const char bit : {'\x01', '\x20'}) {
            QByteArray other = whole;
            other[at] = static_cast<char>(other[at] ^ bit);
            put(changed, other);
            QVERIFY2(!audit::checkExport(changed, keys).ok(), qPrintable(QString::number(at)));
        }
    }
    put(changed, whole);
    QVERIFY(audit::checkExport(changed, keys).ok());
}

void ExportTest::aCutFileIsRefused()
{
    Log log;
    log.fill();
    const std::string file = log.directory() + "/export";
    must(audit::writeExport(log.owner, 1, {}, file));
    const auto keys = must(audit::trustedKeys(log.files));
    const QList<QByteArray> lines = contentOf(file).split('\n');
    const std::string other = log.directory() + "/other";
    QByteArray upToHere;
    for (int line = 0; line + 2 < lines.size(); ++line) { // the last is empty
        upToHere += lines[line] + '\n';
        put(other, upToHere);
        QVERIFY2(!audit::checkExport(other, keys).ok(), qPrintable(QString::number(line)));
    }
    put(other, contentOf(file).chopped(1));
    QVERIFY(!audit::checkExport(other, keys).ok());
    put(other, {});
    QVERIFY(!audit::checkExport(other, keys).ok());
}

void ExportTest::anotherKeyIsRefused()
{
    Log log;
    log.fill();
    const std::string file = log.directory() + "/export";
    must(audit::writeExport(log.owner, 1, {}, file));
    audit::PublicKeys other;
    QVERIFY(other.add(audit::SigningKey::make().publicPem()).ok());
    const auto refused = audit::checkExport(file, other);
    QVERIFY(!refused.ok());
    QVERIFY2(refused.error().detail.find("which is not trusted here") != std::string::npos,
             refused.error().detail.c_str());
    // Without a signature anybody could have made it.
    Log unsignedLog;
    unsignedLog.write();
    unsignedLog.sealWith(std::nullopt);
    const std::string second = log.directory() + "/unsigned";
    must(audit::writeExport(unsignedLog.owner, 1, {}, second));
    QVERIFY(!audit::checkExport(second, other).ok());
}

void ExportTest::aPartIsExportedToTheEndOfItsSeal()
{
    Log log;
    log.fill();
    log.write(5);
    log.seal();
    const auto keys = must(audit::trustedKeys(log.files));
    const std::string file = log.directory() + "/part";
    const auto report = must(audit::writeExport(log.owner, 3, 7, file));
    QCOMPARE(report.from, 3);
    QCOMPARE(report.to, 10);
    const auto checked = must(audit::checkExport(file, keys));
    QCOMPARE(checked.from, 3);
    QCOMPARE(checked.to, 10);
    QByteArray moved = contentOf(file);
    QVERIFY(moved.contains("\"previous\":\""));
    const int at = static_cast<int>(moved.indexOf("\"previous\":\"")) + 12;
    moved[at] = moved[at] == 'a' ? 'b' : 'a';
    put(log.directory() + "/moved", moved);
    QVERIFY(!audit::checkExport(log.directory() + "/moved", keys).ok());
}

void ExportTest::whatCannotBeExportedLeavesNoFile()
{
    Log log;
    const std::string file = log.directory() + "/export";
    QVERIFY(audit::writeExport(log.owner, 1, {}, file).error().code == ErrorCode::NotFound);
    log.fill();
    QVERIFY(audit::writeExport(log.owner, 11, {}, file).error().code == ErrorCode::NotFound);
    QVERIFY(!std::filesystem::exists(file));
    put(file, "mine");
    QVERIFY(audit::writeExport(log.owner, 1, {}, file).error().code == ErrorCode::AlreadyExists);
    QCOMPARE(contentOf(file), QByteArray("mine"));
    QVERIFY(audit::writeExport(log.owner, 1, {}, "/nonexistent/export").error().code == ErrorCode::IoFailed);
}

TEKIL_TEST(ExportTest)
#include "export_test.moc"
