// book_difference makes the ledger match the provider, once, whichever source reports the movement.
#include "tests/db/reconciliation/bank_account.h"
#include "tests/db/reconciliation/booking_fixture.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class BookingsTest : public QObject, BookingFixture {
    Q_OBJECT

private Q_SLOTS:
    void init() { reset(); }
    void cleanup()
    {
        const std::string left = openCases() + m_desk->complaints();
        m_desk.reset();
        QCOMPARE(left, ""s);
    }

    void anExcessGoesToSuspenseUntilItIsReturned()
    {
        settle({line("CAP-1", 36'100)});
        QCOMPARE(openCases(), "amount_mismatch 1000"s);
        QCOMPARE(book(), "clearing -1000, suspense 1000"s);
        push("refunded", "R-1", "10.00");
        QCOMPARE(book(), "suspense -1000, clearing 1000"s);
        QCOMPARE(m_desk->givenBack(), "0/0"s);
    }

    void aShortfallIsTheReverse()
    {
        settle({line("CAP-1", 34'100)});
        QCOMPARE(openCases(), "amount_mismatch 1000"s);
        QCOMPARE(book(), "suspense -1000, clearing 1000"s);
    }

    void anotherCurrencyIsBookedInBoth()
    {
        settle({{.reference = "CAP-1", .operation = m_desk->paid.id.text(), .amountMinor = 900, .currency = "USD"}});
        QCOMPARE(book(), "suspense -35100, clearing -900, suspense 900, clearing 35100"s);
    }

    void anExcessPostedByAResolutionIsNotPostedAgain()
    {
        const Wanted payment = m_desk->unknown("2", 500);
        m_desk->approved({.kind = "resolve_charged", .object = payment.id.text(), .amountMinor = 600});
        m_desk->execute();
        settle({{.reference = "CAP-2", .operation = payment.id.text(), .amountMinor = 630}});
        QCOMPARE(book(), "clearing -30, suspense 30"s);
    }

    void aPanelRefundIsBookedOnce_data()
    {
        QTest::addColumn<QByteArray>("steps"); // event, file, book
        QTest::addColumn<QByteArray>("reference");
        QTest::addColumn<bool>("namesPayment");
        for (const char* steps : {"ebf", "fbe", "efb", "feb"}) {
            QTest::addRow("%s, own reference", steps) << QByteArray(steps) << "R-1"_ba << true;
            QTest::addRow("%s, the charge's reference", steps) << QByteArray(steps) << "CAP-1"_ba << true;
        }
        for (const char* steps : {"ebf", "feb"})
            QTest::addRow("%s, no payment named", steps) << QByteArray(steps) << "R-1"_ba << false;
    }

    void aPanelRefundIsBookedOnce()
    {
        QFETCH(QByteArray, steps);
        QFETCH(QByteArray, reference);
        QFETCH(bool, namesPayment);
        for (const char step : steps) {
            if (step == 'e')
                push("refunded", "R-1", "50.00");
            else if (step == 'f')
                settle({{.reference = reference.toStdString(),
                         .operation = namesPayment ? m_desk->paid.id.text() : "panel",
                         .amountMinor = -5'000}});
            else
                QCOMPARE(book(), "collection -5000, payer 5000"s);
        }
        QCOMPARE(m_desk->givenBack(), "0/5000"s);
        QCOMPARE(m_desk->sql("select count(*) from tekil.settlement_match m join tekil.refund r on r.refund_id = "
                             "m.leg_id and r.status = 'Completed'"),
                 "1"s);
        QCOMPARE(m_desk->sql(
                     "select count(*) from tekil.provider_attempt a join tekil.refund on refund_id = a.operation_id"),
                 "0"s);
        QCOMPARE(m_desk->start(Uuid::next(), 30'101), "exceeds"s);
    }

    void refundsThatShareTheChargesReferenceAreEachBooked()
    {
        settle({line("CAP-1", -1'000), line("CAP-1", -2'000)});
        QCOMPARE(openCases(), "unexpected_refund 3000"s);
        QCOMPARE(book(), "collection -2000, collection -1000, payer 1000, payer 2000"s);
    }

    void casesOfTwoKindsBookOneRefundOnce()
    {
        const Uuid id = Uuid::next();
        m_desk->refundWhole(id, 5'000, {.proof = "declined"});
        settle({line("RF", -5'000)});
        m_desk->end(id, 0, {.reference = "RF"});
        QCOMPARE(openCases(), "unexpected_refund 5000, refund_contradicted 5000"s);
        QCOMPARE(book(), "collection -5000, payer 5000"s);
    }

    void aPossibleEchoNeedsItsOwnLine()
    {
        const Uuid id = Uuid::next();
        m_desk->refundWhole(id, 5'000, {.reference = {}});
        push("refunded", "RF", "50.00", Names::Payment);
        QCOMPARE(book(), "nothing to book"s);
        settle({{.reference = "OWN", .operation = id.text(), .amountMinor = -5'000}, line("RF", -5'000)});
        QCOMPARE(m_desk->sql("select (tekil.preview_booking('1', null)).warnings ->> 0"), "similar_movement"s);
        QCOMPARE(book(), "collection -5000, payer 5000"s);
    }

    void aRedeliveredEventWithoutAReferenceCountsOnce()
    {
        push("refunded", "CAP-1", "50.00", Names::Payment);
        push("refunded", "CAP-1", "50.00", Names::Payment);
        QCOMPARE(book(), "collection -5000, payer 5000"s);
    }

    void aReturnedDuplicateWaitsForTheDuplicate()
    {
        push("refunded", "RF", "351.00");
        settle({line("CAP-1", 35'100), line("CAP-2", 35'100)});
        QCOMPARE(book(), "clearing -35100, suspense 35100"s);
        QCOMPARE(book(), "suspense -35100, clearing 35100"s);
    }

    void aRefundLeavesSuspenseOnceItsPaymentIsKnown()
    {
        push("refunded", "RF", "50.00", Names::Itself);
        QCOMPARE(book(), "suspense -5000, clearing 5000"s);
        settle({line("RF", -5'000)});
        QCOMPARE(book(), "clearing -5000, collection -5000, payer 5000, suspense 5000"s);
    }

    void aCaseWaitsWholeForAnUnknownRefund()
    {
        const Uuid id = Uuid::next();
        m_desk->refundWhole(id, 5'000, {.proof = "unknown", .reference = {}});
        push("refunded", "R-1", "50.00");
        push("refunded", "R-2", "20.00");
        QCOMPARE(book(), "nothing to book"s);
        m_desk->end(id, 0, {.proof = "declined"});
        QCOMPARE(book(), "collection -5000, collection -2000, payer 2000, payer 5000"s);
    }

    void aLinesAmountReplacesAnEvents()
    {
        push("refunded", "RF", "50.00");
        settle({line("RF", -5'200)});
        QCOMPARE(book(), "collection -5200, payer 5200"s);
    }

    void aPanelRefundThatFailsIsNotBooked()
    {
        push("refunded", "RF", "50.00");
        push("declined", "RF", "50.00");
        QCOMPARE(book(), "nothing to book"s);
        closeCase();
    }

    void aMerchantCannotRepeatAnUnbookedPanelRefund()
    {
        push("refunded", "RF", "351.00");
        QCOMPARE(m_desk->sql("select tekil.start_refund(gen_random_uuid(), operation_id, 1, null, 'merchant', 'K') "
                             "from tekil.payment"),
                 "exceeds"s);
        book();
    }

    void aCorrectionUndoesABookedExcess()
    {
        settle({line("CAP-1", 36'100)});
        book();
        settle({line("CAP-1", 35'100)});
        QCOMPARE(book(), "suspense -1000, clearing 1000"s);
    }

    void aNewReportMakesTheRequestStale()
    {
        push("refunded", "R-1", "300.00");
        m_desk->approved({.kind = "book_difference", .object = "1", .reasonCode = "other"});
        push("refunded", "R-2", "60.00"); // more than is left
        QCOMPARE(m_desk->execute(), "stale"s);
        QCOMPARE(book(), "collection -30000, suspense -6000, clearing 6000, payer 30000"s);
    }

    void aRefundThatFailsAfterSuccessIsReversedOnce()
    {
        m_desk->sql("update tekil.merchant set refunds_allowed = true");
        const Uuid id = Uuid::next();
        m_desk->sql("select count(*) from tekil.payment p, tekil.claim_keys(array[row (p.merchant_id, 'K', '"
                    + id.text()
                    + "', 'refund', p.operation_id, 1, sha256(''), p.collection_account_id, p.provider_id, null, "
                      "p.payment_type, "
                      "p.invoice_id, false, 5000, p.currency, null, null, null, null, null, null, "
                      "null)::tekil.claim_row], null, '0') c, "
                      "tekil.accept_operations('refund', array[c.operation_id], '{1}', null)");
        m_desk->end(id, m_desk->send(id));
        const std::string response = "select response_body from tekil.idempotency_record where kind = 'refund'";
        const std::string stored = m_desk->sql(response);
        m_desk->end(id, 0, {.proof = "declined"});
        QCOMPARE(openCases(), "refund_contradicted 5000"s);
        QCOMPARE(book(), "payer -5000, collection 5000"s);
        QCOMPARE(m_desk->givenBack(), "0/0"s);
        QCOMPARE(m_desk->sql(response), stored);
        QCOMPARE(m_desk->sql("select requested_by from console.ledger_correction where kind = 'reversal'"),
                 "shop (API)"s);
        QCOMPARE(
            m_desk->sql(
                "select string_agg(kind, ' ' order by sequence) from tekil.outbox_message where body ~ 'reversedAt'"),
            "RefundFailed RefundCorrected"s);

        must(importInto(*m_desk, bankFile({line("CAP-1", 5'000)})));
        m_desk->sql("update tekil.settlement_line set kind = 'refund_reversal'"); // a kind that this format lacks
        apply();
        QCOMPARE(m_desk->sql("select count(*) from tekil.reconciliation_case"), "2"s);
        QCOMPARE(book(), "nothing to book"s);
    }

    void aFailedRefundReturnsOnceWhateverItsLineSays_data()
    {
        QTest::addColumn<QString>("steps"); // e: the event, l: the line, b: operators book
        QTest::addColumn<int>("lineMinor");
        for (const char* steps : {"eblb", "lbeb", "elb", "leb"})
            for (const int lineMinor : {5'000, 4'700})
                QTest::addRow("%s %d", steps, lineMinor) << QString::fromUtf8(steps) << lineMinor;
    }
    void aFailedRefundReturnsOnceWhateverItsLineSays()
    {
        QFETCH(const QString, steps);
        QFETCH(const int, lineMinor);
        const Uuid id = Uuid::next();
        m_desk->refundWhole(id, 5'000);
        for (const QChar step : steps) {
            if (step == u'e') {
                m_desk->end(id, 0, {.proof = "declined"});
            } else if (step == u'l') {
                must(importInto(*m_desk,
                                bankFile({{.reference = "BNK-1", .operation = id.text(), .amountMinor = lineMinor}})));
                m_desk->sql("update tekil.settlement_line set kind = 'refund_reversal'");
                apply();
            } else {
                book();
            }
        }
        QCOMPARE(m_desk->sql("select sum(amount_minor) from tekil.case_booking"), "5000"s);
        QCOMPARE(m_desk->givenBack() + openCases(), "0/0"s);
    }

    void aPayerWhoSpentTheRefundOwesIt()
    {
        const Uuid id = Uuid::next();
        m_desk->refundWhole(id, 5'000);
        m_desk->pay("2", std::stoll(m_desk->balance()));
        m_desk->end(id, 0, {.proof = "declined"});
        QCOMPARE(book(), "payer -5000, collection 5000"s);
        QCOMPARE(m_desk->sql("select owed_minor from tekil.debt"), "5000"s);
    }

    void aRefundThatSucceedsAfterFailureIsBooked()
    {
        const Uuid id = Uuid::next();
        m_desk->refundWhole(id, 5'000, {.proof = "declined"});
        m_desk->end(id, 0);
        QCOMPARE(book(), "collection -5000, payer 5000"s);
        settle({{.reference = "OTHER", .operation = id.text(), .amountMinor = -5'000}});
        QCOMPARE(m_desk->givenBack(), "0/5000"s);
    }

    void aRefundOfAnotherAmountIsResolvedFirst()
    {
        const Uuid id = Uuid::next();
        m_desk->refundWhole(
            id, 5'000,
            {.proof = "unknown", .code = "amount_mismatch", .body = R"({"amount":"52.00","currency":"TRY"})"});
        QCOMPARE(book(), "nothing to book"s);
        m_desk->approved({.kind = "resolve_refunded", .object = id.text(), .reasonCode = "other"});
        m_desk->execute();
        QCOMPARE(openCases(), "refund_mismatch 200"s);
        QCOMPARE(book(), "suspense -200, clearing 200"s);
    }

    void aMissingRefundIsReversedUntilAFileListsIt()
    {
        const Uuid id = Uuid::next();
        m_desk->refundWhole(id, 5'000);
        const std::int64_t nowUs = wallClockMs() * 1'000, weekUs = 604'800'000'000;
        m_desk->sql("update tekil.provider set settlement_grace = '0'");
        import(*m_desk, bankFile({line("CAP-1", 35'100)}, reconciliation::Interval{nowUs - weekUs, nowUs + 1'000}));
        QCOMPARE(openCases(), "missing_refund 5000"s);
        QCOMPARE(book(), "payer -5000, collection 5000"s);
        settle({{.reference = "BNK-1", .operation = id.text(), .amountMinor = -5'000}});
        QCOMPARE(book(), "collection -5000, payer 5000"s);
    }

    void aBookedDuplicateNeedsItsReturnBooked()
    {
        settle({line("CAP-1", 35'100), line("CAP-2", 35'100)});
        QCOMPARE(book(), "clearing -35100, suspense 35100"s);
        settle({line("CAP-2", -35'100)});
        QCOMPARE(book(), "suspense -35100, clearing 35100"s);
    }

    void aLateCaptureIsBookedOnce()
    {
        const Wanted failed = m_desk->sent("2", 700);
        m_desk->finish({.id = failed.id, .proof = "declined"});
        m_desk->finish({.id = failed.id, .proof = "captured"});
        QCOMPARE(book(), "clearing -700, suspense 700"s);
        settle({SettlementBooks::lineOf(failed, "CAP-2")});
    }

    void aLateDeclineGoesBackToThePayer()
    {
        m_desk->finish({.id = m_desk->paid.id, .proof = "declined"});
        QCOMPARE(book(), "collection -35100, payer 35100"s);
        settle({line("CAP-1", 35'100)});
        QCOMPARE(book(), "payer -35100, collection 35100"s);
    }

    void anUnknownCaptureIsBookedOnce()
    {
        push("captured", "X-1", "7.00");
        QCOMPARE(openCases(), "unexpected_charge 700"s);
        QCOMPARE(book(), "clearing -700, suspense 700"s);
        settle({{.reference = "X-1", .operation = "panel", .amountMinor = 700}});
    }

    void aChargebackAndItsReversalAreBooked()
    {
        import(*m_desk, breakdownRow("Chargeback", "act_1", "1", "po_1", "-40.00"));
        QCOMPARE(openCases(), "chargeback 4000"s);
        QCOMPARE(book(), "collection -4000, clearing 4000"s);
        import(*m_desk, breakdownRow("Chargeback Reversal", "act_2", "1", "po_1", "40.00"));
        QCOMPARE(book(), "clearing -4000, collection 4000"s);
    }

    void aFeeVarianceIsBookedOnlyForAFileOfAnEarlierRelease()
    {
        m_desk->sql("update tekil.provider set settlement_fee_percent = 2, settlement_fee_fixed = 0");
        import(*m_desk, kBreakdownColumns
                            + "Capture,CAP-1,act_1,1,po_1,351.00,-9.02,341.98,TRY,2026-03-05T10:00:00,2026-03-07\n"s);
        QCOMPARE(m_desk->sql("select available_minor from tekil.account where purpose = 'fees'"), "902"s);
        QCOMPARE(book(), "nothing to book"s);
        m_desk->sql("update tekil.settlement_file set is_posted_whole = false");
        QCOMPARE(book(), "suspense -200, clearing 200"s);
    }

    void aCorrectedLineIsBooked()
    {
        settle({line("CAP-1", 35'100)});
        settle({line("CAP-1", 35'400)});
        QCOMPARE(openCases(), "corrected_line 300"s);
        QCOMPARE(book(), "clearing -300, suspense 300"s);
    }

    void verifyFindsAPostingWithoutApproval()
    {
        must(m_desk->owner.exec("begin; select tekil.post_transfer(gen_random_uuid(), 'adjustment', account_id, "
                                "collection_account_id, 1, 'x') from tekil.payment"));
        QCOMPARE(
            must(m_desk->owner.exec("select from tekil.verify() where check_name = 'bookings' and problem is not null"))
                .count(),
            1);
        must(m_desk->owner.exec("rollback"));
    }
};

TEKIL_TEST(BookingsTest)

#include "bookings_test.moc"
