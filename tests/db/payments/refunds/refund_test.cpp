// Refunds by the engine's own statements: what is held, what is given back, what an answer proves, what never happens
// twice.
#include "tests/db/payments/refunds/refund_books.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <future>
#include <set>

using namespace tekil;
using namespace tekil::test;

class RefundTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_books = std::make_unique<RefundBooks>(); }
    void cleanup() { QCOMPARE(m_books->complaints(), std::string()); }

    void aReversalIsExecutedEndToEnd();
    void aPartLeavesTheRest();
    void twoRefundsOfSixtyAtOnceAreOne();
    void ninetyNineAndOneAndOneAreTwo();
    void aHundredOnesAndAFiftyNeverExceed();
    void unknownRefundsCountAgainstWhatIsLeft();
    void aRefundWithTheSameIdIsOne();
    void anIdThatMeansSomethingElseIsRefused();
    void aRefundIsNeverReversedNorItsPaymentTakenAgain();
    void nothingIsGivenBackOfWhatWasNotTaken();
    void tooLittleOnTheCollectionAccountHoldsNothing();
    void aDeclinedRefundGivesAllBack();
    void silenceIsUnknownAndAnInquiryEndsIt();
    void aLostLeaseBooksNothingButTheProvidersWordCounts();
    void whatContradictsAnEndIsACaseAndMovesNothing();
    void otherMoneyIsUnknownWithACase();
    void aNotFoundCountsOnlyWhereItIsFinalAndLateEnough();
    void nothingIsSentAfterTheSendDeadline();
    void aSecondAttemptIsNotOpenedWhileOneIs();
    void theRestOfAClosedPayersMoneyGoesToSuspense();
    void aReversalNamesItsChargeAndNothingElse();
    void peopleEndAnUnknownRefund();

private:
    std::unique_ptr<RefundBooks> m_books;
};

