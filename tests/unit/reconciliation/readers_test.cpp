// What all readers owe: nothing is lost, bytes and lines are the file's own, memory has a bound; profiles are strict.
#include "tests/support/test_main.h"
#include "tests/unit/reconciliation/reading.h"

#include <QTest>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

constexpr const char* kBankHeader
    = "type,provider_reference,operation_id,merchant_reference,amount,currency,booked_at\n";

Reading readAs(const char* profile, const std::string& bytes)
{
    Reading out;
    readIn(out, bytes, *shippedProfile(profile), 4096);
    return out;
}

std::string charge(int number, const std::string& amount = "10.00")
{
    return "charge,BNK-" + std::to_string(number) + ",op-" + std::to_string(number) + ",INV," + amount
           + ",TRY,2026-03-05T14:07:09Z\n";
}

} // namespace

class ReadersTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void rawBytesAreTheFilesOwn_data();
    void rawBytesAreTheFilesOwn();
    void everyRecordIsGivenOnce();
    void equalRowsStayTwo();
    void aFileTellsWhatItCovers();
    void anUnclosedQuoteRefusesTheFile();
    void mixedCharsetsAreRefused();
    void endlessInputHasABound_data();
    void endlessInputHasABound();
    void reversalsOfCreditsAreDebits();
    void partsOfAnEntryKeepTheirReferences();
    void noEntityIsExpandedAndNoDtdRead();
    void contentAfterTheXmlDocumentIsRefusedWhereverABlockEnds();
    void recordsOfOneLineKeepTheirOwnBytes();
    void sumsThatDoNotFitContradict();
    void aProfileIsReadStrictly_data();
    void aProfileIsReadStrictly();
    void shippedProfilesAreWhole();
};

void ReadersTest::rawBytesAreTheFilesOwn_data()
{
    QTest::addColumn<QString>("name");
    for (const char* name : {"tekil-bank.csv", "tr-pos-windows-1254.csv", "tr-pos-utf-16.csv", "tr-pos-bom-cr.csv",
                             "camt053-02.xml", "camt053-plain-1254.xml", "mt940.sta", "bai2.txt"})
        QTest::newRow(name) << QString::fromUtf8(name);
}

void ReadersTest::rawBytesAreTheFilesOwn()
{
    QFETCH(QString, name);
    const std::string bytes = settlementFile(name.toStdString());
    Reading out;
    readIn(out, bytes, *sniff(bytes, shippedProfiles()).value(), 5);
    QCOMPARE(out.refusal, std::string());
    QVERIFY(!out.kept.lines.empty());
    std::size_t at = 0;
    for (const SettlementLine& line : out.kept.lines) {
        const std::size_t found = bytes.find(line.raw, at);
        QVERIFY2(found != std::string::npos, line.raw.c_str());
        at = found + line.raw.size();
        if (name.endsWith(QStringLiteral(".xml"))) {
            QVERIFY2(line.raw.starts_with("<Ntry>") && line.raw.ends_with("</Ntry>"), line.raw.c_str());
            const auto before = std::count(bytes.begin(), bytes.begin() + static_cast<std::ptrdiff_t>(found), '\n');
            QCOMPARE(line.physicalLine, before + 1);
        }
    }
}

void ReadersTest::recordsOfOneLineKeepTheirOwnBytes()
{
    const std::string first = "16,142,500,Z,R\xCB,,A/ 88,B/", second = " 16,142,100,Z,,,/\n";
    const std::string bytes = "01,B,S,260305,2200,1,,,2/\n02,S,B,1,260305,,USD,2/\n03,7,USD,,,,/\n" + first + second
                              + "49,600,5/\n98,600,1,7/\n99,600,1,9/\n";
    const auto asUtf16 = [](const std::string& latin1) {
        std::string wide;
        for (const char c : latin1)
            wide += {c, '\0'};
        return wide;
    };
    for (const bool isWide : {false, true}) {
        Reading out;
        readIn(out, isWide ? "\xFF\xFE" + asUtf16(bytes) : bytes, *shippedProfile("bai2"), 5);
        QCOMPARE(out.kept.lines.size(), 2U);
        QCOMPARE(out.kept.lines[0].raw, isWide ? asUtf16(first) : first);
        QCOMPARE(out.kept.lines[1].raw, isWide ? asUtf16(second) : second);
    }
}

