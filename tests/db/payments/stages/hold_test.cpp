// Authorizations: capture, cancellation and expiry, and how they race.
#include "tests/db/payments/stages/shop.h"
#include "tests/support/in_thread.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <future>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class HoldTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { m_shop = std::make_unique<StagedShop>(); }
    void cleanup()
    {
        const auto ended = std::move(m_shop);
        QCOMPARE(ended->books.complaints(), ""s);
    }

    void aPartialCapturePostsOnceAndReleasesTheRest()
    {
        const auto hold = m_shop->hold(",\"authorizedUntil\":\"2001-02-03T06:05:06+02:00\"");
        const std::string first = m_shop->response.body;
        QCOMPARE(m_shop->told(), "201 Authorized"s);
        QCOMPARE(m_shop->member("authorizedUntil").substr(0, 19), "2001-02-03T04:05:06"s);
        QCOMPARE(m_shop->spent(), "0/100"s);
        const auto capture = m_shop->capture(hold, "{\"amount\":\"80.00\"}");
        QCOMPARE(m_shop->status(hold), "Processing"s);
        m_shop->answer(capture, {"captured"});
        QCOMPARE(m_shop->told() + " " + m_shop->member("chargedAmount"), "201 Completed 80.00"s);
        QCOMPARE(m_shop->spent(), "80/0"s);
        m_shop->report(capture, {"captured"});
        m_shop->report(hold, {"captured", "HOLD", "80.00"});
        m_shop->report(hold, {"authorized", "HOLD"});
        QCOMPARE(m_shop->spent() + m_shop->books.cases(), "80/0"s);
        QCOMPARE(m_shop->messages(hold), "payment.authorized payment.completed"s);
        m_shop->repeat(hold);
        QCOMPARE(m_shop->response.body, first);
    }

    void anUnreadableDeadlineMeansSevenDays()
    {
        for (const char* until : {"2026-02-31T00:00:00Z", "infinity", "soon"})
            QCOMPARE(m_shop->of(m_shop->hold(",\"authorizedUntil\":\""s + until + "\""),
                                "round(extract(epoch from authorized_until - now()) / 86400)"),
                     "7"s);
    }

    void anAuthorizationWithoutFundsIsDeclinedUnsent()
    {
        const auto hold = m_shop->accepted(OperationKind::Authorization, "K", "99999.00");
        QCOMPARE(m_shop->told() + " " + m_shop->member("declineCode"), "402 Failed insufficient_funds"s);
        QCOMPARE(m_shop->repeat(hold), "402 Failed"s);
    }

    void aRefusedStepUsesNoKey()
    {
        using Kind = operations::Response::Kind;
        const auto hold = m_shop->hold();
        m_shop->capture(hold, "{\"amount\":\"100.01\"}");
        QCOMPARE(m_shop->response.kind, Kind::ExceedsAuthorized);
        const auto open = m_shop->capture(hold);
        for (const auto kind : {OperationKind::Capture, OperationKind::Cancellation})
            for (const Uuid payment : {hold->id, m_shop->books.paid.id}) {
                m_shop->response = {};
                m_shop->accepted(m_shop->step(kind, "refused", payment));
                QCOMPARE(m_shop->response.kind, Kind::WrongStatus);
            }
        QCOMPARE(m_shop->books.count("idempotency_record where payment_id is not null"), "1"s);
    }

    void ofManyStepsAtOnceOneStarts()
    {
        const auto hold = m_shop->hold();
        std::vector<std::future<std::string>> starts;
        for (const char* kind : {"capture", "cancellation", "capture", "cancellation"})
            starts.push_back(inThread([&, kind] {
                auto own = connectTo(m_shop->books.database);
                static constexpr sql::Statement kStart{"test.start_step",
                                                       "select coalesce(tekil.start_step(gen_random_uuid(), $1, $2, "
                                                       "null, 'test', null, null), 'started')"};
                return std::string(must(own.run(kStart, db::Params().add(hold->id).add(kind))).text(0, 0));
            }));
        QCOMPARE(std::ranges::count_if(starts, [](auto& start) { return start.get() == "started"; }), 1);
    }

    void aDeclinedCaptureLeavesTheHold()
    {
        const auto hold = m_shop->hold();
        m_shop->answer(m_shop->capture(hold, "{\"amount\":\"30.00\"}"),
                       {"declined", "REF", {}, ",\"declineCode\":\"no\""});
        QCOMPARE(m_shop->told() + " " + m_shop->member("declineCode"), "402 Authorized no"s);
        QCOMPARE(m_shop->spent(), "0/100"s);
        QCOMPARE(m_shop->messages(hold), "payment.authorized payment.capture_failed"s);
        m_shop->answer(m_shop->capture(hold), {"captured"});
        QCOMPARE(m_shop->spent(), "100/0"s);
    }

    void aLostCaptureResponseIsUnknownUntilThereIsEvidence()
    {
        const auto hold = m_shop->hold();
        const auto capture = m_shop->lose(m_shop->capture(hold, "{\"amount\":\"80.00\"}"));
        QCOMPARE(m_shop->status(hold) + " " + m_shop->spent(), "Unknown 0/100"s);
        m_shop->cancel(hold);
        QCOMPARE(m_shop->response.kind, operations::Response::Kind::WrongStatus);
        m_shop->report(hold, {"expired"}); // the capture may have come first
        QCOMPARE(m_shop->status(hold), "Unknown"s);
        m_shop->report(capture, {"captured"});
        QCOMPARE(m_shop->repeat(capture) + " " + m_shop->spent(), "201 Completed 80/0"s);
        QCOMPARE(m_shop->messages(hold), "payment.authorized payment.unknown payment.completed"s);
    }

    void aPendingCaptureIsNotOverruledByNotFound()
    {
        const auto hold = m_shop->hold();
        const auto capture = m_shop->answer(m_shop->capture(hold), {"pending"});
        m_shop->books.sql("update tekil.provider set not_found_final = true, inquiry_grace = '0', timeout_ms = 100;"
                          "update tekil.provider_attempt set send_before = now() - interval '1 hour'");
        m_shop->books.makeDue(capture->id);
        QCOMPARE(m_shop->books.end(capture->id, m_shop->books.take(capture->id),
                                   {.proof = "not_found", .reference = {}, .httpStatus = 404, .asked = true},
                                   std::nullopt),
                 "done Unknown"s);
        QCOMPARE(m_shop->books.cases(), "report_contradicted"s);
        m_shop->report(capture, {"captured"});
        QCOMPARE(m_shop->status(hold) + m_shop->books.cases(), "Completed"s);
    }

    void operatorsResolveEachUnknownStep_data()
    {
        QTest::addColumn<std::string>("step");
        QTest::addColumn<std::string>("resolution");
        QTest::addColumn<std::string>("end");
        QTest::newRow("authorization, charged") << ""s << "charged"s << "201 Completed 100/0"s;
        QTest::newRow("authorization, not charged") << ""s << "not_charged"s << "402 Failed 0/0"s;
        QTest::newRow("capture, charged") << "capture"s << "charged"s << "201 Completed 80/0"s;
        QTest::newRow("capture, not charged") << "capture"s << "not_charged"s << "402 Authorized 0/100"s;
        QTest::newRow("cancellation, charged") << "cancel"s << "charged"s << "402 Completed 100/0"s;
        QTest::newRow("cancellation, not charged") << "cancel"s << "not_charged"s << "201 Canceled 0/0"s;
    }
    void operatorsResolveEachUnknownStep()
    {
        QFETCH(std::string, step);
        QFETCH(std::string, resolution);
        QFETCH(std::string, end);
        const auto hold = step.empty() ? m_shop->startHold() : m_shop->hold();
        const auto lost = m_shop->lose(step.empty()       ? hold
                                       : step == "cancel" ? m_shop->cancel(hold)
                                                          : m_shop->capture(hold, "{\"amount\":80}"));
        QCOMPARE(m_shop->resolve(hold, resolution), "done"s);
        QCOMPARE(m_shop->repeat(lost) + " " + m_shop->spent(), end);
        QCOMPARE(m_shop->resolve(hold, "charged"), "not_unknown"s);
    }

    void aCancellationFreesTheInvoiceAndALaterChargeIsACase()
    {
        const auto hold = m_shop->hold();
        m_shop->answer(m_shop->cancel(hold), {"canceled"});
        QCOMPARE(m_shop->told() + " " + m_shop->member("cancellationReason"), "201 Canceled requested"s);
        QCOMPARE(m_shop->messages(hold), "payment.authorized payment.canceled"s);
        QCOMPARE(m_shop->books.count("business_identity"), "1"s);
        m_shop->report(hold, {"captured"});
        QCOMPARE(m_shop->status(hold) + " " + m_shop->spent() + " " + m_shop->books.cases(),
                 "Canceled 0/0 late_capture"s);
    }

    void aCaptureFoundAfterItFailedCompletesItsHold()
    {
        const auto hold = m_shop->hold();
        const auto capture = m_shop->lose(m_shop->capture(hold));
        m_shop->resolve(hold, "not_charged");
        m_shop->report(capture, {"captured"});
        QCOMPARE(m_shop->status(hold) + " " + m_shop->books.cases(), "Completed "s);
        QCOMPARE(m_shop->spent(), "100/0"s);
    }

    void aReportAboutTheHoldEndsItsLostCapture()
    {
        const auto hold = m_shop->hold();
        const auto capture = m_shop->lose(m_shop->capture(hold, "{\"amount\":\"60.00\"}"));
        m_shop->report(hold, {"captured", "HOLD", "60.00"});
        QCOMPARE(m_shop->repeat(capture) + " " + m_shop->spent() + m_shop->books.cases(), "201 Completed 60/0"s);
        m_shop->report(hold, {"captured", "HOLD"});
        m_shop->report(hold, {"canceled", "HOLD"});
        QCOMPARE(m_shop->books.cases(), "amount_mismatch, late_decline"s);
    }

    void aDeclinedHoldIsCanceledOnceNoCaptureIsOpen()
    {
        const auto idle = m_shop->hold(), busy = m_shop->hold();
        const auto capture = m_shop->capture(busy);
        for (const auto& hold : {idle, busy})
            m_shop->report(hold, {"declined", "HOLD"});
        QCOMPARE(m_shop->status(idle) + " " + m_shop->status(busy), "Canceled Processing"s);
        m_shop->answer(capture, {"declined"});
        QCOMPARE(m_shop->status(busy) + " " + m_shop->spent() + m_shop->books.cases(), "Canceled 0/0"s);
    }

    void aHoldIsExtendedButNeverShortened()
    {
        const std::string past = ",\"authorizedUntil\":\"2020-01-01T00:00:00Z\"";
        const auto hold = m_shop->hold(past);
        m_shop->report(hold, {"authorized", "HOLD", {}, ",\"authorizedUntil\":\"2999-01-01T00:00:00Z\""});
        m_shop->report(hold, {"authorized", "HOLD", {}, past});
        QCOMPARE(m_shop->of(hold, "overdue_at > now()") + " " + m_shop->messages(hold),
                 "t payment.authorized payment.updated"s);
    }

    void aHoldFollowsWhatHappenedAtTheProvider()
    {
        const auto captured = m_shop->hold(), released = m_shop->hold();
        for (int i = 0; i < 2; ++i) {
            m_shop->report(captured, {"captured", "HOLD", "40.00"});
            m_shop->report(released, {"canceled"});
        }
        QCOMPARE(m_shop->status(captured) + " " + m_shop->status(released), "Completed Canceled"s);
        QCOMPARE(m_shop->spent() + m_shop->books.cases(), "40/0"s);
        QVERIFY(
            m_shop->of(released, "tekil.staged_json(operation_id)").ends_with("\"cancellationReason\":\"provider\"}"));
    }

    void aSecondHoldOrChargeIsACase()
    {
        const auto hold = m_shop->hold();
        m_shop->report(hold, {"authorized", "SECOND"});
        QCOMPARE(m_shop->books.cases(), "late_authorization"s);
        m_shop->answer(m_shop->capture(hold), {"captured"});
        m_shop->report(hold, {"captured", "SECOND"});
        QCOMPARE(m_shop->spent() + " " + m_shop->books.cases(), "100/0 duplicate_charge, late_authorization"s);
    }

    void chargedWarnsWhereOnlyAHoldWasAskedFor()
    {
        const auto held = m_shop->lose(m_shop->startHold()), captured = m_shop->hold();
        m_shop->lose(m_shop->capture(captured));
        const std::string warns = "(tekil.look_at_resolution(null, p, 'charged', null)).warnings ? 'hold_is_no_charge'";
        QCOMPARE(m_shop->of(held, warns) + m_shop->of(captured, warns), "tf"s);
    }

    void expiryAsksTheProviderAndReleasesNothingByItself()
    {
        const auto hold = m_shop->hold();
        QCOMPARE(m_shop->of(hold, "authorized_until - warn_at"), "1 day"s);
        QCOMPARE(endOverdue(), "0"s);
        expire();
        QCOMPARE(endOverdue(), "1"s);
        QCOMPARE(m_shop->status(hold) + " " + m_shop->spent(), "Processing 0/100"s);
        QCOMPARE(answerTheExpiry("captured"), "done Completed"s);
        QCOMPARE(m_shop->of(hold, "stage || ' ' || failure_code") + " " + m_shop->spent(), "Canceled expired 0/0"s);
    }

    void aHoldThatCannotBeCanceledGoesToOperators()
    {
        const auto hold = m_shop->hold();
        for (int i = 0; i < 3; ++i) {
            expire();
            endOverdue();
            QCOMPARE(answerTheExpiry("declined"), "done Failed"s);
            QCOMPARE(m_shop->status(hold), "Authorized"s);
            QCOMPARE(endOverdue(), "0"s);
        }
        expire();
        endOverdue();
        QCOMPARE(m_shop->of(hold, "stage || ' ' || unknown_reason") + " " + m_shop->spent(),
                 "Unknown hold_overdue 0/100"s);
        QCOMPARE(m_shop->resolve(hold, "not_charged"), "done"s);
        QCOMPARE(m_shop->status(hold) + " " + m_shop->spent(), "Canceled 0/0"s);
    }

    void afterARestoreEveryStepMayHaveBeenSent()
    {
        const auto waiting = m_shop->hold();
        m_shop->capture(m_shop->hold());
        m_shop->cancel(m_shop->hold());
        m_shop->startPage();
        for (const auto& claimed :
             {m_shop->order("\"capture\":\"manual\""), m_shop->step(OperationKind::Capture, "c", m_shop->hold()->id),
              m_shop->step(OperationKind::Capture, "in doubt", m_shop->books.paid.id)})
            m_shop->run<operations::ClaimStep>(claimed);
        m_shop->books.sql("select tekil.after_restore(gen_random_uuid())");
        QCOMPARE(m_shop->books.sql("select string_agg(s.kind, ' ' order by s.kind) from tekil.provider_attempt a "
                                   "join tekil.payment_step s using (operation_id) where a.why = 'restored'"),
                 "authorization cancellation capture capture checkout"s);
        QCOMPARE(m_shop->books.cases(), "capture_in_doubt"s);
        QCOMPARE(m_shop->of(waiting, "stage || ' ' || (inquiry_at <= now())"), "Authorized true"s);
    }

private:
    void expire() const
    {
        m_shop->books.sql("update tekil.staged_payment set authorized_until = now(), overdue_at = now()");
    }
    std::string endOverdue() const
    {
        return std::string(
            must(m_shop->books.engine.run(sql::stages::endOverdue, db::Params().add(10).add(m_shop->books.instance)))
                .text(0, 0));
    }
    std::string answerTheExpiry(const std::string& proof) const
    {
        const Uuid id = must(Uuid::fromText(
            m_shop->books.sql("select operation_id from tekil.payment_step where completed_at is null")));
        return m_shop->books.end(id, m_shop->books.send(id), {.proof = proof});
    }

    std::unique_ptr<StagedShop> m_shop;
};

TEKIL_TEST(HoldTest)
#include "hold_test.moc"
