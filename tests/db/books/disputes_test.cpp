// Disputes from events, settlement lines and operators' entries: one record, and one posting.
#include "tests/db/books/shop_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

namespace {

class DisputesTest : public QObject {
    Q_OBJECT

    std::unique_ptr<ShopBooks> m_shop;
    Wanted m_paid;

    std::string postings() const
    {
        return m_shop->sql("select count(*) from tekil.ledger_transaction where kind in ('chargeback', 'fee')");
    }
    std::string refundable() const
    {
        return m_shop->sql(
            "select (tekil.payment_cost(p)).refundable_minor from tekil.payment p where invoice_id = 'A'");
    }
    static std::string movement(int id, const std::string& amount, const std::string& fee)
    {
        return JsonWriter()
            .member("id", "txn_" + std::to_string(id))
            .member("amount", amount)
            .member("fee", fee)
            .member("currency", "TRY")
            .take();
    }
    std::string enter(const std::string& dispute, std::optional<std::int64_t> amountMinor = {})
    {
        return m_shop->act("record_dispute", m_paid.id.text(), ",\"dispute\":{" + dispute + "}", amountMinor);
    }

private Q_SLOTS:
    void init()
    {
        m_shop = std::make_unique<ShopBooks>();
        m_paid = m_shop->topUp("A", 10'000);
    }
    void cleanup() { QCOMPARE(m_shop->complaints(), ""s); }

    void anEventAndItsLineArePostedOnce_data() // NOLINT(readability-identifier-naming): QTest's name
    {
        QTest::addColumn<bool>("isLineFirst");
        QTest::addColumn<bool>("namesPayment");
        QTest::newRow("event first") << false << true;
        QTest::newRow("line first") << true << true;
        QTest::newRow("event first, line names only the dispute") << false << false;
        QTest::newRow("line first, and names only the dispute") << true << false;
    }
    void anEventAndItsLineArePostedOnce()
    {
        QFETCH(bool, isLineFirst);
        QFETCH(bool, namesPayment);
        for (const bool isLine : {isLineFirst, !isLineFirst}) {
            if (isLine)
                m_shop->report(ShopBooks::row(1, "dispute", namesPayment ? m_paid : Wanted(), -3'000, 1'500, "du_1"));
            else
                m_shop->event(m_paid, "disputed", "du_1", "30.00", ",\"movements\":[" + movement(1, "-30", "15") + "]");
        }
        QCOMPARE(m_shop->disputes() + "; " + m_shop->messages(), "du_1 open 3000; dispute.opened"s);
        QCOMPARE(m_shop->walletHas() + "; " + m_shop->system(), "7000/0; clearing -5500, fees -1500"s);
        QCOMPARE(postings() + m_shop->openCases(), "2"s);
        QCOMPARE(refundable(), "7000"s);
    }

    void aDisputeAfterARestoreReusesNoEventId()
    {
        m_shop->sql("select tekil.after_restore(gen_random_uuid())");
        m_shop->event(m_paid, "disputed", "D-1", "100.00");
        QCOMPARE(m_shop->sql("select sequence >= 1000 from tekil.outbox_message where kind = 'DisputeOpened'"), "t"s);
    }

    void aWinReturnsTheMoneyOnceEvenIfItIsReportedFirst()
    {
        m_shop->event(m_paid, "dispute_won", "D-1", "100.00");
        m_shop->event(m_paid, "disputed", "D-1", "100.00");
        QCOMPARE(postings(), "0"s);
        m_shop->report(ShopBooks::row(2, "dispute_reversal", m_paid, 10'000, -500));
        m_shop->report(ShopBooks::row(1, "dispute", m_paid, -10'000, 1'500));
        QCOMPARE(m_shop->disputes() + "; " + m_shop->messages(), "D-1 won 10000; dispute.opened dispute.won"s);
        QCOMPARE(m_shop->walletHas() + "; " + m_shop->system(), "10000/0; clearing -9000, fees -1000"s);
        QCOMPARE(refundable(), "10000"s);
    }

    void aLossKeepsTheAmountThatWasOpenedAndALateWinReturnsIt()
    {
        m_shop->event(m_paid, "disputed", "D-1", "30.00");
        m_shop->event(m_paid, "dispute_lost", "D-1", "100.00");
        QCOMPARE(m_shop->disputes() + " " + m_shop->walletHas(), "D-1 lost 3000 7000/0"s);
        m_shop->event(m_paid, "dispute_won", "D-1", "30.00");
        QCOMPARE(m_shop->walletHas() + " " + m_shop->messages(), "10000/0 dispute.opened dispute.lost dispute.won"s);
    }

    void aLossAfterAWinIsACaseUntilALineTakesTheMoney()
    {
        m_shop->event(m_paid, "dispute_won", "du_1", "100.00");
        m_shop->event(m_paid, "dispute_lost", "du_1", "100.00");
        QCOMPARE(m_shop->walletHas() + " " + m_shop->openCases(), "0/0 dispute_contradicted 10000"s);
        m_shop->report(ShopBooks::row(1, "dispute", m_paid, -10'000, 0, "du_1")
                       + ShopBooks::row(2, "dispute_reversal", m_paid, 10'000, 0, "du_1")
                       + ShopBooks::row(3, "dispute", m_paid, -10'000, 0, "du_1"));
        QCOMPARE(m_shop->disputes() + " " + m_shop->walletHas(), "du_1 open 10000 0/0"s);
    }

    void twoDisputesOfOnePaymentBothCount()
    {
        m_shop->event(m_paid, "disputed", "du_1", "30.00");
        m_shop->report(ShopBooks::row(2, "dispute", m_paid, -3'000, 0, "du_2"));
        QCOMPARE(m_shop->disputes() + " " + m_shop->walletHas(), "du_1 open 3000, du_2 open 3000 4000/0"s);
        m_shop->report(ShopBooks::row(3, "dispute_reversal", m_paid, 3'000, 0, "du_2"));
        QCOMPARE(m_shop->disputes() + " " + m_shop->walletHas(), "du_1 open 3000, du_2 won 3000 7000/0"s);
    }

    void anEventWithoutAReferenceContinuesTheDispute()
    {
        m_shop->event(m_paid, "disputed", "D-1", "30.00");
        m_shop->event(m_paid, "dispute_lost", "", "50.00");
        QCOMPARE(m_shop->disputes() + " " + m_shop->walletHas(), "D-1 lost 3000 7000/0"s);
    }

    void aPartialWinReturnsItsAmount()
    {
        m_shop->event(m_paid, "dispute_won", "D-1", "40.00");
        m_shop->event(m_paid, "disputed", "D-1", "100.00");
        QCOMPARE(m_shop->disputes() + " " + m_shop->walletHas(), "D-1 won 10000 4000/0"s);
    }

    void aFeeThatAReportListsApartIsPostedOnce()
    {
        m_shop->event(m_paid, "disputed", "du_1", "30.00", R"(,"fee":"15")");
        m_shop->report(ShopBooks::row(1, "dispute", m_paid, -3'000, 0, "du_1") + ShopBooks::row(2, "fee", {}, -1'500));
        QCOMPARE(m_shop->system(), "clearing -5500, fees -1500"s);
    }

    void theDisputeOfAnExtraChargeNeverPaysTheMerchant()
    {
        const Wanted second{.key = {}, .invoice = "second", .id = m_paid.id};
        m_shop->report(ShopBooks::row(1, "charge", m_paid, 10'000) + ShopBooks::row(2, "charge", second, 10'000));
        for (const auto& [id, charge] : {std::pair(3, second), {4, m_paid}}) {
            m_shop->report(ShopBooks::row(id, "dispute", charge, -10'000, 0, "du_" + charge.invoice));
            QCOMPARE(m_shop->act("book_difference", m_shop->caseOf("chargeback")), "executed"s);
        }
        m_shop->report(ShopBooks::row(5, "dispute_reversal", second, 10'000, 0, "du_second"));
        QCOMPARE(m_shop->act("book_difference", m_shop->caseOf("chargeback_reversed")), "executed"s);
        QCOMPARE(m_shop->walletHas() + m_shop->system() + " " + m_shop->messages(), "0/0 dispute.opened"s);
    }

    void anOperatorCorrectsAnEntry()
    {
        QCOMPARE(enter(R"("status":"dispute_won","disputeReference":"mail 7","fee":"150")"), "executed"s);
        QCOMPARE(enter(R"("status":"dispute_lost","disputeReference":"mail 7","fee":"15")"), "executed"s);
        QCOMPARE(m_shop->disputes() + "; " + m_shop->system() + m_shop->openCases(),
                 "mail 7 lost 10000; clearing 1500, fees -1500"s);
    }

    void answeringAnInquiryTakesNothing()
    {
        m_shop->event(m_paid, "dispute_inquiry", "D-1", "100.00");
        QCOMPARE(enter(R"("status":"disputed","isAnswered":true,"disputeId":)"
                       + quoteJson(m_shop->sql("select dispute_id from tekil.dispute"))),
                 "executed"s);
        QCOMPARE(postings() + m_shop->sql("select is_answered from tekil.dispute"), "0t"s);
    }

    void anInquiryTakesNothingAndLeavesThePaymentRefundable()
    {
        m_shop->event(m_paid, "dispute_inquiry", "du_1", "100.00", ",\"movements\":[]");
        QCOMPARE(postings() + " " + refundable(), "0 10000"s);
        m_shop->event(m_paid, "disputed", "du_1", "100.00", ",\"movements\":[]");
        QCOMPARE(postings() + " " + refundable(), "0 0"s);
        QCOMPARE(ShopBooks::startWith(m_shop->engine, Uuid::next(), m_paid.id, 1), "exceeds"s);
    }

    void aDisputeWaitsForItsPaymentsOutcome()
    {
        const Wanted unknown = m_shop->topUp("B", 4'000, "unknown");
        m_shop->event(unknown, "disputed", "D-1", "40.00");
        QCOMPARE(m_shop->statusOf(unknown.id) + " " + m_shop->openCases(), "Unknown chargeback 4000"s);
        m_shop->sql("select tekil.resolve_payment(" + quoted(unknown.id.text())
                    + ", 'charged', null, 'statement', 'finance1', clock_timestamp())");
        m_shop->apply();
        QCOMPARE(m_shop->walletHas() + m_shop->openCases(), "10000/0"s);
    }

    void aPaymentFromAnAccountIsBookedOnceFromItsCase()
    {
        m_shop->event(m_shop->paid, "disputed", "D-1", "40.00");
        QCOMPARE(m_shop->openCases(), "chargeback 4000"s);
        QCOMPARE(m_shop->act("book_difference", m_shop->caseOf("chargeback")), "executed"s);
        m_shop->report(ShopBooks::row(1, "dispute", m_shop->paid, -4'000));
        QCOMPARE(m_shop->collected() + m_shop->openCases(), "6000/0"s);
        m_shop->event(m_shop->paid, "dispute_won", "D-1", "40.00");
        QCOMPARE(m_shop->act("book_difference", m_shop->caseOf("chargeback_reversed")), "executed"s);
        QCOMPARE(m_shop->collected() + m_shop->openCases(), "10000/0"s);
    }

    void anEventThatDoesNotFitOpensACaseAndPostsNothing()
    {
        m_shop->event(Wanted(), "disputed", "D-1", "40.00");
        m_shop->event(m_paid, "disputed", "D-2", "1.001");
        m_shop->event(m_paid, "disputed", "D-3", "100.01");
        QCOMPARE(m_shop->openCases(), "chargeback 10001, unexpected_dispute 4000, unexpected_dispute 10000"s);
        QCOMPARE(postings(), "0"s);
    }

    void anOperatorsEntryIsPostedOnceBesideItsLine()
    {
        QCOMPARE(enter(R"("status":"disputed")"), "evidence_invalid"s);
        QCOMPARE(enter(R"("status":"disputed","disputeReference":"mail 7")", 10'001), "exceeds"s);
        QCOMPARE(enter(R"("status":"disputed","disputeReference":"mail 7","fee":"5")", 4'000), "executed"s);
        QCOMPARE(m_shop->previewed["entries"_L1].toArray().size(), 4);
        QCOMPARE(m_shop->walletHas() + "; " + m_shop->system(), "6000/0; clearing -5500, fees -500"s);
        m_shop->report(ShopBooks::row(1, "dispute", m_paid, -4'000, 500));
        QCOMPARE(postings(), "2"s);
        QCOMPARE(enter(R"("status":"dispute_won","disputeId":)"
                       + quoteJson(m_shop->sql("select dispute_id from tekil.dispute"))),
                 "executed"s);
        QCOMPARE(m_shop->disputes() + " " + m_shop->walletHas(), "mail 7 won 4000 10000/0"s);
    }

    void anOperatorClosesADisputeThatOnlyALineReported()
    {
        m_shop->report(ShopBooks::row(1, "dispute", m_paid, -4'000) + ShopBooks::row(2, "dispute", m_paid, -4'000));
        const std::string last = "from tekil.dispute order by line_ids desc limit 1";
        QCOMPARE(enter(R"("status":"dispute_lost","disputeId":)" + quoteJson(m_shop->sql("select dispute_id " + last))),
                 "executed"s);
        QCOMPARE(m_shop->sql("select status " + last), "lost"s);
        QCOMPARE(m_shop->disputes() + " " + postings(), "lost 4000, open 4000 2"s);
    }

    void anAlarmRunsFromThreeDaysBeforeTheDeadlineUntilEvidenceIsSubmitted()
    {
        const auto alarms = [this](const std::string& moment) {
            return m_shop->sql("select string_agg(subject, ' ') from tekil.alarm_conditions(" + quoted(moment)
                               + ") where kind = 'dispute_deadline'");
        };
        const std::string due = R"(,"evidenceDueAt":"2040-01-10T12:00:00Z")";
        m_shop->event(m_paid, "disputed", "D-1", "30.00", due);
        QCOMPARE(alarms("2040-01-07 11:59Z"), ""s);
        QCOMPARE(alarms("2040-01-07 12:01Z"), "bank"s);
        m_shop->event(m_paid, "disputed", "D-1", "30.00", due + ",\"isAnswered\":true");
        QCOMPARE(alarms("2040-01-07 12:01Z"), ""s);
        m_shop->event(m_paid, "disputed", "D-1", "30.00", R"(,"evidenceDueAt":"2040-02-10T12:00:00Z")");
        QCOMPARE(alarms("2040-02-09 12:00Z"), "bank"s);
    }

    void verifyFindsARecordThatDiffersFromItsEvidence()
    {
        m_shop->event(m_paid, "disputed", "D-1", "30.00");
        m_shop->sql("update tekil.dispute set taken_minor = taken_minor + 1");
        QVERIFY(m_shop->failedChecks().find("disputes") != std::string::npos);
        m_shop->sql("update tekil.dispute set taken_minor = taken_minor - 1");
    }
};

TEKIL_TEST(DisputesTest)

} // namespace

#include "disputes_test.moc"