void ReadersTest::everyRecordIsGivenOnce()
{
    const std::string bytes = settlementFile("tekil-bank-bad-rows.csv");
    const Reading out = readAs("tekil-bank", bytes);
    QCOMPARE(out.refusal, std::string());
    // Ten records: a header, one line, seven rejects, a trailer; the line with a break inside takes two.
    QCOMPARE(out.kept.lines.size() + out.kept.skips.size() + out.kept.rejects.size(), std::size_t(10));
    QCOMPARE(out.kept.rejects.size(), std::size_t(7));
    QCOMPARE(out.kept.lines.front().physicalLine, 9);
    for (const RejectedRecord& reject : out.kept.rejects)
        QVERIFY(!reject.why.empty() && !reject.raw.empty() && reject.physicalLine > 1);
    QCOMPARE(out.proof, ProofState::Proved);
}

void ReadersTest::equalRowsStayTwo()
{
    const Reading out = readAs("tekil-bank",
                               kBankHeader + charge(1) + charge(1) + "trailer,2026-03-05,2,,20.00,TRY,\n");
    QCOMPARE(out.kept.lines.size(), std::size_t(2));
    QCOMPARE(out.proof, ProofState::Proved);
    QCOMPARE(out.completeness, Completeness::Complete);
}

void ReadersTest::aFileTellsWhatItCovers()
{
    const auto read = [](const std::string& first, const std::string& second = {}, int cutOffMinute = 0) {
        Profile profile = *shippedProfile("tekil-bank");
        profile.dayZone = "Europe/Istanbul";
        profile.cutOffMinute = cutOffMinute;
        std::string bytes = kBankHeader + charge(1) + "trailer," + first + ",1,,10.00,TRY,\n";
        if (!second.empty())
            bytes += "trailer," + second + ",0,,0,JPY,\n";
        const MemoryFile file(bytes);
        return readFile(file.fd(), {.profile = &profile, .limits = {}}).value();
    };
    const auto instant = [](const char* text) {
        return utcUs(readTime(text, std::string("yyyy-MM-ddTHH:mm")).value(), 0);
    };
    const FileReport day = read("2026-03-05");
    QVERIFY(acceptable(day));
    QVERIFY((day.period == Interval{instant("2026-03-04T21:00"), instant("2026-03-05T21:00")}));
    const FileReport toEleven = read("2026-03-05", {}, 23 * 60);
    QVERIFY((toEleven.period == Interval{instant("2026-03-04T20:00"), instant("2026-03-05T20:00")}));
    const FileReport hour = read("2026-03-05T14:00:00Z/2026-03-05T18:00:00.000+03:00");
    QVERIFY((hour.period == Interval{instant("2026-03-05T14:00"), instant("2026-03-05T15:00")}));
    // What the file says of itself has to be one thing, and its lines have to lie in it.
    const auto wrong = [](const FileReport& report) { return acceptable(report).error().detail; };
    QVERIFY(wrong(read("2026-03-06")).find("line 2: a line is outside the file's period") == 0);
    QVERIFY(wrong(read("2026-03-05T14:00:00Z/2026-03-05T14:07:09Z")).find("line 2: a line is outside") == 0);
    QVERIFY(wrong(read("2026-03-05", "2026-03-06")).find("line 4: the file declares two different periods") == 0);
    QVERIFY(wrong(read("yesterday")).find("neither a day nor an interval") != std::string::npos);
    QVERIFY(wrong(read("2026-03-05T14:00:00Z/2026-03-05T13:00:00Z")).find("ends before") != std::string::npos);
}

void ReadersTest::anUnclosedQuoteRefusesTheFile()
{
    const Reading out = readAs("tekil-bank", kBankHeader + charge(1) + "charge,\"BNK-2,op\n" + charge(3));
    QCOMPARE(out.refusal, std::string("line 3: a quotation mark is not closed before the end of the file"));
}

