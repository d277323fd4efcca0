// What people prove of an Unknown payment, executed: charged (of its own or of other money) or not charged, once, and
// never while a send may be under way.
#include "tests/db/payments/refunds/refund_books.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class ResolutionTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_books = std::make_unique<RefundBooks>(); }
    void cleanup() { QCOMPARE(m_books->complaints(), std::string()); }

    void chargedCompletesAndPostsOnce();
    void chargedOfLessReleasesTheRestAndBoundsWhatIsGivenBack();
    void theExcessOfAChargeGoesToSuspense();
    void notChargedReleasesAndFreesTheInvoice();
    void nothingIsResolvedWhileASendMayBeUnderWay();
    void whatItsSenderHasClosedIsNotUnderWay();
    void whatHasEndedIsNotResolved();
    void anEngineThatHeldItChangesNothingAfterwards();
    void ofTwoWhoResolveAtOnceOneDoes();
    void theEffectThatIsShownIsTheEffectThatIsPosted();

private:
    Wanted unknown(const std::string& invoice, std::int64_t amountMinor)
    {
        const Wanted wanted = m_books->sent(invoice, amountMinor);
        if (m_books->finish({.id = wanted.id, .proof = "unknown", .httpStatus = {}}) != "done")
            qFatal("no Unknown payment");
        m_books->sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s'");
        return wanted;
    }
    std::string resolve(Uuid id, const std::string& resolution, const std::string& amount = "null")
    {
        return m_books->sql("select tekil.resolve_payment('" + id.text() + "', '" + resolution + "', " + amount
                            + ", 'statement', 'finance1 and finance2', clock_timestamp())");
    }
    std::string collectedBy(const char* purpose)
    {
        return m_books->sql(std::string("select available_minor from tekil.account where purpose = '") + purpose + "'");
    }

    std::unique_ptr<RefundBooks> m_books;
};

