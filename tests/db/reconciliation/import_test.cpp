// Settlement files on their way in: what is new is stored once, whatever comes again, and a file that does not hold to
// what it says of itself counts for nothing.
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <sys/resource.h>
#include <zlib.h>

#include <fstream>

using namespace tekil;
using namespace tekil::test;
using reconciliation::ImportState;

namespace {

std::string gzip(const std::string& text)
{
    constexpr int kGzip = 16;
    z_stream stream{};
    std::string out(text.size() + 1'000, '\0');
    if (deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, MAX_WBITS + kGzip, MAX_MEM_LEVEL, Z_DEFAULT_STRATEGY) != Z_OK)
        qFatal("zlib");
    stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
    stream.avail_in = static_cast<uInt>(text.size());
    stream.next_out = reinterpret_cast<Bytef*>(out.data());
    stream.avail_out = static_cast<uInt>(out.size());
    if (deflate(&stream, Z_FINISH) != Z_STREAM_END)
        qFatal("zlib");
    out.resize(stream.total_out);
    deflateEnd(&stream);
    return out;
}

// An extract without any reference: only what is paid tells its rows apart.
std::string posExtract(const std::vector<std::string>& amounts)
{
    std::string text = "İşlem Tarihi;İşlem Tipi;Tutar\n";
    for (const std::string& amount : amounts)
        text += "05.03.2026 10:00;Satış;" + amount + "\n";
    return text;
}

} // namespace

class ImportTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_books = std::make_unique<SettlementBooks>(); }
    void cleanup() { QCOMPARE(m_books->complaints(), std::string()); }

    void theSameContentAgainChangesNothing();
    void aLongerFileAddsOnlyItsNewLines();
    void equalLinesAreAsManyPayments();
    void fromTwoDesksAtOnceEachLineIsStoredOnce();
    void aKnownLineWithOtherMoneyIsACaseAndStaysAsItWas();
    void aFileWhoseProofFailsIsKeptAsideWhole();
    void whatCannotBeReadIsKeptWhereTheRestProvesItself();
    void aPreviewTellsTheSameAndLeavesNothing();
    void whoseFileItIsIsToldByItsPaymentsOrHasToBeNamed();
    void aFileOfStrangersIsRefused();
    void aLocalBackendYieldsToPayments();

private:
    std::vector<BankLine> lines(int from, int to)
    {
        std::vector<BankLine> out;
        for (int i = from; i <= to; ++i) {
            if (!m_paid.contains(i))
                m_paid[i] = m_books->pay("i" + std::to_string(i), 1'000 + i);
            out.push_back(SettlementBooks::lineOf(m_paid[i], "CAP-i" + std::to_string(i)));
        }
        return out;
    }

    std::unique_ptr<SettlementBooks> m_books;
    std::map<int, Wanted> m_paid;
};

void ImportTest::theSameContentAgainChangesNothing()
{
    m_paid.clear();
    const std::string content = bankFile(lines(1, 3));
    const auto first = m_books->import(content);
    QCOMPARE(first.state, ImportState::Imported);
    QCOMPARE(first.provider, std::string("bank"));
    QCOMPARE(first.inserted, 3);
    QCOMPARE(first.matches, (SettlementBooks::Counts{{"R3", 3}}));
    QCOMPARE(first.file.read, first.inserted + first.alreadyKnown + first.file.skipped + first.file.rejected);
    for (const std::string& again : {content, gzip(content)}) {
        const auto known = m_books->import(again, {.name = "/home/somebody/copy of day.csv"});
        QCOMPARE(known.state, ImportState::KnownContent);
        QCOMPARE(known.fileId, first.fileId);
        QVERIFY(known.known.starts_with("day.csv, 2"));
    }
    QCOMPARE(m_books->count("settlement_file"), std::string("1"));
    QCOMPARE(m_books->count("settlement_line"), std::string("3"));
    QCOMPARE(m_books->apply(), std::string());
}

void ImportTest::aLocalBackendYieldsToPayments()
{
    m_paid.clear();
    m_books->importLines(lines(1, 1));
    const db::Rows backend = must(m_books->importer.exec("select pg_backend_pid(), inet_server_addr() is null"));
    if (!backend.boolean(0, 1))
        QSKIP("the server is not on a local socket");
    QCOMPARE(getpriority(PRIO_PROCESS, static_cast<id_t>(backend.int64(0, 0))), 10);
    std::ifstream file("/proc/" + std::to_string(backend.int64(0, 0)) + "/autogroup");
    if (std::string group; std::getline(file, group)) // missing in a kernel without autogroups
        QVERIFY2(group.ends_with(" nice 10"), group.c_str());
}