void ReadersTest::mixedCharsetsAreRefused()
{
    const std::string utf8 = "05.03.2026;Açıklama;1;;1,00;1,00\n", latin = "05.03.2026;A\xE7;2;;1,00;2,00\n";
    const std::string header = "Tarih;A\xC3\xA7\xC4\xB1klama;Dekont No;Bor\xC3\xA7;Alacak;Bakiye\n";
    QVERIFY(readAs("tr-account", header + utf8).refusal.empty());
    QCOMPARE(readAs("tr-account", header + utf8 + latin).refusal, std::string("line 3: the text is not valid utf-8"));
}

void ReadersTest::endlessInputHasABound_data()
{
    QTest::addColumn<QByteArray>("profile");
    QTest::addColumn<QByteArray>("start");
    QTest::addColumn<QByteArray>("more");
    const auto row = [](const char* profile, const QByteArray& start, const QByteArray& more) {
        QTest::newRow(qPrintable(QString::fromUtf8(profile) + QString::fromUtf8(more.left(8))))
            << QByteArray(profile) << start << more;
    };
    const QByteArray header(kBankHeader);
    row("tekil-bank", header, "x");
    row("tekil-bank", header + "\"", "x\n");
    row("iso20022", "<Document><BkToCstmrStmt><Stmt a=\"", "x");
    row("iso20022", "<Document><BkToCstmrStmt><Stmt>", "text ");
    row("iso20022", "<Document><BkToCstmrStmt><Stmt>", "<a>");
    row("iso20022", "<!DOCTYPE a [", "<!-- -->");
    row("iso20022", "<Document><BkToCstmrStmt><Stmt><Ntry><NtryDtls>", "<TxDtls></TxDtls>");
    row("mt940", ":20:A\n:25:B\n:86:", "text\n");
    row("bai2", "01,a\n", "88,1\n");
}