void RefundTest::aReversalIsExecutedEndToEnd()
{
    const Uuid refund = Uuid::next();
    QCOMPARE(m_books->start(refund, 10'000), std::string("started"));
    QCOMPARE(m_books->givenBack(), std::string("10000/0"));
    QCOMPARE(m_books->collected(), std::string("0/10000"));
    QCOMPARE(m_books->reversals(), std::string("0"));
    QCOMPARE(m_books->complaints(), std::string());

    const std::int64_t epoch = m_books->take(refund);
    QVERIFY(epoch > 1);
    QCOMPARE(m_books->open(refund, epoch), std::int64_t(1));
    QCOMPARE(m_books->end(refund, epoch), std::string("done Completed"));
    QCOMPARE(m_books->givenBack(), std::string("0/10000"));
    QCOMPARE(m_books->collected(), std::string("0/0"));
    QCOMPARE(m_books->balance(), std::string("1000000/0"));
    QCOMPARE(m_books->statusOf(m_books->paid.id), std::string("Completed"));
    QCOMPARE(
        m_books->sql("select kind || ' ' || (operation_id = reversal_of)::text from tekil.ledger_transaction where "
                     "transaction_id = '"
                     + refund.text() + "'"),
        std::string("reversal true"));
    QCOMPARE(m_books->sql("select string_agg(kind, ' ' order by sequence) from tekil.outbox_message"),
             std::string("PaymentRequested PaymentCompleted RefundRequested RefundCompleted"));
    QCOMPARE(m_books->take(refund), std::int64_t(0)); // and nobody takes it up again
}

void RefundTest::aPartLeavesTheRest()
{
    QCOMPARE(m_books->refundWhole(Uuid::next(), 2'500), std::string("done Completed"));
    QCOMPARE(m_books->refundWhole(Uuid::next(), 2'500), std::string("done Completed"));
    QCOMPARE(m_books->refundWhole(Uuid::next(), 5'001), std::string("exceeds"));
    QCOMPARE(m_books->refundWhole(Uuid::next(), 5'000), std::string("done Completed"));
    QCOMPARE(m_books->refundWhole(Uuid::next(), 1), std::string("exceeds"));
    QCOMPARE(m_books->givenBack(), std::string("0/10000"));
}

// B75
void RefundTest::twoRefundsOfSixtyAtOnceAreOne()
{
    for (int round = 0; round < 10; ++round) {
        const Wanted paid = m_books->pay("r" + std::to_string(round), 10'000);
        std::vector<std::future<std::string>> running;
        for (int i = 0; i < 2; ++i)
            running.push_back(inThread([this, &paid] {
                db::Connection own = connectTo(m_books->database);
                return RefundBooks::startWith(own, Uuid::next(), paid.id, 6'000);
            }));
        std::multiset<std::string> outcomes;
        for (auto& each : running)
            outcomes.insert(each.get());
        QVERIFY((outcomes == std::multiset<std::string>{"started", "exceeds"}));
    }
}

// B75
void RefundTest::ninetyNineAndOneAndOneAreTwo()
{
    QCOMPARE(m_books->start(Uuid::next(), 9'900), std::string("started"));
    QCOMPARE(m_books->start(Uuid::next(), 100), std::string("started"));
    QCOMPARE(m_books->start(Uuid::next(), 100), std::string("exceeds"));
}

// B75
void RefundTest::aHundredOnesAndAFiftyNeverExceed()
{
    std::vector<std::future<int>> running;
    for (int thread = 0; thread < 10; ++thread)
        running.push_back(inThread([this, thread] {
            db::Connection own = connectTo(m_books->database);
            int started = 0;
            for (int i = 0; i < 10; ++i)
                started += RefundBooks::startWith(own, Uuid::next(), m_books->paid.id, 100) == "started" ? 100 : 0;
            if (thread == 5)
                started += RefundBooks::startWith(own, Uuid::next(), m_books->paid.id, 5'000) == "started" ? 5'000 : 0;
            return started;
        }));
    int started = 0;
    for (auto& each : running)
        started += each.get();
    QVERIFY2(started > 5'000 && started <= 10'000, std::to_string(started).c_str());
    QCOMPARE(m_books->givenBack(), std::to_string(started) + "/0");
}

void RefundTest::unknownRefundsCountAgainstWhatIsLeft()
{
    const Uuid unknown = Uuid::next();
    QCOMPARE(m_books->refundWhole(unknown, 6'000, {.proof = "unknown", .reference = {}, .httpStatus = {}}),
             std::string("done Unknown"));
    QCOMPARE(m_books->givenBack(), std::string("6000/0"));
    QCOMPARE(m_books->start(Uuid::next(), 6'000), std::string("exceeds"));
}

// B77
void RefundTest::aRefundWithTheSameIdIsOne()
{
    const Uuid refund = Uuid::next();
    std::vector<std::future<std::string>> running;
    for (int i = 0; i < 20; ++i)
        running.push_back(inThread([this, refund] {
            db::Connection own = connectTo(m_books->database);
            return RefundBooks::startWith(own, refund, m_books->paid.id, 4'000);
        }));
    int started = 0;
    for (auto& each : running) {
        const std::string outcome = each.get();
        started += outcome == "started" ? 1 : 0;
        QVERIFY2(outcome == "started" || outcome == "repeated", outcome.c_str());
    }
    QCOMPARE(started, 1);
    QCOMPARE(m_books->givenBack(), std::string("4000/0"));
    QCOMPARE(m_books->end(refund, m_books->send(refund)), std::string("done Completed"));
    QCOMPARE(m_books->start(refund, 4'000), std::string("repeated"));
    QCOMPARE(m_books->givenBack(), std::string("0/4000"));
}

void RefundTest::anIdThatMeansSomethingElseIsRefused()
{
    const Uuid refund = Uuid::next();
    QCOMPARE(m_books->start(refund, 1'000), std::string("started"));
    QCOMPARE(m_books->start(refund, 1'001), std::string("other"));
    const Wanted second = m_books->pay("2", 1'000);
    QCOMPARE(RefundBooks::startWith(m_books->engine, refund, second.id, 1'000), std::string("other"));
    QCOMPARE(m_books->start(m_books->paid.id, 1'000), std::string("other"));
    QCOMPARE(m_books->givenBack(), std::string("1000/0"));
}

// B78
void RefundTest::aRefundIsNeverReversedNorItsPaymentTakenAgain()
{
    const Uuid refund = Uuid::next();
    QCOMPARE(m_books->refundWhole(refund, 10'000), std::string("done Completed"));
    const std::string before = m_books->sql("select string_agg(a::text, ' ' order by account_id) from tekil.account a");
    const std::string entries = m_books->sql("select count(*) from tekil.ledger_entry");
    for (int i = 0; i < 3; ++i) {
        QCOMPARE(m_books->start(Uuid::next(), 10'000), std::string("exceeds"));
        QCOMPARE(RefundBooks::startWith(m_books->engine, Uuid::next(), refund, 10'000), std::string("no_payment"));
        QCOMPARE(m_books->end(refund, 99), std::string("lost Completed"));
    }
    QCOMPARE(m_books->sql("select string_agg(a::text, ' ' order by account_id) from tekil.account a"), before);
    QCOMPARE(m_books->sql("select count(*) from tekil.ledger_entry"), entries);
}

void RefundTest::nothingIsGivenBackOfWhatWasNotTaken()
{
    const Wanted processing = m_books->sent("2", 1'000);
    QCOMPARE(RefundBooks::startWith(m_books->engine, Uuid::next(), processing.id, 500), std::string("not_completed"));
    QCOMPARE(m_books->finish({.id = processing.id, .proof = "unknown", .httpStatus = {}}), std::string("done"));
    QCOMPARE(RefundBooks::startWith(m_books->engine, Uuid::next(), processing.id, 500), std::string("not_completed"));
    const Wanted declined = m_books->sent("3", 1'000);
    QCOMPARE(m_books->finish({.id = declined.id, .proof = "declined"}), std::string("done"));
    QCOMPARE(RefundBooks::startWith(m_books->engine, Uuid::next(), declined.id, 500), std::string("not_completed"));
    QCOMPARE(RefundBooks::startWith(m_books->engine, Uuid::next(), Uuid::next(), 500), std::string("no_payment"));
    for (const std::int64_t amount : {0, -1})
        QCOMPARE(m_books->start(Uuid::next(), amount), std::string("exceeds"));
    QCOMPARE(m_books->sql("select count(*) from tekil.refund"), std::string("0"));
}

void RefundTest::tooLittleOnTheCollectionAccountHoldsNothing()
{
    // Its merchant was paid out meanwhile: the collection account has less than the payment brought.
    const Wanted second = m_books->pay("2", 4'000);
    QCOMPARE(m_books->start(Uuid::next(), 10'000), std::string("started"));
    m_books->sql("begin; select tekil.fund_account('" + Uuid::next().text()
                 + "', (select account_id from tekil.account where purpose = 'collection'), 1, 'test'); rollback");
    QCOMPARE(m_books->collected(), std::string("4000/10000"));
    m_books->sql(
        "with t as (insert into tekil.ledger_transaction (transaction_id, kind, posted_by, posted_at) values ('"
        + Uuid::next().text()
        + "', 'funding', 'payout', now()) returning transaction_id) insert into "
          "tekil.ledger_entry (transaction_id, line, account_id, amount_minor, currency, posted_at) select "
          "transaction_id, n, account_id, case purpose when 'collection' then -3500 else 3500 end, 'TRY', now() from "
          "t, (select row_number() over () as n, account_id, purpose from tekil.account where purpose in "
          "('collection', 'funding')) a");
    m_books->sql("update tekil.account set available_minor = available_minor - 3500 where purpose in ('collection', "
                 "'funding')");
    QCOMPARE(RefundBooks::startWith(m_books->engine, Uuid::next(), second.id, 501), std::string("insufficient"));
    QCOMPARE(RefundBooks::startWith(m_books->engine, Uuid::next(), second.id, 500), std::string("started"));
    QCOMPARE(m_books->collected(), std::string("0/10500"));
}

void RefundTest::aDeclinedRefundGivesAllBack()
{
    const Uuid refund = Uuid::next();
    QCOMPARE(m_books->refundWhole(refund, 10'000, {.proof = "declined", .code = "closed_card"}),
             std::string("done Failed"));
    QCOMPARE(m_books->givenBack(), std::string("0/0"));
    QCOMPARE(m_books->collected(), std::string("10000/0"));
    QCOMPARE(m_books->reversals(), std::string("0"));
    QCOMPARE(m_books->sql("select decline_code from tekil.refund"), std::string("closed_card"));
    QCOMPARE(m_books->refundWhole(Uuid::next(), 10'000), std::string("done Completed"));
}

void RefundTest::silenceIsUnknownAndAnInquiryEndsIt()
{
    const Uuid refund = Uuid::next();
    QCOMPARE(m_books->refundWhole(refund, 7'000, {.proof = "unknown", .reference = {}, .httpStatus = {}}),
             std::string("done Unknown"));
    QCOMPARE(m_books->collected(), std::string("3000/7000"));
    QCOMPARE(m_books->take(refund), std::int64_t(0)); // not before its pause
    m_books->makeDue(refund);
    const std::int64_t epoch = m_books->take(refund);
    QVERIFY(epoch > 0);
    QCOMPARE(m_books->end(refund, epoch, {.asked = true}, std::nullopt), std::string("done Completed"));
    QCOMPARE(m_books->givenBack(), std::string("0/7000"));
}

void RefundTest::aLostLeaseBooksNothingButTheProvidersWordCounts()
{
    const Uuid refund = Uuid::next();
    QCOMPARE(m_books->start(refund, 1'000), std::string("started"));
    const std::int64_t epoch = m_books->send(refund);
    m_books->makeDue(refund);
    const std::int64_t next = m_books->take(refund);
    QVERIFY(next > epoch);
    QCOMPARE(m_books->open(refund, epoch), std::int64_t(0));
    QCOMPARE(m_books->end(refund, epoch, {.proof = "unknown", .reference = {}}), std::string("lost Processing"));
    QCOMPARE(m_books->end(refund, epoch), std::string("done Completed"));
    QCOMPARE(m_books->end(refund, next, {.proof = "unknown", .reference = {}}), std::string("lost Completed"));
}

// B52's kind: money that comes to light after the end is told to people and revives nothing.
void RefundTest::whatContradictsAnEndIsACaseAndMovesNothing()
{
    const Uuid failed = Uuid::next();
    QCOMPARE(m_books->refundWhole(failed, 1'000, {.proof = "declined"}), std::string("done Failed"));
    QCOMPARE(m_books->end(failed, 99), std::string("lost Failed"));
    const Uuid given = Uuid::next();
    QCOMPARE(m_books->refundWhole(given, 2'000), std::string("done Completed"));
    QCOMPARE(m_books->end(given, 99, {.proof = "declined", .reference = {}}), std::string("lost Completed"));
    QCOMPARE(m_books->end(given, 99, {.reference = "BNK-2"}), std::string("lost Completed"));
    for (int i = 0; i < 2; ++i)
        QCOMPARE(m_books->end(given, 99), std::string("lost Completed")); // the same again is no news
    QCOMPARE(m_books->sql("select count(*) || ' ' || min(kind) from tekil.reconciliation_case"),
             std::string("1 refund_contradicted"));
    QCOMPARE(m_books->sql("select count(*) from tekil.reconciliation_case_fact"), std::string("3"));
    QCOMPARE(m_books->givenBack(), std::string("0/2000"));
}

void RefundTest::otherMoneyIsUnknownWithACase()
{
    QCOMPARE(m_books->refundWhole(Uuid::next(), 1'000, {.proof = "unknown", .code = "amount_mismatch"}),
             std::string("done Unknown"));
    QCOMPARE(m_books->sql("select kind from tekil.reconciliation_case"), std::string("refund_mismatch"));
    QCOMPARE(m_books->givenBack(), std::string("1000/0"));
}

void RefundTest::aNotFoundCountsOnlyWhereItIsFinalAndLateEnough()
{
    const Uuid refund = Uuid::next();
    QCOMPARE(m_books->refundWhole(refund, 1'000, {.proof = "unknown", .reference = {}, .httpStatus = {}}),
             std::string("done Unknown"));
    const auto ask = [&] {
        m_books->makeDue(refund);
        return m_books->end(refund, m_books->take(refund),
                            {.proof = "not_found", .reference = {}, .httpStatus = 404, .asked = true}, std::nullopt);
    };
    QCOMPARE(ask(), std::string("done Unknown"));
    m_books->sql("update tekil.provider_attempt set send_before = send_before - interval '2 hours'");
    QCOMPARE(ask(), std::string("done Unknown"));
    m_books->sql("update tekil.provider set not_found_final = true");
    QCOMPARE(ask(), std::string("done Failed"));
    QCOMPARE(m_books->sql("select failure_code from tekil.refund"), std::string("not_refunded"));
    QCOMPARE(m_books->collected(), std::string("10000/0"));
}

void RefundTest::nothingIsSentAfterTheSendDeadline()
{
    const Uuid refund = Uuid::next();
    QCOMPARE(m_books->start(refund, 1'000), std::string("started"));
    const std::int64_t epoch = m_books->take(refund);
    QCOMPARE(m_books->end(refund, epoch, {.proof = "expired", .reference = {}, .httpStatus = {}}, std::nullopt),
             std::string("done Processing")); // it is not over yet
    m_books->sql("update tekil.refund set created_at = created_at - interval '16 minutes'");
    m_books->makeDue(refund);
    const std::int64_t later = m_books->take(refund);
    QCOMPARE(m_books->open(refund, later), std::int64_t(0));
    QCOMPARE(m_books->end(refund, later, {.proof = "expired", .reference = {}, .httpStatus = {}}, std::nullopt),
             std::string("done Failed"));
    QCOMPARE(m_books->sql("select failure_code from tekil.refund"), std::string("not_sent"));
    QCOMPARE(m_books->givenBack(), std::string("0/0"));
}

void RefundTest::aSecondAttemptIsNotOpenedWhileOneIs()
{
    const Uuid refund = Uuid::next();
    QCOMPARE(m_books->start(refund, 1'000), std::string("started"));
    const std::int64_t epoch = m_books->take(refund);
    for (int i = 0; i < 3; ++i)
        QCOMPARE(m_books->open(refund, epoch), std::int64_t(1));
    QCOMPARE(
        m_books->sql("select count(*) from tekil.provider_attempt a join tekil.refund on refund_id = a.operation_id"),
        std::string("1"));
    QCOMPARE(m_books->end(refund, epoch), std::string("done Completed"));
}

void RefundTest::theRestOfAClosedPayersMoneyGoesToSuspense()
{
    m_books->sql("update tekil.account set status = 'closed' where account_id = " + std::to_string(m_books->account));
    QCOMPARE(m_books->refundWhole(Uuid::next(), 3'000), std::string("done Completed"));
    QCOMPARE(m_books->balance(), std::string("990000/0"));
    QCOMPARE(m_books->sql("select available_minor from tekil.account where purpose = 'suspense'"), std::string("3000"));
}

void RefundTest::aReversalNamesItsChargeAndNothingElse()
{
    const Uuid refund = Uuid::next();
    QCOMPARE(m_books->refundWhole(refund, 3'000), std::string("done Completed"));
    const std::string columns
        = "insert into tekil.ledger_transaction (transaction_id, kind, operation_id, reversal_of, "
          "posted_by, posted_at) values ('"
          + Uuid::next().text() + "', ";
    const std::string payment = "'" + m_books->paid.id.text() + "', ";
    for (const std::string& values :
         {"'reversal', " + payment + "'" + refund.text() + "', ", "'reversal', " + payment + "null, ",
          std::string("'funding', null, '") + m_books->paid.id.text() + "', "}) {
        const auto done = m_books->engine.exec(columns + values + "'test', now())");
        QVERIFY(!done.ok());
        QCOMPARE(done.error().sqlState, std::string("23514"));
    }
}

void RefundTest::peopleEndAnUnknownRefund()
{
    const auto resolve = [this](Uuid refund, const char* resolution) {
        return m_books->sql("select tekil.resolve_refund('" + refund.text() + "', '" + resolution
                            + "', 'statement', 'finance2', clock_timestamp())");
    };
    const RefundAnswer silence{.proof = "unknown", .reference = {}, .httpStatus = {}};
    const Uuid given = Uuid::next(), lost = Uuid::next();
    QCOMPARE(m_books->start(given, 1'000), std::string("started"));
    QCOMPARE(resolve(given, "refunded"), std::string("not_unknown"));
    QCOMPARE(m_books->end(given, m_books->send(given), silence), std::string("done Unknown"));
    QCOMPARE(resolve(given, "refunded"), std::string("done"));
    QCOMPARE(resolve(given, "refunded"), std::string("not_unknown"));
    QCOMPARE(m_books->refundWhole(lost, 2'000, silence), std::string("done Unknown"));
    QCOMPARE(resolve(lost, "not_refunded"), std::string("send_under_way"));
    m_books->sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s'");
    QCOMPARE(resolve(lost, "not_refunded"), std::string("done"));
    QCOMPARE(m_books->givenBack(), std::string("0/1000"));
    QCOMPARE(m_books->collected(), std::string("9000/0"));
}

TEKIL_TEST(RefundTest)
#include "refund_test.moc"
