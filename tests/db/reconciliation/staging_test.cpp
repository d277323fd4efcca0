// A large file is imported in many transactions, and nobody sees any of it before the last one.
#include "core/reconciliation/import/import_transaction.h"
#include "tests/db/reconciliation/bank_account.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <future>
#include <set>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;
using reconciliation::ImportOptions;
using reconciliation::ImportPhase;
using reconciliation::ImportProgress;
using reconciliation::ImportState;

namespace {

// A hash of each table and view that readers use.
const std::string kVisible = R"(
    select string_agg(relname || ' ' || md5(query_to_xml(
               format('select r::text from tekil.%I r order by 1', relname), true, true, '')::text), ', ' order by relname)
      from pg_class
     where relnamespace = 'tekil'::regnamespace and relkind in ('r', 'v') and relname !~ '_all$|^settlement_(turn|slice)$'
       and relname ~ '^(settlement|payout|deposit|statement|clearing|reconciliation|payment$|account$)')";

const std::string kHidden = R"(
    select sum((xpath('/row/n/text()', query_to_xml(
               format('select (select count(*) from tekil.%I) - (select count(*) from tekil.%I) as n', relname, left(relname, -4)),
               true, true, '')))[1]::text::int)
      from pg_class where relnamespace = 'tekil'::regnamespace and relkind = 'r' and relname ~ '_all$')";

// Two lines in each transaction. `halfWay` runs between the steps after all lines are stored.
ImportOptions staged(std::function<bool()> halfWay = [] { return true; })
{
    return {.provider = "bank",
            .goesOn =
                [halfWay = std::move(halfWay)](const ImportProgress& progress) {
                    return progress.phase != ImportPhase::Matching || halfWay();
                },
            .stepLines = 2};
}

} // namespace

class StagingTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_books = std::make_unique<SettlementBooks>(); }
    void cleanup() { QCOMPARE(m_books->complaints(), ""s); }

    void nothingIsVisibleBeforeTheLastTransaction();
    void aPreviewAndAFailedImportDeleteTheirRows();
    void aKilledImportCanBeRepeatedAtOnce();
    void anEngineDeletesAKilledImportButNotARunningOne();
    void overlappingFilesAtOnceCountOnce();
    void aStatementReplacesTheKilledOneOfAnotherProvider();
    void aHeldFileGivesWayOnlyToAFinishedImport();
    void nobodyElseMatchesWhatAStagedFileHasMatched();
    void linesAreMatchedAndMissedBeforeTheLastTransaction();
    void payoutsAndFeesAreSummedInSlices();

private:
    // Completed payments.
    std::vector<BankLine> paid(int count)
    {
        std::vector<BankLine> lines;
        for (int i = 0; i < count; ++i)
            lines.push_back(
                SettlementBooks::lineOf(m_books->pay("i" + std::to_string(i), 100 + i), "CAP-i" + std::to_string(i)));
        return lines;
    }
    void killHalfWay(const std::string& content)
    {
        auto doomed = must(reconciliation::connectForImport(m_books->database.dsn("tekil_engine")));
        const std::string kill = "select pg_terminate_backend(" + std::to_string(doomed.announcedPid()) + ", 30000)";
        const auto report = SettlementBooks::importWith(doomed, content,
                                                        staged([&] { return !m_books->sql(kill).empty(); }));
        if (report || m_books->sql(kHidden) == "0")
            qFatal("the import was not killed half-way");
    }

    std::unique_ptr<SettlementBooks> m_books;
};

