// What the absence of a charge from files means: nothing, unless they prove that they have every charge of all the time
// in which it could have been made.
#include "tests/db/reconciliation/settlement_books.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <chrono>

using namespace tekil;
using namespace tekil::test;
using reconciliation::Interval;

namespace {

constexpr std::int64_t kSecond = 1'000'000;

std::int64_t nowUs()
{
    return std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::system_clock::now().time_since_epoch())
        .count();
}

Interval lastHour()
{
    return {nowUs() - 3'600 * kSecond, nowUs()};
}

} // namespace

class AbsencesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        m_books = std::make_unique<SettlementBooks>();
        m_books->sql("update tekil.provider set timeout_ms = 100, inquiry_grace = '0'");
        m_paidLine = SettlementBooks::lineOf(m_books->paid, "CAP-1");
    }
    void cleanup() { QCOMPARE(m_books->complaints(), std::string()); }

    void whatCompleteReportsLackAndTheProviderDoesNotKnowWasNotCharged();
    void aProviderThatCannotBeAskedIsTakenByItsReports();
    void aPaymentThatWasUnderWayIsFollowedToo();
    void aChargeThatNoReferenceTiesKeepsItsPaymentOpen();
    void aReportThatLacksSeveralPaymentsProvesNothing();
    void aProvidersOwnPendingGoesBeforeAbsence();
    void whatTheProviderSaidLastCounts();
    void anAttemptThatIsMadeMeanwhileIsNotOverlooked();
    void aGapInTheReportsProvesNothing();
    void aFileThatIsNotWholeProvesNothing();
    void aHeldFileProvesNothingUntilATrustedOneSaysTheSame();
    void aCompletedPaymentThatTheyLackIsACaseOnce();
    void aPaymentIsExpectedUntilItsDueTimeHoweverOld();
    void aPaymentThatEndsDaysLaterIsStillLookedFor();
    void aFileThatLacksNearlyEverythingIsNotBelieved();
    void aFileThatNamesNoPaymentEndsManyOnlyByTwoPeople();
    void aRefundThatTheyLackIsACaseUntilItIsTold();

private:
    std::unique_ptr<SettlementBooks> m_books;
    BankLine m_paidLine;
};

