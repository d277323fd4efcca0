// Each file of tests/data/settlement against what is expected of it: its report beside it as NAME.expected.json.
// TEKIL_WRITE_EXPECTED=1 writes them anew; what it writes is read before it is believed.
#include "core/base/json.h"
#include "tests/support/paths.h"
#include "tests/support/test_main.h"
#include "tests/unit/reconciliation/reading.h"

#include <QDir>
#include <QTest>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

QDir folder()
{
    return QDir(QString::fromStdString(sourceDirectory()) + QStringLiteral("/tests/data/settlement"));
}

std::string answerFor(const std::string& name)
{
    const MemoryFile file(settlementFile(name));
    const auto report = readFile(file.fd(), {.limits = {}, .firstLines = 100});
    if (!report)
        return JsonWriter().member("refused", report.error().detail).take();
    const auto sound = acceptable(*report);
    JsonWriter json;
    json.raw("report", reportJson(*report));
    if (!sound)
        json.member("quarantined", sound.error().detail);
    return json.take();
}

// One member a line, so that a difference shows where it is.
std::string laidOut(const std::string& json)
{
    std::string out;
    bool quoted = false, escaped = false;
    for (const char c : json) {
        out += c;
        if (escaped)
            escaped = false;
        else if (quoted && c == '\\')
            escaped = true;
        else if (c == '"')
            quoted = !quoted;
        if (!quoted && (c == ',' || c == '['))
            out += '\n';
    }
    return out + '\n';
}

} // namespace

class GoldenTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void fileIsReadAsExpected_data();
    void fileIsReadAsExpected();
    void piecesMakeNoDifference_data();
    void piecesMakeNoDifference();
};

void GoldenTest::fileIsReadAsExpected_data()
{
    QTest::addColumn<QString>("name");
    for (const QString& name : folder().entryList(QDir::Files, QDir::Name))
        if (!name.endsWith(QStringLiteral(".expected.json")))
            QTest::newRow(qPrintable(name)) << name;
}

void GoldenTest::fileIsReadAsExpected()
{
    QFETCH(QString, name);
    const std::string answer = laidOut(answerFor(name.toStdString()));
    const std::string expected = folder().filePath(name + QStringLiteral(".expected.json")).toStdString();
    if (qEnvironmentVariableIsSet("TEKIL_WRITE_EXPECTED")) {
        std::ofstream(expected, std::ios::binary) << answer;
        return;
    }
    QCOMPARE(answer, bytesOf(expected));
}

void GoldenTest::piecesMakeNoDifference_data()
{
    fileIsReadAsExpected_data();
}

void GoldenTest::piecesMakeNoDifference()
{
    QFETCH(QString, name);
    const std::string bytes = settlementFile(name.toStdString());
    const auto profile = sniff(std::string_view(bytes).substr(0, kSniffed), shippedProfiles());
    if (!profile)
        return;
    Reading whole;
    readIn(whole, bytes, **profile, bytes.size());
    for (const std::size_t piece : {1, 2, 3, 7, 64}) {
        Reading pieces;
        readIn(pieces, bytes, **profile, piece);
        QCOMPARE(pieces.refusal, whole.refusal);
        QCOMPARE(pieces.kept.lines.size(), whole.kept.lines.size());
        QCOMPARE(pieces.kept.rejects.size(), whole.kept.rejects.size());
        QCOMPARE(pieces.kept.skips.size(), whole.kept.skips.size());
        for (std::size_t i = 0; i < whole.kept.lines.size(); ++i) {
            QCOMPARE(pieces.kept.lines[i].raw, whole.kept.lines[i].raw);
            QCOMPARE(pieces.kept.lines[i].physicalLine, whole.kept.lines[i].physicalLine);
            QVERIFY(pieces.kept.lines[i].gross == whole.kept.lines[i].gross);
        }
        QCOMPARE(pieces.proof, whole.proof);
    }
}

TEKIL_TEST(GoldenTest)
#include "golden_test.moc"
