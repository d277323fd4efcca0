// What follows when a provider revises an outcome: holds, the check before a send, corrections and webhooks.
#include "core/db/online_steps.h"
#include "tests/db/payments/outgoing/treasury.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;

class RevisionsTest : public QObject {
    Q_OBJECT

    std::unique_ptr<Treasury> m_shop;
    Wanted m_paid; // a top-up of 100.00

    ShopBooks& books() const { return m_shop->books; }
    std::string wallet() const { return m_shop->funds(books().wallet); }
    void report(const std::string& proof, const std::string& reference = "pi_T") const
    {
        books().finish({.id = m_paid.id, .proof = proof, .attempt = {}, .reference = reference, .asked = true});
    }
    std::string book(const std::string& kind) const { return books().act("book_difference", books().caseOf(kind)); }
    OperationPtr withdraw(const std::string& amount, const std::string& key = "K") const
    {
        return m_shop->accepted(
            m_shop->withdrawal(key, R"("reference":"W","amount":")" + amount + R"(","accountId":)" + books().wallet));
    }
    // "sent", or the reason why it failed instead.
    std::string send(const OperationPtr& operation) const
    {
        if (m_shop->run<operations::AttemptStep>(operation) == operations::Stage::Call)
            return "sent";
        m_shop->run<operations::FinishStep>(operation);
        return m_shop->stateOf(*operation) + " "
               + books().sql("select facts ->> 'code' from tekil.key_event where kind = 'not_sent'");
    }
    std::string corrections() const
    {
        return books().sql("select string_agg(concat_ws(' ', tekil.message_type(kind), j ->> 'status', j #>> "
                           "'{correction,outcome}', j #>> '{correction,amount}'), ', ' order by created_at) from "
                           "tekil.outbox_message, cast(body as jsonb) j where kind ~ 'Corrected'");
    }

private Q_SLOTS:
    void init()
    {
        m_shop = std::make_unique<Treasury>();
        m_paid = books().topUp("T", 10'000);
    }
    void cleanup()
    {
        const auto ended = std::move(m_shop);
        QCOMPARE(ended->books.complaints(), ""s);
    }

    void aHoldTakesLaterCreditsAndEndsWithItsCase_data()
    {
        QTest::addColumn<QString>("mode");
        for (const char* mode : {"'plain', null", "'sharded', '4'", "'append_only', null"})
            QTest::newRow(mode) << QString::fromLatin1(mode);
    }
    void aHoldTakesLaterCreditsAndEndsWithItsCase()
    {
        QFETCH(QString, mode);
        books().sql("select tekil.set_posting_mode(gen_random_uuid(), " + books().wallet + ", " + mode.toStdString()
                    + ", 'test')");
        books().spend(3'000);
        books().strayEvent("refunded", "re_1", "100.00", m_paid.id.text());
        QCOMPARE(wallet() + " " + books().spend(1), "0/70 insufficient"s);
        books().topUp("U", 5'000);
        QCOMPARE(wallet(), "20/100"s);
        QCOMPARE(ShopBooks::startWith(books().engine, Uuid::next(), m_paid.id, 1), "exceeds"s);
        QCOMPARE(books().act("close_case", books().caseOf("unexpected_refund")), "executed"s);
        QCOMPARE(wallet(), "120/0"s);
    }

    void aDeclineAndItsRetractionCorrectThePaymentAndItsInvoice()
    {
        const std::string response = "select response_body from tekil.key_response where idempotency_key = 'key-T'",
                          first = books().sql(response);
        const std::string invoices = "select count(*) from tekil.business_identity where invoice_id = 'T'";
        report("declined");
        QCOMPARE(book("late_decline"), "executed"s);
        QCOMPARE(books().previewed["warnings"_L1].toArray(), QJsonArray());
        QCOMPARE(wallet() + books().system() + books().openCases() + " " + books().sql(invoices), "0/0 0"s);
        QCOMPARE(books().sql(response), first);
        report("captured");
        QCOMPARE(book("late_decline"), "executed"s);
        QCOMPARE(wallet() + " " + books().sql(invoices), "100/0 1"s);
        QCOMPARE(corrections(),
                 "payment.corrected Completed Failed 100.00, payment.corrected Completed Completed 100.00"s);
    }

    void aDeclinedDuplicateLeavesThePaymentAlone_data()
    {
        QTest::addColumn<QString>("status");
        QTest::newRow("declined") << u"declined"_s;
        QTest::newRow("voided") << u"canceled"_s;
    }
    void aDeclinedDuplicateLeavesThePaymentAlone()
    {
        QFETCH(QString, status);
        report("captured", "pi_again");
        book("duplicate_charge");
        const auto outcome = operations::Outcome::of(
            providers::classifyObject(JsonWriter()
                                          .member("operationId", m_paid.id.text())
                                          .member("status", status.toStdString())
                                          .member("providerReference", "pi_again")
                                          .take(),
                                      m_paid.id, Money(10'000, must(Currency::fromCode("TRY"))), OperationKind::Charge),
            true);
        must(db::runBatch(books().engine, sql::operations::finish,
                          {operations::argumentsOf({m_paid.id, 0, outcome, {}, {}}, books().instance, {})}));
        QCOMPARE(wallet(), "100/0"s);
        QCOMPARE(book("late_decline"), "executed"s);
        QCOMPARE(books().system() + corrections() + books().openCases(), "clearing -10000"s);
        QCOMPARE(books().sql("select count(*) from console.inbox"), "0"s);
    }

    void aDeclinedDuplicateCanBeCapturedAgain_data()
    {
        QTest::addColumn<bool>("isLate");
        QTest::newRow("duplicate_charge") << false;
        QTest::newRow("late_capture") << true;
    }
    void aDeclinedDuplicateCanBeCapturedAgain()
    {
        QFETCH(bool, isLate);
        if (isLate) {
            m_paid = books().topUp("L", 5'000, "unknown");
            report("declined", "pi_L");
            report("captured", "pi_L");
            book("late_capture");
        }
        const auto ledger = [this] {
            return wallet() + books().system() + books().caseOf("late_decline") + " due "
                   + books().sql(
                       "select count(*) from tekil.payment p, tekil.extra_charges(p) x where x.status = 'due'");
        };
        const std::string without = ledger();
        report("captured", "pi_again");
        book(isLate ? "late_capture" : "duplicate_charge");
        const std::string with = ledger();
        for (const bool isCaptured : {false, true, false, true}) {
            const std::string proof = isCaptured ? "captured" : "declined";
            report(proof, "pi_again");
            QCOMPARE(book("late_decline"), "executed"s);
            report(proof, "pi_again"); // a repeat
            QCOMPARE(ledger(), isCaptured ? with : without);
        }
    }

    void aDuplicateCanBeDeclinedAfterItsPayment()
    {
        report("captured", "pi_again");
        book("duplicate_charge");
        for (const char* reference : {"pi_T", "pi_again"}) {
            report("declined", reference);
            QCOMPARE(book("late_decline"), "executed"s);
        }
        QCOMPARE(wallet() + books().system() + books().openCases(), "0/0"s);
    }

    void eachLateChargeIsDeclinedByItsReference()
    {
        m_paid = books().topUp("L", 5'000, "unknown");
        report("declined", "pi_L");
        report("captured", "pi_L");
        book("late_capture");
        books().act("move_suspense", books().caseOf("suspense"), ",\"accountId\":" + books().wallet);
        report("captured", "pi_again");
        book("late_capture");
        for (const auto& [reference, left] :
             {std::pair("pi_again", "150/0 clearing -15000"s), {"pi_L", "100/0 clearing -10000"s}}) {
            report("declined", reference);
            QCOMPARE(book("late_decline"), "executed"s);
            QCOMPARE(wallet() + " " + books().system() + books().openCases(), left);
        }
    }

    void anUnsentWithdrawalPaysANewDebt()
    {
        const auto waiting = withdraw("100");
        books().event(m_paid, "disputed", "D-1", "100.00");
        QCOMPARE(send(waiting), "Failed account_owes"s);
        QCOMPARE(books().walletHas(), "0/0"s);
    }

    void aWithdrawalThatAwaitsApprovalIsHeldInstead()
    {
        books().sql("update tekil.merchant set approve_above = 0");
        const auto waiting = withdraw("100");
        report("declined");
        books().follow();
        QCOMPARE(m_shop->status(waiting), "Failed not_approved"s);
        QCOMPARE(books().sql("select held_minor from tekil.case_hold"), "10000"s);
    }

    void aWithdrawalIsSentIfTheAccountCoversTheHoldToo()
    {
        const auto waiting = withdraw("60");
        books().strayEvent("refunded", "re_1", "40.00", m_paid.id.text());
        QCOMPARE(send(waiting), "sent"s);
    }

    void aDisabledMerchantSendsNothing()
    {
        const auto waiting = withdraw("60");
        books().sql("update tekil.merchant set disabled = true");
        QCOMPARE(send(waiting), "Failed switched_off"s);
    }

    void anUnsentRefundYieldsToAChargeback()
    {
        books().topUp("U", 50'000);
        const auto refund = m_shop->accepted(m_shop->followUp(
            {books().merchant, "R", m_paid.id, must(payments::readRefundRequest("{\"amount\":\"100\"}"))}));
        books().event(m_paid, "disputed", "D-1", "100.00");
        QCOMPARE(send(refund), "Failed not_refundable"s);
    }

    void aFailedWithdrawalThatWasPaidStopsItsSuccessor()
    {
        const auto first = withdraw("40");
        m_shop->report(first, "declined");
        const auto second = withdraw("40", "L");
        m_shop->report(first, "paid");
        QCOMPARE(send(second), "Failed reference_paid"s);
        book("withdrawal_contradicted");
        QCOMPARE(m_shop->stateOf(*withdraw("40", "M")), ""s);
        QCOMPARE(wallet(), "60/0"s);
        m_shop->report(first, "returned");
        QCOMPARE(corrections(),
                 "withdrawal.corrected Failed Completed 40.00, withdrawal.corrected Failed Returned 40.00"s);
    }

    void aDashboardRefundStandsAfterAWonDispute()
    {
        books().strayEvent("refunded", "re_1", "100.00", m_paid.id.text());
        books().event(m_paid, "disputed", "D-1", "100.00");
        book("unexpected_refund");
        books().event(m_paid, "dispute_won", "D-1", "100.00");
        QCOMPARE(books().walletHas() + books().system() + " "
                     + books().sql("select sum(refunded_minor) from tekil.payment"),
                 "0/0 10000"s);
    }

    void aSecondChargebackIsPostedOnceWithItsLines()
    {
        for (const char* status : {"dispute_inquiry", "disputed", "dispute_won", "disputed"})
            books().event(m_paid, status, "dp_1", "100.00");
        QCOMPARE(wallet(), "0/100"s);
        QCOMPARE(book("dispute_contradicted"), "executed"s);
        books().report(ShopBooks::row(1, "dispute", m_paid, -10'000, 0, "dp_1")
                       + ShopBooks::row(2, "dispute_reversal", m_paid, 10'000, 0, "dp_1")
                       + ShopBooks::row(3, "dispute", m_paid, -10'000, 0, "dp_1"));
        books().event(m_paid, "dispute_lost", "dp_1", "100.00");
        QCOMPARE(books().walletHas() + books().openCases() + " " + books().disputes(), "0/0 dp_1 lost 10000"s);
        QCOMPARE(books().messages(), "dispute.opened dispute.updated dispute.won dispute.opened dispute.lost"s);
    }

    void linesWithoutAReferenceAreTheSameSecondChargeback_data()
    {
        QTest::addColumn<bool>("isBookedFirst");
        QTest::newRow("booked first") << true;
        QTest::newRow("listed first") << false;
    }
    void linesWithoutAReferenceAreTheSameSecondChargeback()
    {
        QFETCH(bool, isBookedFirst);
        books().event(m_paid, "disputed", "D-1", "100.00");
        books().event(m_paid, "dispute_won", "D-1", "100.00");
        books().event(m_paid, "disputed", "D-1", "40.00");
        QCOMPARE(wallet(), "60/40"s);
        if (isBookedFirst)
            book("dispute_contradicted");
        books().report(ShopBooks::row(1, "dispute", m_paid, -10'000)
                       + ShopBooks::row(2, "dispute_reversal", m_paid, 10'000)
                       + ShopBooks::row(3, "dispute", m_paid, -4'000));
        if (!isBookedFirst)
            book("dispute_contradicted");
        QCOMPARE(wallet() + books().openCases(), "60/0"s);
    }

    void aRetractedReportOutdatesItsRequest()
    {
        report("declined");
        books().approved({.kind = "book_difference", .object = books().caseOf("late_decline"), .reasonCode = "other"});
        report("captured");
        QCOMPARE(books().execute(), "stale"s);
        QCOMPARE(book("late_decline"), "executed"s);
        QCOMPARE(books().previewed["warnings"_L1].toArray(), QJsonArray{u"report_retracted"_s});
    }

    void aDuplicateCanReturnBeforeItsDeclineIsBooked()
    {
        books().report(ShopBooks::row(1, "charge", m_paid, 10'000));
        report("captured", "pi_again");
        book("duplicate_charge");
        const std::string ledger = wallet() + books().system();
        report("declined", "pi_again");
        books().approved({.kind = "book_difference", .object = books().caseOf("late_decline"), .reasonCode = "other"});
        report("captured", "pi_again");
        QCOMPARE(books().execute(), "stale"s);
        Wanted again = m_paid;
        again.invoice = "again";
        books().report(ShopBooks::row(2, "charge", again, 10'000));
        QCOMPARE(book("late_decline"), "object_state"s); // nothing is left to book
        QCOMPARE(books().act("close_case", books().caseOf("late_decline")), "executed"s);
        QCOMPARE(wallet() + books().system(), ledger);
        QCOMPARE(books().sql("select x.status from tekil.payment p, tekil.extra_charges(p) x"), "due"s);
    }

    void aLateChargeThatWasKeptPaysItsRefundAndItsChargeback()
    {
        m_paid = books().topUp("L", 5'000, "unknown");
        report("declined", "pi_L");
        report("captured", "pi_L");
        book("late_capture");
        books().act("move_suspense", books().caseOf("suspense"), ",\"accountId\":" + books().wallet);
        books().strayEvent("refunded", "re_1", "20.00", m_paid.id.text());
        books().event(m_paid, "disputed", "D-1", "30.00");
        QCOMPARE(wallet(), "100/50"s);
        book("unexpected_refund");
        book("chargeback");
        QCOMPARE(wallet() + books().openCases(), "100/0"s);
        QCOMPARE(
            corrections(),
            "payment.corrected Failed Completed 50.00, payment.corrected Failed Completed 30.00, payment.corrected Failed Failed 50.00"s);
    }

    void aSmallerLineHoldsTheDifference()
    {
        books().report(ShopBooks::row(1, "charge", m_paid, 8'000));
        QCOMPARE(wallet(), "80/20"s);
        book("amount_mismatch");
        QCOMPARE(wallet() + " " + corrections(), "80/0 payment.corrected Completed Completed 80.00"s);
    }

    void theUpgradeHoldsTheMoneyOfOpenCases()
    {
        books().sql("set session_replication_role = replica; select tekil.open_cases('{capture_contradicted}', array["
                    + quoted(m_paid.id.text())
                    + "::uuid], '{capture}', array[jsonb_build_object('proof', 'declined')], gen_random_uuid()); reset "
                      "session_replication_role; "
                      "update tekil.backfill set finished_at = null where version = 107");
        QCOMPARE(wallet(), "100/0"s);
        must(db::runBackfills(books().owner, db::embeddedSchema()));
        QCOMPARE(wallet(), "0/100"s);
        book("capture_contradicted");
        QCOMPARE(wallet() + " " + corrections(), "0/0 payment.corrected Completed Failed 100.00"s);
    }

    void anEventThatKeepsFailingHasACase()
    {
        books().sql("insert into tekil.provider_event (provider_id, content_hash, body, received_at, next_at, tries) "
                    "select provider_id, sha256(''), '{}', now(), now(), 3 from tekil.provider");
        must(books().engine.run(sql::events::take, db::Params().add(1)));
        QCOMPARE(books().openCases(), "cannot_post"s);
        books().sql("update tekil.provider_event set state = 'ignored', outcome = '', ended_at = now()");
        QCOMPARE(books().openCases(), ""s);
    }
};

TEKIL_TEST(RevisionsTest)

#include "revisions_test.moc"