void ResolutionTest::chargedCompletesAndPostsOnce()
{
    const Wanted wanted = unknown("2", 5'000);
    QCOMPARE(resolve(wanted.id, "charged"), std::string("done"));
    QCOMPARE(m_books->statusOf(wanted.id), std::string("Completed"));
    QCOMPARE(m_books->reservationOf(wanted.id), std::string("Finalized"));
    QCOMPARE(collectedBy("collection"), std::string("15000"));
    QCOMPARE(m_books->sql("select kind || ' ' || posted_by from tekil.ledger_transaction where transaction_id = '"
                          + wanted.id.text() + "'"),
             std::string("resolution finance1 and finance2"));
    QCOMPARE(m_books->sql("select response_status || ' ' || (response_body::jsonb ->> 'status') from "
                          "tekil.idempotency_record where operation_id = '"
                          + wanted.id.text() + "'"),
             std::string("201 Completed"));
    QCOMPARE(resolve(wanted.id, "charged"), std::string("not_unknown"));
    QCOMPARE(RefundBooks::startWith(m_books->engine, Uuid::next(), wanted.id, 5'000), std::string("started"));
}

void ResolutionTest::chargedOfLessReleasesTheRestAndBoundsWhatIsGivenBack()
{
    const std::string before = m_books->balance();
    const Wanted wanted = unknown("2", 5'000);
    QCOMPARE(resolve(wanted.id, "charged", "3000"), std::string("done"));
    QCOMPARE(before, std::string("990000/0"));
    QCOMPARE(m_books->balance(), std::string("987000/0"));
    // The merchant ships for what it gets.
    QCOMPARE(
        m_books->sql("select (response_body::jsonb ->> 'amount') || ' ' || (response_body::jsonb ->> 'chargedAmount') "
                     "from tekil.idempotency_record where operation_id = '"
                     + wanted.id.text() + "'"),
        std::string("50.00 30.00"));
    QCOMPARE(RefundBooks::startWith(m_books->engine, Uuid::next(), wanted.id, 3'001), std::string("exceeds"));
    QCOMPARE(RefundBooks::startWith(m_books->engine, Uuid::next(), wanted.id, 3'000), std::string("started"));
}

void ResolutionTest::theExcessOfAChargeGoesToSuspense()
{
    const Wanted wanted = unknown("2", 5'000);
    for (const char* none : {"0", "-1"})
        QCOMPARE(resolve(wanted.id, "charged", none), std::string("amount"));
    QCOMPARE(resolve(wanted.id, "charged", "5200"), std::string("done"));
    QCOMPARE(m_books->balance(), std::string("985000/0"));
    QCOMPARE(collectedBy("collection"), std::string("15000"));
    QCOMPARE(collectedBy("suspense"), std::string("200"));
    QCOMPARE(collectedBy("clearing"), std::string("200"));
    QCOMPARE(RefundBooks::startWith(m_books->engine, Uuid::next(), wanted.id, 5'001), std::string("exceeds"));
}

void ResolutionTest::notChargedReleasesAndFreesTheInvoice()
{
    const Wanted wanted = unknown("2", 5'000);
    QCOMPARE(resolve(wanted.id, "not_charged"), std::string("done"));
    QCOMPARE(m_books->statusOf(wanted.id), std::string("Failed"));
    QCOMPARE(m_books->balance(), std::string("990000/0"));
    const Wanted again{.key = "again", .invoice = "2", .amountMinor = 5'000};
    QCOMPARE(m_books->claim({again}), 1);
    QCOMPARE(m_books->accept({again}), std::vector<std::string>{"accepted"});
    QCOMPARE(m_books->sql("select count(*) from tekil.late_inquiry where operation_id = '" + wanted.id.text() + "'"),
             std::string("1")); // it may yet turn out to have been captured
}

void ResolutionTest::nothingIsResolvedWhileASendMayBeUnderWay()
{
    const Wanted wanted = unknown("2", 5'000);
    // Somebody else has closed the attempt, and its sender may yet write.
    m_books->sql("update tekil.provider_attempt set send_before = clock_timestamp() + interval '5 min', instance_id = "
                 "gen_random_uuid()");
    QCOMPARE(resolve(wanted.id, "not_charged"), std::string("send_under_way"));
    m_books->sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s'");
    const std::string epoch = m_books->sql("select lease_epoch from tekil.idempotency_record where operation_id = '"
                                           + wanted.id.text() + "'");
    QVERIFY(!m_books->openAttempt(wanted.id, std::atoll(epoch.c_str())).empty());
    for (const char* resolution : {"charged", "not_charged"})
        QCOMPARE(resolve(wanted.id, resolution), std::string("send_under_way"));
    QCOMPARE(m_books->statusOf(wanted.id), std::string("Unknown"));
    QCOMPARE(m_books->reservationOf(wanted.id), std::string("Active"));
}

void ResolutionTest::whatHasEndedIsNotResolved()
{
    const Wanted processing = m_books->sent("2", 1'000);
    for (const Uuid id : {processing.id, m_books->paid.id, Uuid::next()})
        for (const char* resolution : {"charged", "not_charged"})
            QCOMPARE(resolve(id, resolution), std::string("not_unknown"));
}

void ResolutionTest::anEngineThatHeldItChangesNothingAfterwards()
{
    const Wanted wanted = unknown("2", 5'000);
    QCOMPARE(resolve(wanted.id, "not_charged"), std::string("done"));
    QCOMPARE(m_books->openAttempt(wanted.id, 2), std::string());
    QCOMPARE(m_books->finish({.id = wanted.id, .epoch = 2, .proof = "unknown", .attempt = {}, .asked = true}),
             std::string("lost"));
    // The provider's word comes too late to revive it: a case for people.
    QCOMPARE(m_books->finish({.id = wanted.id, .epoch = 2, .proof = "captured", .attempt = {}, .asked = true}),
             std::string("lost"));
    QCOMPARE(m_books->statusOf(wanted.id), std::string("Failed"));
    QCOMPARE(m_books->sql("select kind from tekil.reconciliation_case"), std::string("late_capture"));
}

void ResolutionTest::ofTwoWhoResolveAtOnceOneDoes()
{
    for (int round = 0; round < 10; ++round) {
        const Wanted wanted = unknown("r" + std::to_string(round), 1'000);
        auto first = inThread([&] { return resolve(wanted.id, "charged"); });
        const std::string second = resolve(wanted.id, "not_charged");
        const std::string one = first.get();
        QVERIFY((one == "done") != (second == "done"));
        QCOMPARE(m_books->sql("select count(*) from tekil.payment_state_change where operation_id = '"
                              + wanted.id.text() + "'"),
                 std::string("2"));
    }
}

void ResolutionTest::theEffectThatIsShownIsTheEffectThatIsPosted()
{
    const Wanted wanted = unknown("2", 5'000);
    m_books->sql("select tekil.system_account('clearing', 'TRY', " + std::to_string(m_books->provider)
                 + "), tekil.system_account('suspense', 'TRY', null)");
    const std::string shown = m_books->sql(
        "select string_agg(account_id || ' ' || amount_minor, ', ' order by line) from tekil.resolution_effect('"
        + wanted.id.text() + "', 'charged', 5300) where part = 'entry'");
    QCOMPARE(resolve(wanted.id, "charged", "5300"), std::string("done"));
    const std::string posted = "select string_agg(account_id || ' ' || amount_minor, ', ' order by line) from "
                               "tekil.ledger_entry where transaction_id = '";
    QCOMPARE(m_books->sql(posted + wanted.id.text() + "'"), shown);
    QCOMPARE(m_books->sql("select count(*) from tekil.resolution_effect('" + wanted.id.text() + "', 'charged', 5300)"),
             std::string("0")); // it has ended

    const std::string reversal = m_books->sql(
        "select string_agg(account_id || ' ' || amount_minor, ', ' order by line) from tekil.reversal_effect('"
        + m_books->paid.id.text() + "', 3000) where part = 'entry'");
    const Uuid refund = Uuid::next();
    QCOMPARE(m_books->refundWhole(refund, 3'000), std::string("done Completed"));
    QCOMPARE(m_books->sql(posted + refund.text() + "'"), reversal);
    QCOMPARE(m_books->sql("select amount_minor || ' ' || (facts ->> 'provider') from tekil.reversal_effect('"
                          + m_books->paid.id.text() + "', null) where part = 'provider_call'"),
             std::string("7000 bank"));
}

// Whoever closed the attempt that it sent itself writes nothing more: people with evidence need not wait for its lease.
void ResolutionTest::whatItsSenderHasClosedIsNotUnderWay()
{
    const Wanted wanted = unknown("3", 5'000);
    m_books->sql("update tekil.provider_attempt set send_before = clock_timestamp() + interval '1 h'");
    QCOMPARE(resolve(wanted.id, "not_charged"), std::string("done"));
    QCOMPARE(m_books->reservationOf(wanted.id), std::string("Released"));
}

TEKIL_TEST(ResolutionTest)
#include "resolution_test.moc"
