// What a payment cost its customer, and the refund of a charge that was one too many.
#include "core/payments/pipeline/finish_step.h"
#include "tests/db/reconciliation/booking_fixture.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class ExtraChargesTest : public QObject, BookingFixture {
    Q_OBJECT

    std::string cost(const std::string& invoice = "1") const
    {
        return m_desk->sql("select format('charged %s, net %s, refundable %s', c.charged_minor, c.net_minor, "
                           "c.refundable_minor) from tekil.payment p, tekil.payment_cost(p) c where p.invoice_id = "
                           + quoted(invoice));
    }
    std::string extras() const
    {
        return m_desk->sql("select string_agg(x.reference || ' ' || x.status, ', ' order by x.reference) "
                           "from tekil.payment p, tekil.extra_charges(p) x");
    }
    std::string listed() const
    {
        return m_desk->sql(
            "select string_agg(kind, ', ' order by kind) from console.reconciliation_case where is_pending");
    }
    std::string suspense() const
    {
        return m_desk->sql("select sum(e.amount_minor) from tekil.ledger_entry e join tekil.account a "
                           "using (account_id) where a.purpose = 'suspense'");
    }
    static Ask refundOfCase() { return {.kind = "refund_charge", .object = "1", .evidence = "{}"}; }
    std::string obstacle()
    {
        return m_desk->preview(m_desk->as("ops1"), refundOfCase())["code"_L1].toString().toStdString();
    }
    Uuid startRefund()
    {
        const Said request = m_desk->approved(refundOfCase());
        const std::string state = m_desk->execute();
        if (state != "executing")
            qFatal("the request is %s", state.c_str());
        return m_desk->refundOf(request);
    }
    void answer(Uuid refund, const RefundAnswer& response = {.reference = "RF-1"})
    {
        m_desk->end(refund, m_desk->send(refund), response);
        m_desk->follow();
    }
    void chargeTwice() { settle({line("CAP-1", 35'100), line("CAP-2", 35'100)}); }
    Uuid chargeAfterFailure()
    {
        const Wanted failed = m_desk->sent("2", 35'100);
        m_desk->finish({.id = failed.id, .proof = "declined"});
        m_desk->finish({.id = failed.id, .proof = "captured", .reference = "CAP-2"});
        return failed.id;
    }
    void chargeBack(const std::string& reference)
    {
        must(importInto(*m_desk, bankFile({line(reference, -35'100)})));
        m_desk->sql("set session_replication_role = replica; update tekil.settlement_line set kind = 'chargeback' "
                    "where kind = 'refund'");
        apply();
    }
    void dispute(Uuid payment, const std::string& status, const std::string& amount)
    {
        const std::string event = store(JsonWriter()
                                            .member("operationId", payment.text())
                                            .member("status", status)
                                            .member("providerReference", "CAP-2")
                                            .member("disputeReference", "DSP-1")
                                            .member("amount", amount)
                                            .member("currency", "TRY")
                                            .take());
        must(m_desk->engine.run(sql::events::dispute, db::Params().add(event).add(m_desk->instance)));
    }

private Q_SLOTS:
    void init() { reset(); }
    void cleanup()
    {
        const std::string complaints = m_desk->complaints();
        m_desk.reset();
        QCOMPARE(complaints, ""s);
    }

    void aPostedShortfallLimitsRefunds()
    {
        settle({line("CAP-1", 30'000)});
        book();
        QCOMPARE(cost(), "charged 30000, net 30000, refundable 30000"s);
        QCOMPARE(m_desk->start(Uuid::next(), 30'001), "exceeds"s);
        QCOMPARE(m_desk->request("ops1", {.amountMinor = 30'001}).code, "exceeds"s);
        QCOMPARE(m_desk->refundWhole(Uuid::next(), 30'000), "done Completed"s);
        QCOMPARE(cost(), "charged 30000, net 0, refundable 0"s);
        QCOMPARE(m_desk->sql("select amount_minor || ' ' || approved_by from console.posted_correction "
                             "where kind = 'adjustment'"),
                 "5100 " + m_desk->loginOf("fin1"));
    }

    void anExcessCountsUntilItIsReturned()
    {
        settle({line("CAP-1", 36'100)});
        book();
        QCOMPARE(cost(), "charged 36100, net 36100, refundable 35100"s);
        push("refunded", "R-1", "10.00");
        book();
        QCOMPARE(cost(), "charged 36100, net 35100, refundable 35100"s);
    }

    void aDuplicateIsRefundedOnce_data()
    {
        QTest::addColumn<bool>("isPostedFirst");
        QTest::addColumn<QByteArray>("lineReference");
        for (const bool isPostedFirst : {false, true})
            for (const char* reference : {"RF-1", "CAP-2"})
                QTest::addRow("%d %s", isPostedFirst, reference) << isPostedFirst << QByteArray(reference);
    }
    void aDuplicateIsRefundedOnce()
    {
        QFETCH(bool, isPostedFirst);
        QFETCH(QByteArray, lineReference);
        chargeTwice();
        QCOMPARE(cost(), "charged 35100, net 70200, refundable 35100"s);
        if (isPostedFirst)
            book();
        QCOMPARE(listed(), "duplicate_charge"s + (isPostedFirst ? ", suspense" : ""));
        const std::string messages = m_desk->sql("select count(*) from tekil.outbox_message");
        const Uuid refund = startRefund();
        QCOMPARE(extras() + " " + suspense() + " " + listed(), "CAP-2 refunding 35100 duplicate_charge, suspense"s);
        QCOMPARE(obstacle(), "object_state"s);
        QCOMPARE(m_desk->complaints(), ""s);
        answer(refund);
        QCOMPARE(extras() + " " + suspense() + listed(), "CAP-2 refunded 0"s);
        QCOMPARE(obstacle(), "object_state"s);
        QCOMPARE(cost(), "charged 35100, net 35100, refundable 35100"s);

        // The merchant never had that money.
        QCOMPARE(m_desk->givenBack() + " " + m_desk->collected(), "0/0 35100/0"s);
        QCOMPARE(m_desk->sql("select count(*) from tekil.outbox_message"), messages);
        QVERIFY(must(m_desk->engine.run(sql::refunds::page,
                                        db::Params().add(m_desk->merchant).add(m_desk->paid.id).addNull().add(10)))
                    .isNull(0, 0));

        settle({line(lineReference.toStdString(), -35'100)});
        QCOMPARE(listed(), ""s);
        QCOMPARE(m_desk->sql("select count(*) from tekil.settlement_match where leg_id = " + quoted(refund.text())),
                 "1"s);
    }

    void theProviderIsAskedForTheSecondCharge()
    {
        chargeTwice();
        m_desk->makeDue(startRefund());
        QCOMPARE(m_desk->takeDue().text(0, 24), "CAP-2"s);
    }

    void eachOfTwoDuplicatesHasItsOwnRefund()
    {
        settle({line("CAP-1", 35'100), line("CAP-2", 35'100), line("CAP-3", 35'100)});
        answer(startRefund());
        QCOMPARE(extras() + " " + listed(), "CAP-2 refunded, CAP-3 due duplicate_charge, suspense"s);
        answer(startRefund(), {.reference = "RF-2"});
        QCOMPARE(suspense() + listed(), "0"s);
    }

    void aDeclinedOrFailedRefundIsDueAgain()
    {
        chargeTwice();
        answer(startRefund(), {.proof = "declined"});
        QCOMPARE(extras() + " " + listed(), "CAP-2 due duplicate_charge, suspense"s);
        const Uuid second = startRefund();
        answer(second);
        m_desk->end(second, 0, {.proof = "declined", .reference = "RF-1"});
        QCOMPARE(book(), "clearing -35100, suspense 35100"s);
        QCOMPARE(extras() + " " + listed() + " " + m_desk->givenBack(), "CAP-2 due duplicate_charge, suspense 0/0"s);
    }

    void anUnknownRefundBlocksAnotherUntilItIsResolved()
    {
        chargeTwice();
        const Uuid refund = startRefund();
        answer(refund, {.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}});
        QCOMPARE(extras() + " " + obstacle(), "CAP-2 refund_unknown object_state"s);
        m_desk->approved({.kind = "resolve_refunded", .object = refund.text(), .reasonCode = "other"});
        QCOMPARE(m_desk->execute(), "executed"s);
        m_desk->follow();
        QCOMPARE(extras() + " " + suspense() + listed(), "CAP-2 refunded 0"s);
    }

    void aRefundAtTheProviderStopsOurs()
    {
        chargeTwice();
        book();
        const Said request = m_desk->approved(refundOfCase());
        settle({line("CAP-2", -35'100)});
        m_desk->execute();
        QCOMPARE(m_desk->stateOf(request), "stale refund_reported"s);
        book();
        QCOMPARE(extras() + " " + suspense() + listed(), "CAP-2 refunded 0"s);
        QCOMPARE(cost(), "charged 35100, net 35100, refundable 35100"s);
    }

    void aChargebackOfTheDuplicateReturnsItAndSparesTheMerchant()
    {
        chargeTwice();
        book();
        chargeBack("CAP-2");
        QCOMPARE(extras() + " " + obstacle() + " " + listed(), "CAP-2 charged_back object_state chargeback, suspense"s);
        QCOMPARE(book(), "suspense -35100, clearing 35100"s);
        QCOMPARE(cost() + listed(), "charged 35100, net 35100, refundable 35100"s);
    }

    void aDisputedExtraChargeIsNotRefundedAsWell_data()
    {
        QTest::addColumn<bool>("isLate"); // the charge of a Failed payment, or else a duplicate
        QTest::addColumn<QString>("amount");
        QTest::addColumn<QString>("expected");
        for (const bool isLate : {false, true}) {
            const char* kind = isLate ? "late_capture" : "duplicate_charge";
            QTest::addRow("%s whole", kind) << isLate << u"351.00"_s << u"CAP-2 charged_back object_state"_s;
            QTest::addRow("%s part", kind) << isLate << u"51.00"_s << u"CAP-2 due refund_at_provider"_s;
        }
    }
    void aDisputedExtraChargeIsNotRefundedAsWell()
    {
        QFETCH(const bool, isLate);
        QFETCH(const QString, amount);
        QFETCH(const QString, expected);
        const Uuid payment = isLate ? chargeAfterFailure() : m_desk->paid.id;
        if (!isLate)
            chargeTwice();
        book();
        const std::string isDue = "select is_refund_due::text from tekil.reconciliation_case where case_id = 1";
        dispute(payment, "disputed", amount.toStdString());
        book();
        QCOMPARE(extras() + " " + obstacle(), expected.toStdString());
        QCOMPARE(m_desk->sql(isDue), expected.contains(u" due "_s) ? "true"s : "false"s);

        dispute(payment, "dispute_won", amount.toStdString());
        book();
        QCOMPARE(extras() + obstacle() + " " + m_desk->sql(isDue), "CAP-2 due true"s);
    }

    void aChargebackLineAfterItsBookingLeavesNoRefundDue()
    {
        chargeTwice();
        book();
        dispute(m_desk->paid.id, "disputed", "351.00");
        book();
        chargeBack("CAP-2");
        QCOMPARE(extras() + listed(), "CAP-2 charged_back"s);
    }

    void itsRefundEndsInABatchWithAnother_data()
    {
        QTest::addColumn<bool>("isLate");
        QTest::newRow("duplicate_charge") << false;
        QTest::newRow("late_capture") << true;
    }
    void itsRefundEndsInABatchWithAnother()
    {
        QFETCH(const bool, isLate);
        if (isLate)
            chargeAfterFailure();
        else
            chargeTwice();
        std::vector<db::Arguments> batch;
        const auto succeed = [&](Uuid refund) {
            const auto outcome = operations::Outcome::of(
                {.proof = providers::Proof::Captured, .reference = "RF-" + refund.text(), .httpStatus = 200});
            batch.push_back(operations::argumentsOf({refund, m_desk->send(refund), outcome, {.number = 1}, {}},
                                                    m_desk->instance, {}));
        };
        const Uuid extra = startRefund(), ordinary = Uuid::next();
        succeed(extra);
        QCOMPARE(RefundBooks::startWith(m_desk->engine, ordinary, m_desk->pay("3", 700).id, 700), "started"s);
        succeed(ordinary);
        QVERIFY(db::runBatch(m_desk->engine, sql::operations::finish, batch));
        m_desk->follow();
        QCOMPARE(extras() + " " + m_desk->refundStatus(ordinary) + " " + suspense(), "CAP-2 refunded Completed 0"s);
    }

    void earlierRefundsBlockOrWarn()
    {
        chargeTwice();
        m_desk->refundWhole(Uuid::next(), 100);
        QVERIFY(m_desk->preview(m_desk->as("ops1"), refundOfCase())["warnings"_L1].toArray().contains(
            u"payment_returned_too"_s));
        book();
        settle({line("CAP-2", -6'000)});
        book();
        QCOMPARE(obstacle(), "refund_at_provider"s);
    }

    void aRefundOfTheOwnChargeDoesNotCompleteOurs()
    {
        chargeTwice();
        answer(startRefund(), {.proof = "unknown", .reference = {}, .code = "no_answer", .httpStatus = {}});
        settle({line("CAP-1", -35'100)});
        QCOMPARE(extras(), "CAP-2 refund_unknown"s);
    }

    void aWrongReportLeavesNoExtraCharge()
    {
        chargeTwice();
        m_desk->approved({.kind = "close_case", .object = "1", .reasonCode = "report_wrong"});
        m_desk->execute();
        QCOMPARE(extras() + listed() + cost(), "charged 35100, net 35100, refundable 35100"s);
    }

    void aResolvedCaseIsNoEvidenceOfARefund()
    {
        chargeTwice();
        m_desk->sql("update tekil.reconciliation_case set state = 'resolved', resolved_at = now()");
        QCOMPARE(extras(), "CAP-2 closed"s);
        settle({line("CAP-2", -35'100)});
        QCOMPARE(extras(), "CAP-2 refunded"s);
    }

    void theOwnReferenceListedTwiceIsNotRefunded()
    {
        settle({line("CAP-1", 35'100), line("CAP-1", 35'100)});
        QCOMPARE(listed() + " " + obstacle(), "duplicate_charge refund_at_provider"s);
    }

    void aPostedChargeCanStillBeClosedWithAWarning()
    {
        chargeTwice();
        book();
        const Ask close{.kind = "close_case", .object = "1", .reasonCode = "other"};
        QCOMPARE(m_desk->preview(m_desk->as("ops1"), close)["warnings"_L1].toArray(),
                 QJsonArray{u"closes_unrefunded"_s});
        m_desk->approved(close);
        QCOMPARE(m_desk->execute(), "executed"s);
        QCOMPARE(extras() + " " + listed(), "CAP-2 closed suspense"s);
    }

    void theChargeOfAFailedPaymentIsRefundedToo()
    {
        const Wanted failed = m_desk->sent("2", 500);
        m_desk->finish({.id = failed.id, .proof = "declined"});
        settle({SettlementBooks::lineOf(failed, "CAP-9")});
        QCOMPARE(cost("2"), "charged 500, net 500, refundable 500"s);
        answer(startRefund());
        QCOMPARE(extras() + " " + suspense() + listed(), "CAP-9 refunded 0"s);
        QCOMPARE(cost("2"), "charged 500, net 0, refundable 500"s);
    }

    void aRefusalSaysHowThePaymentEnded()
    {
        const Wanted payment = m_desk->unknown("2", 500);
        settle({SettlementBooks::lineOf(payment, "CAP-9")});
        const Said refused = m_desk->request("ops1", {.kind = "resolve_not_charged", .object = payment.id.text()});
        QCOMPARE(refused.facts["status"_L1].toString() + refused.facts["endedBy"_L1].toString(),
                 u"Completedsettlement"_s);
    }
};

TEKIL_TEST(ExtraChargesTest)

#include "extra_charges_test.moc"