void ImportTest::aLongerFileAddsOnlyItsNewLines()
{
    m_paid.clear();
    m_books->importLines(lines(1, 4));
    // From the middle of the last export on: what overlaps is known by each line.
    const auto next = m_books->importLines(lines(3, 6));
    QCOMPARE(next.inserted, 2);
    QCOMPARE(next.alreadyKnown, 2);
    QCOMPARE(next.knownFrom.size(), std::size_t(1));
    QVERIFY(next.knownFrom.begin()->first.starts_with("day.csv, 2"));
    QCOMPARE(next.knownFrom.begin()->second, 2);
    QCOMPARE(next.matches, (SettlementBooks::Counts{{"R3", 2}}));
    QCOMPARE(m_books->count("settlement_line"), std::string("6"));
    QCOMPARE(m_books->count("settlement_match"), std::string("6"));
    QCOMPARE(m_books->cases(), std::string());
}

void ImportTest::equalLinesAreAsManyPayments()
{
    const auto two = m_books->import(posExtract({"149,90", "149,90"}));
    QCOMPARE(two.inserted, 2);
    const auto three = m_books->import(posExtract({"149,90", "149,90", "149,90"}));
    QCOMPARE(three.inserted, 1);
    QCOMPARE(three.alreadyKnown, 2);
    QCOMPARE(m_books->sql("select string_agg(occurrence::text, ',' order by line_id) from tekil.settlement_line"),
             std::string("1,2,3"));
    // Three charges that are none of ours are three cases, however much alike they are.
    QCOMPARE(m_books->apply(), std::string("3 unexpected_charge"));
    QCOMPARE(m_books->sql("select count(*) || ' ' || min(at_risk_minor) from tekil.reconciliation_case"),
             std::string("3 14990"));
}

void ImportTest::fromTwoDesksAtOnceEachLineIsStoredOnce()
{
    m_paid.clear();
    const std::vector<BankLine> all = lines(1, 8);
    const std::string older = bankFile({all.begin(), all.begin() + 6}), newer = bankFile({all.begin() + 2, all.end()});
    const std::string same = bankFile(all);
    auto other = must(reconciliation::connectForImport(m_books->database.dsn("tekil_engine")));
    const auto both = [&](const std::string& one, const std::string& two) {
        auto first = inThread([&] { return must(SettlementBooks::importWith(other, one)); });
        const auto second = m_books->import(two);
        return std::pair(first.get(), second);
    };
    const auto [left, right] = both(older, newer);
    QCOMPARE(left.inserted + right.inserted, 8);
    QCOMPARE(left.alreadyKnown + right.alreadyKnown, 4);
    const auto [one, two] = both(same, same);
    QVERIFY((one.state == ImportState::KnownContent) != (two.state == ImportState::KnownContent));
    QCOMPARE(one.inserted + two.inserted, 0);
    QCOMPARE(m_books->count("settlement_line"), std::string("8"));
    QCOMPARE(m_books->count("settlement_match"), std::string("8"));
}

void ImportTest::aKnownLineWithOtherMoneyIsACaseAndStaysAsItWas()
{
    m_paid.clear();
    std::vector<BankLine> told = lines(1, 2);
    m_books->importLines(told);
    told[1].amountMinor += 500;
    for (const char* invoice : {"", "x"}) { // told twice, in files of other content
        told[0].invoice = invoice;
        const auto corrected = m_books->importLines(told);
        QCOMPARE(corrected.inserted, 0);
        QVERIFY(corrected.consequences.at("corrected_line") >= 1);
        m_books->apply();
    }
    QCOMPARE(m_books->sql("select amount_minor from tekil.settlement_line order by line_id desc limit 1"),
             std::to_string(told[1].amountMinor - 500));
    QCOMPARE(
        m_books->sql("select count(*) from tekil.reconciliation_case where kind = 'corrected_line' and operation_id = '"
                     + told[1].operation + "'"),
        std::string("1"));
    QCOMPARE(m_books->sql(
                 "select facts -> 'correction' ->> 'amountMinor' from tekil.reconciliation_case where operation_id = '"
                 + told[1].operation + "'"),
             std::to_string(told[1].amountMinor));
}