void AbsencesTest::whatCompleteReportsLackAndTheProviderDoesNotKnowWasNotCharged()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    QTest::qWait(200); // the provider's own time-out
    const auto report = m_books->import(bankFile({m_paidLine}, lastHour()));
    QCOMPARE(report.consequences, (SettlementBooks::Counts{{"ask", 1}}));
    QCOMPARE(m_books->apply(), std::string("1 ask"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    QCOMPARE(
        m_books->sql("select locked_until <= clock_timestamp() from tekil.idempotency_record where operation_id = '"
                     + unknown.id.text() + "'"),
        std::string("t")); // recovery asks now
    QCOMPARE(m_books->finish({.id = unknown.id, .epoch = 2, .proof = "not_found", .attempt = {}, .asked = true}),
             std::string("done"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown")); // its "not found" alone proves nothing
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string("1 not_charged"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Failed"));
    QCOMPARE(m_books->reservationOf(unknown.id), std::string("Released"));
    QCOMPARE(m_books->balance(), std::string("990000/0"));
}

void AbsencesTest::aProviderThatCannotBeAskedIsTakenByItsReports()
{
    m_books->sql("update tekil.provider set can_inquiry = false");
    const Wanted unknown = m_books->unknown("u", 5'000);
    QTest::qWait(200);
    m_books->import(bankFile({m_paidLine}, lastHour()));
    QCOMPARE(m_books->apply(), std::string("1 not_charged"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Failed"));
    // What shows later is a case, and revives nothing.
    m_books->importLines({SettlementBooks::lineOf(unknown, "B-7")});
    QCOMPARE(m_books->apply(), std::string("1 late_capture"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Failed"));
}

void AbsencesTest::aPaymentThatWasUnderWayIsFollowedToo()
{
    m_books->sql("update tekil.provider set can_inquiry = false");
    const Wanted sent = m_books->sent("u", 5'000);
    m_books->sql("update tekil.provider_attempt set send_before = clock_timestamp()");
    QTest::qWait(200);
    m_books->import(bankFile({m_paidLine}, lastHour()));
    QCOMPARE(m_books->apply(), std::string("1 wait"));
    QCOMPARE(m_books->finish({.id = sent.id, .proof = "unknown", .code = "no_answer", .httpStatus = {}}),
             std::string("done"));
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string("1 not_charged"));
    QCOMPARE(m_books->statusOf(sent.id), std::string("Failed"));
    QCOMPARE(m_books->reservationOf(sent.id), std::string("Released"));
    QCOMPARE(m_books->balance(), std::string("990000/0"));
}

void AbsencesTest::aChargeThatNoReferenceTiesKeepsItsPaymentOpen()
{
    m_books->sql("update tekil.provider set can_inquiry = false");
    const Wanted unknown = m_books->unknown("u", 5'000);
    QTest::qWait(200);
    m_books->import(bankFile({m_paidLine, {"B-7", "", 5'000}}, lastHour()));
    QCOMPARE(m_books->apply(), std::string("1 unexpected_charge, 1 wait"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    QCOMPARE(m_books->reservationOf(unknown.id), std::string("Active"));
}

// As one terminal's file of several, each with a trailer of its own.
void AbsencesTest::aReportThatLacksSeveralPaymentsProvesNothing()
{
    m_books->sql("update tekil.provider set can_inquiry = false");
    m_books->pay("p", 1'000);
    m_books->pay("q", 2'000);
    const Wanted unknown = m_books->unknown("u", 5'000);
    QTest::qWait(200);
    const auto report = m_books->import(bankFile({m_paidLine}, lastHour()));
    QCOMPARE(report.lacking, 2);
    QVERIFY(!report.covers);
    QCOMPARE(m_books->apply(), std::string("2 missing_charge"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
}

void AbsencesTest::aProvidersOwnPendingGoesBeforeAbsence()
{
    m_books->sql("update tekil.provider set can_inquiry = false");
    const Wanted unknown = m_books->unknown("u", 5'000);
    m_books->sql("update tekil.provider_attempt set why = 'pending' where operation_id = '" + unknown.id.text() + "'");
    QTest::qWait(200);
    m_books->import(bankFile({m_paidLine}, lastHour()));
    m_books->apply();
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
}

void AbsencesTest::whatTheProviderSaidLastCounts()
{
    const Wanted unknown = m_books->unknown("u", 5'000);
    QTest::qWait(200);
    const auto asked = [&](const std::string& proof, const std::string& code) {
        m_books->finish({.id = unknown.id,
                         .epoch = std::stoll(m_books->sql("select lease_epoch from tekil.idempotency_record where "
                                                          "operation_id = '"
                                                          + unknown.id.text() + "'")),
                         .proof = proof,
                         .attempt = {},
                         .code = code,
                         .asked = true});
    };
    asked("not_found", "not_found");
    asked("unknown", "pending"); // it has turned up
    asked("unknown", "no_answer");
    m_books->import(bankFile({m_paidLine}, lastHour()));
    QCOMPARE(m_books->apply(), std::string("1 ask"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    asked("not_found", "not_found");
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string("1 not_charged"));
}

// It is sent once more, without an answer, while the reports are looked at that were made before.
void AbsencesTest::anAttemptThatIsMadeMeanwhileIsNotOverlooked()
{
    m_books->sql("update tekil.provider set can_inquiry = false");
    const Wanted unknown = m_books->unknown("u", 5'000);
    QTest::qWait(200);
    m_books->import(bankFile({m_paidLine}, lastHour()));
    const std::string record = "from tekil.idempotency_record where operation_id = '" + unknown.id.text() + "'";
    auto sent = inThread([&] {
        m_books->sql("do $$ begin perform " + record
                     + " for update; while not exists (select from pg_locks where not granted) loop perform "
                       "pg_sleep(0.01); end loop; update tekil.provider_attempt set send_before = clock_timestamp() + "
                       "interval '1 hour' where operation_id = '"
                     + unknown.id.text() + "'; end $$");
    });
    QTRY_COMPARE(m_books->sql("select count(*) from (select " + record + " for update skip locked) free"),
                 std::string("0"));
    auto applied = inThread([this] { return m_books->apply(); });
    QCOMPARE(applied.get(), std::string("1 wait"));
    sent.get();
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
}

void AbsencesTest::aGapInTheReportsProvesNothing()
{
    m_books->sql("update tekil.provider set can_inquiry = false");
    const Wanted unknown = m_books->unknown("u", 5'000);
    m_books->sql("update tekil.payment set created_at = created_at - interval '30 minutes'");
    QTest::qWait(200);
    const std::int64_t now = nowUs();
    m_books->import(bankFile({m_paidLine}, Interval{now - 3'600 * kSecond, now - 1'200 * kSecond}));
    m_books->import(bankFile({{"X-1", "", 1}}, Interval{now - 600 * kSecond, now}));
    QCOMPARE(m_books->apply(), std::string("1 unexpected_charge, 1 wait"));
    QCOMPARE(m_books->statusOf(unknown.id), std::string("Unknown"));
    m_books->import(bankFile({{"X-2", "", 2}}, Interval{now - 1'200 * kSecond, now - 600 * kSecond}));
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string("1 not_charged, 1 unexpected_charge"));
}

void AbsencesTest::aFileThatIsNotWholeProvesNothing()
{
    m_books->sql("update tekil.provider set can_inquiry = false");
    m_books->unknown("u", 5'000);
    QTest::qWait(200);
    const std::string whole = bankFile({m_paidLine}, lastHour());
    // Without its end; with a record that could not be read; written before its time was over.
    const auto cut = m_books->import(whole.substr(0, whole.find("trailer")));
    QVERIFY(!cut.covers);
    std::string broken = whole;
    broken.insert(broken.find("trailer"), "charge,B-2,,,1.001,TRY,\n");
    QVERIFY(!m_books->import(broken).covers);
    const Interval tooLong{nowUs() - 3'600 * kSecond, nowUs() + 3'600 * kSecond};
    QVERIFY(!m_books->import(bankFile({}, tooLong)).covers);
    QCOMPARE(m_books->apply(), std::string());
}

void AbsencesTest::aHeldFileProvesNothingUntilATrustedOneSaysTheSame()
{
    m_books->sql("update tekil.provider set can_inquiry = false");
    m_books->unknown("u", 5'000);
    QTest::qWait(200);
    const auto held = m_books->import(bankFile({m_paidLine}, lastHour()), {.hold = true});
    QCOMPARE(held.consequences, (SettlementBooks::Counts{{"not_charged", 1}}));
    QCOMPARE(m_books->apply(), std::string());
    m_books->import(bankFile({}, lastHour()));
    // Also the charge that only the held file has told is missing now.
    QCOMPARE(m_books->apply(), std::string("1 missing_charge, 1 not_charged"));
}

// A provider that lists charges up to three days later: what it lacks is due then, and not before.
void AbsencesTest::aPaymentIsExpectedUntilItsDueTimeHoweverOld()
{
    constexpr std::int64_t kDay = 86'400 * kSecond;
    const Wanted lost = m_books->pay("lost", 7'000);
    m_books->sql("update tekil.provider set settlement_grace = '3 days'");
    m_books->sql("update tekil.payment set created_at = created_at - interval '4 days', completed_at = completed_at - "
                 "interval '4 days' "
                 "where operation_id = '"
                 + lost.id.text() + "'");
    const std::int64_t now = nowUs();
    m_books->import(bankFile({}, Interval{now - 8 * kDay, now - 2 * kDay}));
    QCOMPARE(m_books->apply(), std::string());
    m_books->import(bankFile({}, Interval{now - 2 * kDay, now - kDay / 2}));
    QCOMPARE(m_books->apply(), std::string("1 missing_charge"));
}

void AbsencesTest::aPaymentThatEndsDaysLaterIsStillLookedFor()
{
    constexpr std::int64_t kDay = 86'400 * kSecond;
    const Wanted slow = m_books->unknown("slow", 5'000);
    for (const char* table : {"payment", "idempotency_record"})
        m_books->sql("update tekil." + std::string(table)
                     + " set created_at = created_at - interval '6 days' where operation_id = '" + slow.id.text()
                     + "'");
    const std::int64_t now = nowUs();
    m_books->import(bankFile({}, Interval{now - 7 * kDay, now - 4 * kDay}));
    QCOMPARE(m_books->apply(), std::string("1 wait"));
    QCOMPARE(m_books->finish(
                 {.id = slow.id, .epoch = 2, .proof = "captured", .attempt = {}, .reference = "B-7", .asked = true}),
             std::string("done"));
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string("1 wait")); // the last days are not told yet
    m_books->import(bankFile({m_paidLine}, Interval{now - 4 * kDay, nowUs()}));
    m_books->letTimePass();
    QCOMPARE(m_books->apply(), std::string("1 missing_charge"));
    QCOMPARE(m_books->cases(), std::string("missing_charge"));
}

void AbsencesTest::aCompletedPaymentThatTheyLackIsACaseOnce()
{
    const Wanted lost = m_books->pay("lost", 7'000);
    m_books->import(bankFile({m_paidLine}, lastHour()));
    QCOMPARE(m_books->apply(), std::string("1 missing_charge"));
    m_books->import(bankFile({{"X-1", "", 1}}, lastHour()));
    m_books->apply();
    QCOMPARE(m_books->cases(), std::string("missing_charge, unexpected_charge"));
    QCOMPARE(m_books->sql("select at_risk_minor from tekil.reconciliation_case where operation_id = '" + lost.id.text()
                          + "'"),
             std::string("7000"));
    QCOMPARE(m_books->statusOf(lost.id), std::string("Completed"));
    // The provider tells it after all.
    m_books->importLines({SettlementBooks::lineOf(lost, "CAP-lost")});
    QCOMPARE(m_books->cases(), std::string("unexpected_charge"));
}

void AbsencesTest::aFileThatLacksNearlyEverythingIsNotBelieved()
{
    std::vector<Wanted> all;
    std::vector<Ending> endings;
    for (int i = 0; i <= 1'000; ++i) {
        all.push_back({.key = "m" + std::to_string(i), .invoice = "m" + std::to_string(i), .amountMinor = 100});
        endings.push_back(
            {.id = all.back().id, .proof = "captured", .attempt = {}, .reference = "M-" + std::to_string(i)});
    }
    QCOMPARE(m_books->claim(all), 1'001);
    m_books->accept(all);
    m_books->finishAll(m_books->engine, endings);
    const auto report = m_books->import(bankFile({m_paidLine}, lastHour()));
    QCOMPARE(report.lacking, 1'001);
    QVERIFY(!report.covers);
    QCOMPARE(m_books->apply(), std::string());
}

// After an outage nothing is Completed that could show the file to be another provider's.
void AbsencesTest::aFileThatNamesNoPaymentEndsManyOnlyByTwoPeople()
{
    m_books->sql("update tekil.provider set can_inquiry = false, settlement_trusted = '{folder,provider}'");
    for (int i = 0; i < 11; ++i)
        m_books->unknown("u" + std::to_string(i), 100 + i);
    QTest::qWait(200);
    const std::string empty = bankFile({}, lastHour());
    // Whoever brings it first, the same again is no second word.
    for (const auto channel :
         {reconciliation::Channel::Hand, reconciliation::Channel::Folder, reconciliation::Channel::Folder}) {
        const auto report = m_books->import(empty, {.channel = channel});
        QCOMPARE(report.held, channel == reconciliation::Channel::Hand);
        QVERIFY2(report.why.find("omits 11") != std::string::npos, report.why.c_str());
        QCOMPARE(m_books->apply(), std::string());
    }
    QCOMPARE(m_books->sql("select count(*) from tekil.payment where status = 'Unknown'"), std::string("11"));
    // One that names a payment of ours is this provider's.
    m_books->import(bankFile({m_paidLine}, lastHour()));
    QCOMPARE(m_books->apply(), std::string("11 not_charged"));
}

void AbsencesTest::aRefundThatTheyLackIsACaseUntilItIsTold()
{
    const Uuid refund = Uuid::next();
    QVERIFY(m_books->refundWhole(refund, 4'000, {.reference = "R-1"}).starts_with("done"));
    QTest::qWait(200);
    m_books->import(bankFile({m_paidLine}, lastHour()));
    QCOMPARE(m_books->apply(), std::string("1 missing_refund"));
    QCOMPARE(m_books->cases(), std::string("missing_refund"));
    QCOMPARE(m_books->sql("select at_risk_minor from tekil.reconciliation_case"), std::string("4000"));
    m_books->import(bankFile({{"R-1", refund.text(), -4'000}}, lastHour()));
    m_books->apply();
    QCOMPARE(m_books->cases(), std::string());
}

TEKIL_TEST(AbsencesTest)
#include "absences_test.moc"
