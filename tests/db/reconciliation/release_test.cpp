// A settlement file that a person brings: it is read, proved and matched, and what follows waits for another person,
// who sees every payment that it would end.
#include "tests/db/admin/people/action_desk.h"
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/exhaustive.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <thread>

using namespace tekil;
using namespace tekil::test;

namespace {

Ask toApply(std::int64_t fileId)
{
    return {.kind = "apply_settlement",
            .object = std::to_string(fileId),
            .evidence = "{}",
            .reasonCode = "proved",
            .reason = "compared with the bank's letter"};
}

Result<reconciliation::ImportReport> tryBring(const ActionDesk& desk, const std::vector<BankLine>& lines,
                                              const std::string& name = "day.csv", bool preview = false)
{
    return importInto(desk, bankFile(lines),
                      {.name = name, .channel = reconciliation::Channel::Hand, .preview = preview});
}

reconciliation::ImportReport bring(const ActionDesk& desk, const std::vector<BankLine>& lines)
{
    return must(tryBring(desk, lines));
}

} // namespace

class ReleaseTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anotherPersonReleasesWhatTheySee();
    void whatChangedSinceIsLookedAtAgain();
    void aboveTheLimitTwoDecide();
    void twoFilesThatWaitNeverTellTheSame();
    void aLargeFileIsTakenBackInPortions();
};