void ImportTest::aFileWhoseProofFailsIsKeptAsideWhole()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    std::string content = bankFile({SettlementBooks::lineOf(unknown, "B-1")});
    content.replace(content.find(",1,,50.00"), 9, ",2,,50.00");
    const auto first = m_books->import(content);
    QCOMPARE(first.state, ImportState::Quarantined);
    QCOMPARE(first.why, std::string("line 3: count TRY: declared 2, calculated 1"));
    QCOMPARE(first.whyJson.value_or(""),
             std::string(R"({"code":"at_line","args":["3",{"code":"total_mismatch","args":[)"
                         R"({"code":"count_in","args":["TRY"]},"2","1"]}]})"));
    QCOMPARE(m_books->import(content).fileId, first.fileId);
    QCOMPARE(m_books->count("settlement_line"), std::string("0"));
    QCOMPARE(m_books->apply(), std::string());
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
}

void ImportTest::whatCannotBeReadIsKeptWhereTheRestProvesItself()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    std::string content = bankFile({SettlementBooks::lineOf(unknown, "B-1")});
    const std::string bad = "charge,B-2,,,1.001,TRY,2026-03-05T14:07:09Z\n";
    content.insert(content.find("trailer"), bad);
    const auto report = m_books->import(content);
    QCOMPARE(report.state, ImportState::Imported);
    QCOMPARE(report.file.rejected, 1);
    QCOMPARE(m_books->sql("select physical_line || ' ' || convert_from(raw, 'UTF8') from tekil.settlement_reject"),
             "3 " + bad);
    QCOMPARE(m_books->sql(
                 "select reason ->> 'code' || ' ' || (reason #>> '{args,1,args,2,code}') from tekil.settlement_reject"),
             std::string("in_column amount_too_precise"));
    QCOMPARE(m_books->apply(), std::string("1 charged"));
}

void ImportTest::aPreviewTellsTheSameAndLeavesNothing()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    const std::string content = bankFile({SettlementBooks::lineOf(unknown, "B-1"), {"B-2", "", 700}});
    const auto preview = m_books->import(content, {.preview = true});
    for (const char* table : {"settlement_file", "settlement_line", "settlement_match", "settlement_consequence"})
        QCOMPARE(m_books->count(table), std::string("0"));
    const auto real = m_books->import(content);
    QCOMPARE(preview.inserted, real.inserted);
    QCOMPARE(preview.matches, real.matches);
    QCOMPARE(preview.consequences, real.consequences);
    QCOMPARE(m_books->apply(), SettlementBooks::told(preview.consequences));
}

void ImportTest::whoseFileItIsIsToldByItsPaymentsOrHasToBeNamed()
{
    m_books->sql(
        "insert into tekil.provider (name, base_url, can_idempotent, can_inquiry) values ('other', 'http://other', "
        "true, true)");
    QCOMPARE(m_books->importLines({SettlementBooks::lineOf(m_books->paid, "CAP-1")}).provider, std::string("bank"));
    const std::string strange = bankFile({{"X-1", "", 100}});
    const auto refused = m_books->tryImport(strange);
    QVERIFY(!refused);
    QVERIFY(refused.error().detail.ends_with("one of: bank, other"));
    QVERIFY(m_books->tryImport(strange, {.provider = "nobody"}).error().detail.find("\"nobody\"") != std::string::npos);
    QCOMPARE(m_books->import(strange, {.provider = "other"}).provider, std::string("other"));
    m_books->sql("update tekil.provider set settlement_profile = 'tekil-bank' where name = 'other'");
    // The first one may write so too, and also a file that names no payment proves that some were not charged.
    QVERIFY(!m_books->tryImport(bankFile({{"X-2", "", 100}})));
    QVERIFY(!m_books->tryImport(bankFile({})));
    const std::string ours = bankFile({SettlementBooks::lineOf(m_books->paid, "CAP-2")});
    const auto misnamed = m_books->tryImport(ours, {.provider = "other"});
    QVERIFY(!misnamed);
    QCOMPARE(misnamed.error().detail, std::string("the file's payments belong to a provider other than other"));
    m_books->sql("update tekil.provider set settlement_profile = 'tr-pos' where name = 'bank'");
    QCOMPARE(m_books->importLines({{"X-2", "", 100}}).provider, std::string("other"));
}

void ImportTest::aFileOfStrangersIsRefused()
{
    std::vector<BankLine> strangers;
    for (int i = 0; i < 1'000; ++i)
        strangers.push_back({"X-" + std::to_string(i), Uuid::next().text(), 100});
    const auto refused = m_books->tryImport(bankFile(strangers));
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, ErrorCode::Refused);
    QCOMPARE(m_books->count("settlement_file"), std::string("0"));
    strangers.push_back(SettlementBooks::lineOf(m_books->paid, "CAP-1"));
    QCOMPARE(m_books->importLines(strangers).inserted, 1'001);
}

TEKIL_TEST(ImportTest)
#include "import_test.moc"