void ReadersTest::endlessInputHasABound()
{
    QFETCH(QByteArray, profile);
    QFETCH(QByteArray, start);
    QFETCH(QByteArray, more);
    Kept kept;
    Keeping keeping(kept);
    Proof proof;
    const auto reader = makeReader(*shippedProfile(profile.toStdString()), keeping, proof);
    std::string piece;
    while (piece.size() < 65'536)
        piece += more.toStdString();
    auto done = reader->read(start.toStdString());
    constexpr int kPieces = 1'200; // far more than any bound
    int fed = 0;
    for (; done && fed < kPieces; ++fed)
        done = reader->read(piece);
    QVERIFY2(!done, "it takes whatever comes");
    QVERIFY(done.error().detail.starts_with("line "));
}

void ReadersTest::reversalsOfCreditsAreDebits()
{
    const Reading out = readAs("mt940", settlementFile("mt940.sta"));
    QCOMPARE(out.refusal, std::string());
    QCOMPARE(out.kept.lines.size(), std::size_t(5));
    const std::int64_t expected[] = {25'050, -5'000, 1'000, -50, -1'000};
    for (std::size_t i = 0; i < 5; ++i)
        QCOMPARE(out.kept.lines[i].gross->minor(), expected[i]);
    QCOMPARE(out.proof, ProofState::Proved);
    QCOMPARE(out.kept.lines[0].refs.endToEnd, std::string("op-1"));
    QCOMPARE(out.kept.lines[4].valueDate, std::string("2025-12-31"));
    QCOMPARE(out.kept.lines[4].bookingDate, std::string("2026-01-01"));
}

// A payout may be named by any part of a collective entry; where charges lie between them, the entry is what moved.
void ReadersTest::partsOfAnEntryKeepTheirReferences()
{
    const Reading out = readAs("iso20022", settlementFile("camt053-charges.xml"));
    const SettlementLine& entry = out.kept.lines.front();
    QCOMPARE(entry.gross->decimal(), std::string("429.56"));
    for (const char* word : {"op-1", "T1", "PAYOUT-778"})
        QVERIFY2(entry.narrative.find(word) != std::string::npos, word);
    const auto told = std::count_if(out.findings.begin(), out.findings.end(), [](const Finding& finding) {
        return finding.holds && finding.what.text == "an entry of 429.56 has details that total 432.06";
    });
    QCOMPARE(told, 1);
    QCOMPARE(out.proof, ProofState::Proved);
}

void ReadersTest::noEntityIsExpandedAndNoDtdRead()
{
    const std::string dtd = settlementFile("camt053-dtd.xml");
    QCOMPARE(readAs("iso20022", dtd).refusal, std::string("line 2: the document has a DTD, which is not allowed"));
    std::string entity = settlementFile("camt053-02.xml");
    entity.replace(entity.find(">S1<"), 4, ">&x;<");
    QVERIFY(readAs("iso20022", entity).refusal.starts_with("line 6: "));
}

void ReadersTest::contentAfterTheXmlDocumentIsRefusedWhereverABlockEnds()
{
    std::string document = settlementFile("camt053-02.xml");
    document.erase(document.rfind('>') + 1);
    const std::pair<std::string, bool> tails[] = {{"", true},
                                                  {"\r\n\r\n", true},
                                                  {"\n<!-- end -->\n", true},
                                                  {":", false},
                                                  {"\n<Documen", false},
                                                  {"\n<!-- cut", false},
                                                  {"<Document/>", false},
                                                  {"\n<?xml version=\"1.0\"?><Document/>", false}};
    for (const auto& [tail, isAccepted] : tails)
        for (std::size_t block = document.size() - 1; block <= document.size() + tail.size(); ++block) {
            Reading out;
            readIn(out, document + tail, *shippedProfile("iso20022"), block);
            QVERIFY2(out.refusal.empty() == isAccepted,
                     (tail + " in blocks of " + std::to_string(block) + ": " + out.refusal).c_str());
        }
    const std::string refusal = readAs("iso20022", document + "<Document>" + std::string(2'000'000, ' ')).refusal;
    QVERIFY2(refusal.find("invalid XML") != std::string::npos, refusal.c_str());
}

void ReadersTest::sumsThatDoNotFitContradict()
{
    const std::string most = "92233720368547758.07";
    const Reading out = readAs("tekil-bank",
                               kBankHeader + charge(1, most) + charge(2, most) + "trailer,2026-03-05,2,,-0.02,TRY,\n");
    QCOMPARE(out.proof, ProofState::Contradicted);
}

void ReadersTest::aProfileIsReadStrictly_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QByteArray>("says");
    const auto row = [](const char* text, const char* says) {
        QTest::newRow(says) << QByteArray(text) << QByteArray(says);
    };
    row("titel = \"x\"", "line 1: \"titel\" is not a known setting");
    row("title = 5", "title has the wrong type");
    row("zone = \"Mars/Olympus\"", "not a time zone");
    row("separator = \"ab\"", "separator must be");
    row("[number]\ndecimal = \",\"\ngrouping = \",\"", "must differ");
    row("[columns]\nrequired = [\"grosz\"]", "there is no column \"grosz\"");
    row("[kinds]\nsold = \"x\"", "\"sold\" is not a line kind");
    row("[kinds]\nsale = \"x\"\nrefund = \"X\"", "is listed under two kinds");
    row("[columns]\nrequired = [\"gross\"]\ngross = \"a\"", "set currency");
    row("currency = \"TL\"", "\"TL\" is not a currency");
    row("cut_off = \"24:00\"", "cut_off must be a time of day");
    row("[[control]]\nact = \"total\"", "a control needs");
    row("a = ", "line 1");
}

void ReadersTest::aProfileIsReadStrictly()
{
    QFETCH(QByteArray, text);
    QFETCH(QByteArray, says);
    const auto profile = readProfile(text.toStdString(), "mine");
    QVERIFY(!profile);
    QVERIFY2(profile.error().detail.find(says.toStdString()) != std::string::npos, profile.error().detail.c_str());
}

void ReadersTest::shippedProfilesAreWhole()
{
    for (const char* name :
         {"tekil-bank", "tr-pos", "tr-account", "vakifbank-pos", "garanti-pos", "param", "iyzico", "adyen-settlement",
          "stripe-balance", "paypal-stl", "checkout-breakdown", "iso20022", "mt940", "mt942", "bai2"})
        QVERIFY2(shippedProfile(name) != nullptr, name);
    for (const Profile& profile : shippedProfiles())
        QVERIFY2(!profile.title.empty(), profile.name.c_str());
}

TEKIL_TEST(ReadersTest)
#include "readers_test.moc"
