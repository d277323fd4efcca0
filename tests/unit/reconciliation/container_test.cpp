// Files around lines: gzip and zip within limits, and what they cannot do.
#include "tests/support/test_main.h"
#include "tests/unit/reconciliation/reading.h"

#include <QTemporaryDir>
#include <QTest>
#include <sys/stat.h>
#include <zip.h>
#include <zlib.h>

using namespace tekil;
using namespace tekil::reconciliation;
using namespace tekil::test;

namespace {

std::string gzipped(std::string_view bytes)
{
    z_stream stream{};
    constexpr int kGzip = 16;
    deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, MAX_WBITS + kGzip, 9, Z_DEFAULT_STRATEGY);
    std::string out(deflateBound(&stream, bytes.size()), '\0');
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
    stream.avail_in = static_cast<uInt>(bytes.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    deflate(&stream, Z_FINISH);
    out.resize(stream.total_out);
    deflateEnd(&stream);
    return out;
}

std::string zipped(const std::vector<std::pair<std::string, std::string>>& files, const char* password = nullptr)
{
    const QTemporaryDir folder;
    const std::string path = folder.filePath(QStringLiteral("a.zip")).toStdString();
    int error = 0;
    zip_t* archive = zip_open(path.c_str(), ZIP_CREATE, &error);
    for (const auto& [name, bytes] : files) {
        zip_source_t* source = zip_source_buffer(archive, bytes.data(), bytes.size(), 0);
        const auto index = zip_file_add(archive, name.c_str(), source, ZIP_FL_OVERWRITE);
        if (password)
            zip_file_set_encryption(archive, static_cast<zip_uint64_t>(index), ZIP_EM_AES_256, password);
    }
    zip_close(archive);
    return bytesOf(path);
}

std::string statement(const std::string& reference, const std::string& amount, const std::string& closing)
{
    return ":20:S\n:25:DE02\n:28C:1\n:60F:C260309EUR0,00\n:61:2603090309C" + amount + "NTRFNONREF//" + reference
           + "\n:62F:C260309EUR" + closing + "\n";
}

struct Answer {
    std::string refusal;
    FileReport report;
};

Answer answerFor(std::string_view bytes, const ContainerLimits& limits = {})
{
    const MemoryFile file(bytes);
    auto report = readFile(file.fd(), {.limits = limits});
    return report ? Answer{"", std::move(*report)} : Answer{report.error().detail, {}};
}

} // namespace

class ContainerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void packedFilesAreReadAsThePlainOne();
    void gzipMembersFollowEachOther();
    void whatIsDamagedOrCutIsRefused();
    void bombsAreRefused();
    void unreadableArchivesAreRefused();
    void membersAreReadInNameOrderAsOneFile();
    void anArchiveIsAsWeakAsItsWeakestMember();
    void membersNeedTheSameProfile();
    void aNameInAnArchiveLeadsNowhere();
    void onlyRegularFilesAreRead();
};

void ContainerTest::packedFilesAreReadAsThePlainOne()
{
    const std::string plain = settlementFile("tekil-bank.csv");
    const Answer one = answerFor(plain), two = answerFor(gzipped(plain)), three = answerFor(zipped({{"a.csv", plain}}));
    QCOMPARE(one.refusal, std::string());
    QCOMPARE(two.refusal, std::string());
    QCOMPARE(three.refusal, std::string());
    QCOMPARE(two.report.container, ContainerKind::Gzip);
    QCOMPARE(three.report.container, ContainerKind::Zip);
    QCOMPARE(three.report.member, std::string("a.csv"));
    QVERIFY(one.report.contentSha256 == two.report.contentSha256);
    QVERIFY(one.report.contentSha256 == three.report.contentSha256);
    QVERIFY(one.report.fileSha256 != two.report.fileSha256);
    QVERIFY(one.report.fileSha256 == sha256(plain));
    QCOMPARE(two.report.lines, 3);
    QCOMPARE(three.report.proof, ProofState::Proved);
}

void ContainerTest::gzipMembersFollowEachOther()
{
    const std::string plain = settlementFile("tekil-bank.csv");
    const Answer answer = answerFor(gzipped(plain.substr(0, 100)) + gzipped(plain.substr(100)));
    QCOMPARE(answer.refusal, std::string());
    QCOMPARE(answer.report.lines, 3);
}

void ContainerTest::whatIsDamagedOrCutIsRefused()
{
    const std::string plain = settlementFile("tekil-bank.csv");
    std::string packed = gzipped(plain);
    QVERIFY(answerFor(packed.substr(0, packed.size() - 4)).refusal.find("truncated") != std::string::npos);
    packed[packed.size() - 6] ^= 1; // in its checksum
    QVERIFY(answerFor(packed).refusal.find("damaged") != std::string::npos);
    std::string archive = zipped({{"a.csv", plain}});
    QVERIFY(!answerFor(archive.substr(0, archive.size() - 10)).refusal.empty());
    archive[60] ^= 0x55;
    QVERIFY(!answerFor(archive).refusal.empty());
}