void StagingTest::nothingIsVisibleBeforeTheLastTransaction()
{
    auto lines = paid(4);
    m_books->importLines({lines[0]});
    lines[1].operation.clear();
    lines.push_back(SettlementBooks::lineOf(m_books->unknown("u", 5'000), "B-7"));
    lines.push_back({"X-1", "", 77});
    const std::string entries = statementOf(
        {{"06.03.2026", "A 11", 100}, {"06.03.2026", "B 22", 200}, {"06.03.2026", "C 33", 300}});
    for (const auto& [content, outcomes] :
         {std::pair{bankFile(lines), "1 charged, 1 unexpected_charge"s}, std::pair{entries, ""s}}) {
        m_books->apply();
        const std::string before = m_books->sql(kVisible);
        std::set<std::string> seen;
        m_books->import(content, staged([&] {
                            seen.insert(m_books->apply() + m_books->complaints() + m_books->sql(kVisible)
                                        + (m_books->sql(kHidden) == "0" ? "nothing is committed" : ""));
                            return true;
                        }));
        QCOMPARE(seen, std::set{before});
        QCOMPARE(m_books->sql(kHidden), "0"s);
        QCOMPARE(m_books->apply(), outcomes);
    }
    QCOMPARE(m_books->count("settlement_line"), "9"s);
    QCOMPARE(m_books->count("settlement_match"), "5"s);
    QCOMPARE(m_books->count("deposit where is_counted"), "3"s);
}

void StagingTest::aPreviewAndAFailedImportDeleteTheirRows()
{
    const std::string content = bankFile(paid(5));
    const std::string before = m_books->sql(kVisible);
    ImportOptions preview = staged();
    preview.preview = true;
    QCOMPARE(m_books->import(content, preview).matches, (SettlementBooks::Counts{{"R3", 5}}));
    QCOMPARE(m_books->sql(kHidden), "0"s);

    ImportOptions failing = staged();
    failing.within = [](db::Transaction&, const reconciliation::ImportReport&) -> Result<void> {
        return Error{ErrorCode::LeaseLost, "lost"};
    };
    QCOMPARE(m_books->tryImport(content, failing).error().code, ErrorCode::LeaseLost);
    QCOMPARE(m_books->sql(kHidden), "0"s);
    QCOMPARE(m_books->sql(kVisible), before);
}

void StagingTest::aKilledImportCanBeRepeatedAtOnce()
{
    const std::string content = bankFile(paid(5));
    const std::string before = m_books->sql(kVisible);
    killHalfWay(content);
    QCOMPARE(m_books->sql(kVisible), before);
    QCOMPARE(m_books->complaints(), ""s);

    const auto again = m_books->import(content, staged());
    QCOMPARE(again.state, ImportState::Imported);
    QCOMPARE(again.inserted, 5);
    QCOMPARE(again.matches, (SettlementBooks::Counts{{"R3", 5}}));
    QCOMPARE(m_books->sql(kHidden), "0"s);
}

void StagingTest::anEngineDeletesAKilledImportButNotARunningOne()
{
    auto lines = paid(4);
    m_books->import(bankFile(lines),
                    staged([&] { return !must(reconciliation::discardAbandonedImport(m_books->engine)); }));
    const std::string before = m_books->sql(kVisible);
    lines.push_back({"X-1", "", 77});
    lines.push_back(SettlementBooks::lineOf(m_books->unknown("u", 5'000), "B-7"));
    const std::string withUnknown = m_books->sql(kVisible);
    QVERIFY(withUnknown != before);
    killHalfWay(bankFile(lines));

    int portions = 0;
    for (; must(reconciliation::discardAbandonedImport(m_books->engine)); ++portions)
        QCOMPARE(m_books->sql(kVisible), withUnknown);
    QVERIFY(portions > 1);
    QCOMPARE(m_books->sql(kHidden), "0"s);
    QCOMPARE(m_books->count("settlement_turn where staged_file_id is not null"), "0"s);
}

void StagingTest::overlappingFilesAtOnceCountOnce()
{
    const auto lines = paid(6);
    auto other = must(reconciliation::connectForImport(m_books->database.dsn("tekil_engine")));
    const std::string waits = "select count(*) from pg_stat_activity where query ~ 'pg_try_advisory_lock' and pid = "
                              + std::to_string(other.announcedPid());
    std::future<reconciliation::ImportReport> second;
    const auto first = m_books->import(
        bankFile({lines.begin(), lines.begin() + 4}), staged([&] {
            if (!second.valid())
                second = inThread([&] { return must(SettlementBooks::importWith(other, bankFile(lines), staged())); });
            return QTest::qWaitFor([&] { return m_books->sql(waits) == "1"; }, 30'000);
        }));
    const auto report = second.get();
    QCOMPARE(first.inserted, 4);
    QCOMPARE(report.inserted, 2);
    QCOMPARE(report.alreadyKnown, 4);
    QCOMPARE(m_books->count("settlement_match"), "6"s);
}

void StagingTest::aStatementReplacesTheKilledOneOfAnotherProvider()
{
    m_books->sql("insert into tekil.provider (name, base_url, can_idempotent, can_inquiry) "
                 "select 'other', base_url, true, true from tekil.provider where name = 'bank'");
    const std::string content = statementOf(
        {{"06.03.2026", "A", 100}, {"06.03.2026", "B", 200}, {"06.03.2026", "C", 300}});
    killHalfWay(content);
    QCOMPARE(m_books->import(content, {.provider = "other"}).inserted, 3);
    QCOMPARE(m_books->count("deposit where is_counted"), "3"s);
    QCOMPARE(m_books->sql(kHidden), "0"s);
}

void StagingTest::aHeldFileGivesWayOnlyToAFinishedImport()
{
    const auto lines = paid(6);
    m_books->importLines({lines[3]}, {.hold = true});
    const std::string before = m_books->sql(kVisible);
    killHalfWay(bankFile(lines));
    QCOMPARE(m_books->sql(kVisible), before);

    QCOMPARE(m_books->import(bankFile(lines), staged()).inserted, 6);
    QCOMPARE(m_books->sql("select string_agg(state, ' ' order by file_id) from tekil.settlement_file"),
             "withdrawn imported"s);
}

void StagingTest::nobodyElseMatchesWhatAStagedFileHasMatched()
{
    const auto lines = paid(3);
    killHalfWay(bankFile(lines));
    const std::string match
        = "insert into tekil.settlement_match select 0, id, id, 0, 'by_hand', 100, now() from cast('"
          + lines[0].operation + "' as uuid) id on conflict do nothing";
    const auto refused = m_books->engine.exec(match);
    QVERIFY(!refused);
    QCOMPARE(refused.error().code, ErrorCode::SerializationFailed);
}

void StagingTest::linesAreMatchedAndMissedBeforeTheLastTransaction()
{
    auto lines = paid(4);
    const std::string missed = lines.back().operation;
    lines.back() = SettlementBooks::lineOf(m_books->paid, "");
    for (std::size_t i = 0; i < 3; ++i)
        lines[i].operation.clear();
    const std::int64_t nowUs = std::stoll(m_books->sql("select (extract(epoch from now()) * 1e6)::bigint"));
    std::string matchedEarly;
    const auto report = m_books->import(bankFile(lines, reconciliation::Interval{nowUs - 3'600'000'000, nowUs}),
                                        staged([&] {
                                            matchedEarly = m_books->count("settlement_match_all");
                                            return true;
                                        }));
    QCOMPARE(matchedEarly, "4"s);
    QCOMPARE(report.matches, (SettlementBooks::Counts{{"R3", 4}}));
    QCOMPARE(m_books->apply(), "1 missing_charge"s);
    QCOMPARE(m_books->sql("select operation_id from tekil.reconciliation_case"), missed);
}

void StagingTest::payoutsAndFeesAreSummedInSlices()
{
    m_books->sql("update tekil.provider set settlement_fee_percent = 0, settlement_fee_fixed = 0.10");
    constexpr int kCharges = 12; // two slices
    paid(kCharges);
    std::string content = kBreakdownColumns;
    for (int i = 0; i <= kCharges; ++i) { // the last one is no payment
        const std::string n = std::to_string(i);
        const int fee = i == 3 || i == kCharges ? 30 : 10;
        content += "Capture,CAP-i" + n + ",act" + n + ",i" + n + ",PO1," + decimalFromMinor(100 + i, 2) + ","
                   + decimalFromMinor(-fee, 2) + "," + decimalFromMinor(100 + i - fee, 2)
                   + ",TRY,2026-03-05T10:00:00,2026-03-06\n";
    }
    std::string slices;
    m_books->import(content, staged([&] {
                        slices = m_books->sql(
                            "select count(*) || ' ' || sum(cardinality(loose_lines)) from tekil.settlement_slice");
                        return true;
                    }));
    QCOMPARE(slices, "2 2"s);
    QCOMPARE(m_books->count("settlement_slice"), "0"s);
    QCOMPARE(m_books->sql("select amount_minor from tekil.payout"), "1208"s);
    QCOMPARE(m_books->sql("select concat_ws(' ', facts -> 'charges', facts -> 'atRiskMinor') "
                          "from tekil.reconciliation_case_fact where kind = 'fee_variance'"),
             "2 40"s);
}

TEKIL_TEST(StagingTest)
#include "staging_test.moc"