void ReleaseTest::anotherPersonReleasesWhatTheySee()
{
    ActionDesk desk;
    const Wanted unknown = desk.unknown("u", 5'000);
    const auto file = bring(desk, {SettlementBooks::lineOf(unknown, "B-7"), {"X-1", "", 300}});
    const QJsonObject seen = desk.preview(desk.as("ops1"), toApply(file.fileId));
    const QJsonObject end = seen["ends"_L1].toArray().at(0).toObject();
    QCOMPARE(seen["ends"_L1].toArray().size(), 1);
    QCOMPARE(end["operationId"_L1].toString().toStdString(), unknown.id.text());
    QCOMPARE(end["amountMinor"_L1].toInteger(), 5'000);
    QCOMPARE(seen["cases"_L1].toObject()["unexpected_charge"_L1].toInt(), 1);
    QCOMPARE(seen["counts"_L1].toObject()["inserted"_L1].toInt(), 2);

    const Said asked = desk.request("fin1", toApply(file.fileId));
    QCOMPARE(asked.state, std::string("pending"));
    QCOMPARE(desk.decide("fin1", asked).code, std::string("self_approval"));
    QCOMPARE(desk.decide("ops1", asked).code, std::string("not_allowed"));
    QCOMPARE(desk.statusOf(unknown.id), std::string("Unknown"));
    QCOMPARE(desk.decide("fin2", asked).state, std::string("approved"));
    QCOMPARE(desk.execute(), std::string("executed"));
    const auto applied = must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(SettlementBooks::told(applied.outcomes), std::string("1 charged, 1 unexpected_charge"));
    QCOMPARE(desk.statusOf(unknown.id), std::string("Completed"));
    QCOMPARE(desk.request("fin1", toApply(file.fileId)).code, std::string("object_state"));
    QCOMPARE(desk.complaints(), std::string());
}

void ReleaseTest::whatChangedSinceIsLookedAtAgain()
{
    ActionDesk desk;
    const Wanted first = desk.unknown("a", 5'000), second = desk.unknown("b", 6'000);
    const auto file = bring(desk, {SettlementBooks::lineOf(first, "B-7"), SettlementBooks::lineOf(second, "B-8")});
    const Said asked = desk.request("ops1", toApply(file.fileId));
    QCOMPARE(desk.finish(
                 {.id = first.id, .epoch = 2, .proof = "captured", .attempt = {}, .reference = "B-7", .asked = true}),
             std::string("done"));
    QCOMPARE(desk.decide("fin1", asked).code, std::string("stale"));
    desk.approved(toApply(file.fileId));
    QCOMPARE(desk.execute(), std::string("executed"));
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(desk.statusOf(second.id), std::string("Completed"));
    QCOMPARE(desk.complaints(), std::string());
}

void ReleaseTest::aboveTheLimitTwoDecide()
{
    ActionDesk desk;
    desk.sql("update tekil.action_limit set value = 100 where limit_id = 'two_deciders_above.apply_settlement'");
    std::vector<BankLine> lines;
    for (const char* invoice : {"a", "b", "c"}) // 50.00 each, 150.00 together
        lines.push_back(SettlementBooks::lineOf(desk.unknown(invoice, 5'000), std::string("B-") + invoice));
    const Said asked = desk.request("ops1", toApply(bring(desk, lines).fileId));
    QCOMPARE(desk.decide("fin1", asked).code, std::string("one_more_decider"));
    QCOMPARE(desk.execute(), std::string());
    QCOMPARE(desk.complaints(), std::string());
}

// Else the shared lines would belong to one file and go with it, and the other would lack the payments that it tells.
void ReleaseTest::twoFilesThatWaitNeverTellTheSame()
{
    ActionDesk desk;
    const Wanted one = desk.unknown("a", 5'000), both = desk.unknown("b", 6'000), other = desk.unknown("c", 7'000);
    const std::vector<BankLine> older{SettlementBooks::lineOf(one, "B-1"), SettlementBooks::lineOf(both, "B-2")};
    const std::vector<BankLine> newer{SettlementBooks::lineOf(both, "B-2"), SettlementBooks::lineOf(other, "B-3")};
    const auto first = must(tryBring(desk, older, "monday.csv"));
    const auto refused = [&](const std::vector<BankLine>& lines, bool preview) {
        const auto tried = tryBring(desk, lines, "tuesday.csv", preview);
        return !tried && tried.error().code == ErrorCode::Refused && tried.error().detail.starts_with("monday.csv, ");
    };
    QVERIFY(refused(newer, true));
    QVERIFY(refused(newer, false));
    // By another reference it is another line, and about the same payment.
    QVERIFY(refused({SettlementBooks::lineOf(both, "B-9")}, false));
    QVERIFY(tryBring(desk, {SettlementBooks::lineOf(other, "B-3")}, "else.csv").ok());
    QCOMPARE(desk.sql("select string_agg(name, ' ' order by file_id) from tekil.settlement_file"),
             std::string("monday.csv else.csv"));

    const Said asked = desk.request("ops1", toApply(first.fileId));
    QCOMPARE(desk.decide("fin1", asked, "reject").state, std::string("rejected"));
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(desk.sql("select state || ' ' || inserted_count from tekil.settlement_file where name = 'monday.csv'"),
             std::string("withdrawn 0"));
    // Its content may come again, and what it shared is free.
    const auto again = must(tryBring(desk, older, "monday.csv"));
    QCOMPARE(again.inserted, 2);
    desk.approved(toApply(again.fileId));
    QCOMPARE(desk.execute(), std::string("executed"));
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(desk.statusOf(one.id) + desk.statusOf(both.id), std::string("CompletedCompleted"));
    QCOMPARE(must(tryBring(desk, {newer.front(), {"X-1", "", 300}}, "tuesday.csv")).alreadyKnown, 1);
    QCOMPARE(desk.complaints(), std::string());
}

// Nothing else may wait until a million lines are gone.
void ReleaseTest::aLargeFileIsTakenBackInPortions()
{
    ActionDesk desk;
    const Wanted unknown = desk.unknown("u", 5'000);
    const int portion = isExhaustive() ? 20'000 : 500, count = portion + 5;
    desk.sql(desk.sql("select replace(pg_get_functiondef('tekil.withdraw_rejected'::regproc), ':= 20000;', ':= "
                      + std::to_string(portion) + ";')"));
    std::vector<BankLine> lines;
    while (std::ssize(lines) < count - 1)
        lines.push_back({"X-" + std::to_string(lines.size()), "", 300});
    lines.push_back(SettlementBooks::lineOf(unknown, "B-7"));
    const auto brought = bring(desk, lines);
    QCOMPARE(desk.decide("fin1", desk.request("ops1", toApply(brought.fileId)), "reject").state,
             std::string("rejected"));
    const std::string standing = "select state || ' ' || inserted_count || ' ' || (select count(*) from "
                                 "tekil.settlement_line) from tekil.settlement_file order by file_id limit 1";
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(desk.sql(standing), std::string("imported 5 5"));
    QCOMPARE(desk.complaints(), std::string());
    must(reconciliation::applyConsequences(desk.engine, desk.instance));
    QCOMPARE(desk.sql(standing), std::string("withdrawn 0 0"));
    // VACUUM and ANALYZE record the tables as empty before the import's first commit.
    std::jthread maintenance([&desk](const std::stop_token& over) {
        while (!over.stop_requested())
            for (const char* table : {"settlement_line_all", "settlement_match_all", "settlement_consequence_all"}) {
                desk.sql(std::string("vacuum tekil.") + table);
                desk.sql(std::string("analyze tekil.") + table);
            }
    });
    QCOMPARE(bring(desk, lines).inserted, count);
    maintenance.request_stop();
    maintenance.join();
    QCOMPARE(desk.complaints(), std::string());
}

TEKIL_TEST(ReleaseTest)
#include "release_test.moc"