void ContainerTest::bombsAreRefused()
{
    std::string zeros = settlementFile("tekil-bank.csv");
    while (zeros.size() < 32'000'000)
        zeros += std::string(1'000, ' ') + "\n";
    const std::string packed = gzipped(zeros);
    QVERIFY(packed.size() < 150'000);
    QVERIFY(answerFor(packed).refusal.find("times its size") != std::string::npos);
    QVERIFY(answerFor(zipped({{"a.csv", zeros}})).refusal.find("times its size") != std::string::npos);
    const ContainerLimits small{.unpackedBytes = 100};
    QVERIFY(answerFor(gzipped(settlementFile("tekil-bank.csv")), small).refusal.find("larger than 100")
            != std::string::npos);
    QVERIFY(answerFor(settlementFile("tekil-bank.csv"), {.fileBytes = 100}).refusal.find("larger than 100")
            != std::string::npos);
}

void ContainerTest::membersAreReadInNameOrderAsOneFile()
{
    const std::string first = statement("A1", "10,00", "10,00"), second = statement("A2", "25,00", "25,00");
    const FileReport report
        = answerFor(zipped({{"b.sta", second}, {"__MACOSX/._b.sta", "x"}, {"a.sta", first}})).report;
    QCOMPARE(report.lines, 2);
    QCOMPARE(report.sums.at("EUR").gross, 3'500);
    QCOMPARE(report.proof, ProofState::Proved);
    QVERIFY(acceptable(report));
    QCOMPARE(report.firstLines.at(0).gross->minor(), 1'000);
    QVERIFY(report.firstLines.at(1).record > report.firstLines.at(0).record);
    QCOMPARE(report.members.at(1).name, std::string("b.sta"));
    QVERIFY(report.findings.back().what.text.starts_with("b.sta: "));
    QVERIFY(answerFor(zipped({{"1", second}, {"2", first}})).report.contentSha256 == report.contentSha256);
    QVERIFY(answerFor(zipped({{"a.sta", first}, {"d/.DS_Store", "x"}})).report.contentSha256 == sha256(first));
}

void ContainerTest::anArchiveIsAsWeakAsItsWeakestMember()
{
    const auto why = [](const FileReport& report) {
        const auto sound = acceptable(report);
        return sound ? std::string() : sound.error().detail;
    };
    const FileReport wrong = answerFor(zipped({{"a.sta", statement("A1", "10,00", "10,00")},
                                               {"b.sta", statement("A2", "25,00", "26,00")}}))
                                 .report;
    QCOMPARE(wrong.proof, ProofState::Contradicted);
    QVERIFY(why(wrong).find("b.sta: ") != std::string::npos);

    const std::string rows = "İşlem Tarihi;İşlem Tipi;Sipariş No;Brüt Tutar\n09.03.2026;Satış;1;10,00\n";
    const std::string proved = rows + "Toplam;;;10,00\n";
    QCOMPARE(answerFor(proved).report.proof, ProofState::Proved);
    const FileReport mixed = answerFor(zipped({{"a.csv", proved}, {"b.csv", rows}})).report;
    QCOMPARE(mixed.proof, ProofState::Unproved);
    QCOMPARE(why(mixed), std::string());
    const FileReport lossy = answerFor(zipped({{"a.csv", proved}, {"b.csv", rows + "09.03.2026;Satış;2;x\n"}})).report;
    QVERIFY(why(lossy).find("b.csv: ") != std::string::npos);
}

void ContainerTest::membersNeedTheSameProfile()
{
    const std::string first = statement("A1", "10,00", "10,00");
    QVERIFY(answerFor(zipped({{"a.sta", first}, {"b.csv", settlementFile("tekil-bank.csv")}}))
                .refusal.find("a.sta (mt940) and b.csv (tekil-bank)")
            != std::string::npos);
    QVERIFY(answerFor(zipped({{"a.sta", first}, {"notes.txt", "hello"}})).refusal.starts_with("notes.txt: "));
}

void ContainerTest::unreadableArchivesAreRefused()
{
    const std::string plain = settlementFile("tekil-bank.csv");
    QVERIFY(answerFor(zipped({{"a/", ""}})).refusal.find("no files") != std::string::npos);
    std::vector<std::pair<std::string, std::string>> many;
    for (int i = 0; i < 2'001; ++i)
        many.emplace_back("f" + std::to_string(i) + "/", "");
    QVERIFY(answerFor(zipped(many)).refusal.find("2001 entries") != std::string::npos);
    QVERIFY(answerFor(zipped({{"[Content_Types].xml", "<x/>"}})).refusal.find("xlsx") != std::string::npos);
    QVERIFY(answerFor(zipped({{"a.csv", plain}}, "secret")).refusal.find("password") != std::string::npos);
    QVERIFY(!answerFor(zipped({{"a.zip", zipped({{"a.csv", plain}})}})).refusal.empty());
    QVERIFY(!answerFor(gzipped(gzipped(plain))).refusal.empty());
}

void ContainerTest::aNameInAnArchiveLeadsNowhere()
{
    const QTemporaryDir folder;
    const std::string outside = folder.filePath(QStringLiteral("outside.csv")).toStdString();
    const std::string plain = settlementFile("tekil-bank.csv");
    for (const std::string& name :
         {"../../../../../../../.." + outside, outside, std::string("a/../../b.csv"), std::string("..\\b.csv")})
        QCOMPARE(answerFor(zipped({{name, plain}})).refusal,
                 std::string("the zip archive has a path that points outside it"));
    QVERIFY(access(outside.c_str(), F_OK) != 0);
    QCOMPARE(answerFor(zipped({{"2026/a..b.csv", plain}})).report.lines, 3);
}

void ContainerTest::onlyRegularFilesAreRead()
{
    const int directory = open("/", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const auto refused = readFile(directory, {});
    close(directory);
    QVERIFY(!refused);
    QCOMPARE(refused.error().detail, std::string("this is not a regular file"));
    QCOMPARE(answerFor("").refusal, std::string("the file is empty"));
}

TEKIL_TEST(ContainerTest)
#include "container_test.moc"
