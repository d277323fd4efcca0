// Authorizations: capture, cancellation and expiry, and how they race.
#include "tests/db/stages/shop.h"
#include "tests/support/test_main.h"

#include <QTest>

#include <future>

using namespace tekil;
using namespace tekil::test;
using namespace std::string_literals;

class HoldTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { shop = std::make_unique<StagedShop>(); }
    void cleanup()
    {
        const auto ended = std::move(shop);
        QCOMPARE(ended->books.complaints(), ""s);
    }

    void aPartialCapturePostsOnceAndReleasesTheRest()
    {
        const auto hold = shop->hold(",\"authorizedUntil\":\"2001-02-03T06:05:06+02:00\"");
        const std::string first = shop->response.body;
        QCOMPARE(shop->told(), "201 Authorized"s);
        QCOMPARE(shop->member("authorizedUntil").substr(0, 19), "2001-02-03T04:05:06"s);
        QCOMPARE(shop->spent(), "0/100"s);
        const auto capture = shop->capture(hold, "{\"amount\":\"80.00\"}");
        QCOMPARE(shop->status(hold), "Processing"s);
        shop->answer(capture, {"captured"});
        QCOMPARE(shop->told() + " " + shop->member("chargedAmount"), "201 Completed 80.00"s);
        QCOMPARE(shop->spent(), "80/0"s);
        shop->report(capture, {"captured"});
        shop->report(hold, {"captured", "HOLD", "80.00"});
        shop->report(hold, {"authorized", "HOLD"});
        QCOMPARE(shop->spent() + shop->books.cases(), "80/0"s);
        QCOMPARE(shop->messages(hold), "payment.authorized payment.completed"s);
        shop->repeat(hold);
        QCOMPARE(shop->response.body, first);
    }

    void anUnreadableDeadlineMeansSevenDays()
    {
        for (const char* until : {"2026-02-31T00:00:00Z", "infinity", "soon"})
            QCOMPARE(shop->of(shop->hold(",\"authorizedUntil\":\""s + until + "\""),
                              "round(extract(epoch from authorized_until - now()) / 86400)"),
                     "7"s);
    }

    void anAuthorizationWithoutFundsIsDeclinedUnsent()
    {
        const auto hold = shop->accepted(OperationKind::Authorization, "K", "99999.00");
        QCOMPARE(shop->told() + " " + shop->member("declineCode"), "402 Failed insufficient_funds"s);
        QCOMPARE(shop->repeat(hold), "402 Failed"s);
    }

    void aRefusedStepUsesNoKey()
    {
        using Kind = operations::Response::Kind;
        const auto hold = shop->hold();
        shop->capture(hold, "{\"amount\":\"100.01\"}");
        QCOMPARE(shop->response.kind, Kind::ExceedsAuthorized);
        const auto open = shop->capture(hold);
        for (const auto kind : {OperationKind::Capture, OperationKind::Cancellation})
            for (const Uuid payment : {hold->id, shop->books.paid.id}) {
                shop->response = {};
                shop->accepted(shop->step(kind, "refused", payment));
                QCOMPARE(shop->response.kind, Kind::WrongStatus);
            }
        QCOMPARE(shop->books.count("idempotency_record where payment_id is not null"), "1"s);
    }

    void ofManyStepsAtOnceOneStarts()
    {
        const auto hold = shop->hold();
        std::vector<std::future<std::string>> starts;
        for (const char* kind : {"capture", "cancellation", "capture", "cancellation"})
            starts.push_back(std::async(std::launch::async, [&, kind] {
                auto own = connectTo(shop->books.database);
                static constexpr sql::Statement kStart{"test.start_step",
                                                       "select coalesce(tekil.start_step(gen_random_uuid(), $1, $2, "
                                                       "null, 'test', null, null), 'started')"};
                return std::string(must(own.run(kStart, db::Params().add(hold->id).add(kind))).text(0, 0));
            }));
        QCOMPARE(std::ranges::count_if(starts, [](auto& start) { return start.get() == "started"; }), 1);
    }

    void aDeclinedCaptureLeavesTheHold()
    {
        const auto hold = shop->hold();
        shop->answer(shop->capture(hold, "{\"amount\":\"30.00\"}"), {"declined", "REF", {}, ",\"declineCode\":\"no\""});
        QCOMPARE(shop->told() + " " + shop->member("declineCode"), "402 Authorized no"s);
        QCOMPARE(shop->spent(), "0/100"s);
        QCOMPARE(shop->messages(hold), "payment.authorized"s);
        shop->answer(shop->capture(hold), {"captured"});
        QCOMPARE(shop->spent(), "100/0"s);
    }

    void aLostCaptureResponseIsUnknownUntilThereIsEvidence()
    {
        const auto hold = shop->hold();
        const auto capture = shop->lose(shop->capture(hold, "{\"amount\":\"80.00\"}"));
        QCOMPARE(shop->status(hold) + " " + shop->spent(), "Unknown 0/100"s);
        shop->cancel(hold);
        QCOMPARE(shop->response.kind, operations::Response::Kind::WrongStatus);
        shop->report(hold, {"expired"}); // the capture may have come first
        QCOMPARE(shop->status(hold), "Unknown"s);
        shop->report(capture, {"captured"});
        QCOMPARE(shop->repeat(capture) + " " + shop->spent(), "201 Completed 80/0"s);
        QCOMPARE(shop->messages(hold), "payment.authorized payment.unknown payment.completed"s);
    }

    void aPendingCaptureIsNotOverruledByNotFound()
    {
        const auto hold = shop->hold();
        const auto capture = shop->answer(shop->capture(hold), {"pending"});
        shop->books.sql("update tekil.provider set not_found_final = true, inquiry_grace = '0', timeout_ms = 100;"
                        "update tekil.provider_attempt set send_before = now() - interval '1 hour'");
        shop->books.makeDue(capture->id);
        QCOMPARE(shop->books.end(capture->id, shop->books.take(capture->id),
                                 {.proof = "not_found", .reference = {}, .httpStatus = 404, .asked = true},
                                 std::nullopt),
                 "done Unknown"s);
        QCOMPARE(shop->books.cases(), "report_contradicted"s);
        shop->report(capture, {"captured"});
        QCOMPARE(shop->status(hold) + shop->books.cases(), "Completed"s);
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
        const auto hold = step.empty() ? shop->startHold() : shop->hold();
        const auto lost = shop->lose(step.empty()       ? hold
                                     : step == "cancel" ? shop->cancel(hold)
                                                        : shop->capture(hold, "{\"amount\":80}"));
        QCOMPARE(shop->resolve(hold, resolution), "done"s);
        QCOMPARE(shop->repeat(lost) + " " + shop->spent(), end);
        QCOMPARE(shop->resolve(hold, "charged"), "not_unknown"s);
    }

    void aCancellationFreesTheInvoiceAndALaterChargeIsACase()
    {
        const auto hold = shop->hold();
        shop->answer(shop->cancel(hold), {"canceled"});
        QCOMPARE(shop->told() + " " + shop->member("cancellationReason"), "201 Canceled requested"s);
        QCOMPARE(shop->messages(hold), "payment.authorized payment.canceled"s);
        QCOMPARE(shop->books.count("business_identity"), "1"s);
        shop->report(hold, {"captured"});
        QCOMPARE(shop->status(hold) + " " + shop->spent() + " " + shop->books.cases(), "Canceled 0/0 late_capture"s);
    }

    void aCaptureFoundAfterItFailedIsACase()
    {
        const auto hold = shop->hold();
        const auto capture = shop->lose(shop->capture(hold));
        shop->resolve(hold, "not_charged");
        shop->report(capture, {"captured"});
        QCOMPARE(shop->status(hold) + " " + shop->books.cases(), "Authorized capture_contradicted"s);
        QCOMPARE(shop->of(hold, "is_prompted"), "t"s);
    }

    void aHoldFollowsWhatHappenedAtTheProvider()
    {
        const auto captured = shop->hold(), released = shop->hold();
        for (int i = 0; i < 2; ++i) {
            shop->report(captured, {"captured", "HOLD", "40.00"});
            shop->report(released, {"canceled"});
        }
        QCOMPARE(shop->status(captured) + " " + shop->status(released), "Completed Canceled"s);
        QCOMPARE(shop->spent() + shop->books.cases(), "40/0"s);
        QVERIFY(
            shop->of(released, "tekil.staged_json(operation_id)").ends_with("\"cancellationReason\":\"provider\"}"));
    }

    void aSecondHoldOrChargeIsACase()
    {
        const auto hold = shop->hold();
        shop->report(hold, {"authorized", "SECOND"});
        QCOMPARE(shop->books.cases(), "late_authorization"s);
        shop->answer(shop->capture(hold), {"captured"});
        shop->report(hold, {"captured", "SECOND"});
        QCOMPARE(shop->spent() + " " + shop->books.cases(), "100/0 duplicate_charge, late_authorization"s);
    }

    void chargedWarnsWhereOnlyAHoldWasAskedFor()
    {
        const auto held = shop->lose(shop->startHold()), captured = shop->hold();
        shop->lose(shop->capture(captured));
        const std::string warns = "(tekil.look_at_resolution(null, p, 'charged', null)).warnings ? 'hold_is_no_charge'";
        QCOMPARE(shop->of(held, warns) + shop->of(captured, warns), "tf"s);
    }

    void expiryAsksTheProviderAndReleasesNothingByItself()
    {
        const auto hold = shop->hold();
        QCOMPARE(shop->of(hold, "authorized_until - warn_at"), "1 day"s);
        QCOMPARE(endOverdue(), "0"s);
        expire();
        QCOMPARE(endOverdue(), "1"s);
        QCOMPARE(shop->status(hold) + " " + shop->spent(), "Processing 0/100"s);
        QCOMPARE(answerTheExpiry("captured"), "done Completed"s);
        QCOMPARE(shop->of(hold, "stage || ' ' || failure_code") + " " + shop->spent(), "Canceled expired 0/0"s);
    }

    void aHoldThatCannotBeCanceledGoesToOperators()
    {
        const auto hold = shop->hold();
        for (int i = 0; i < 3; ++i) {
            expire();
            endOverdue();
            QCOMPARE(answerTheExpiry("declined"), "done Failed"s);
            QCOMPARE(shop->status(hold), "Authorized"s);
            QCOMPARE(endOverdue(), "0"s);
        }
        expire();
        endOverdue();
        QCOMPARE(shop->of(hold, "stage || ' ' || unknown_reason") + " " + shop->spent(), "Unknown hold_overdue 0/100"s);
        QCOMPARE(shop->resolve(hold, "not_charged"), "done"s);
        QCOMPARE(shop->status(hold) + " " + shop->spent(), "Canceled 0/0"s);
    }

    void afterARestoreEveryStepMayHaveBeenSent()
    {
        const auto waiting = shop->hold();
        shop->capture(shop->hold());
        shop->cancel(shop->hold());
        shop->startPage();
        for (const auto& claimed :
             {shop->order("\"capture\":\"manual\""), shop->step(OperationKind::Capture, "c", shop->hold()->id),
              shop->step(OperationKind::Capture, "in doubt", shop->books.paid.id)})
            shop->run<operations::ClaimStep>(claimed);
        shop->books.sql("select tekil.after_restore(gen_random_uuid())");
        QCOMPARE(shop->books.sql("select string_agg(s.kind, ' ' order by s.kind) from tekil.provider_attempt a "
                                 "join tekil.payment_step s using (operation_id) where a.why = 'restored'"),
                 "authorization cancellation capture capture checkout"s);
        QCOMPARE(shop->books.cases(), "capture_in_doubt"s);
        QCOMPARE(shop->of(waiting, "stage || ' ' || (inquiry_at <= now())"), "Authorized true"s);
    }

private:
    void expire() const
    {
        shop->books.sql("update tekil.staged_payment set authorized_until = now(), overdue_at = now()");
    }
    std::string endOverdue() const
    {
        return std::string(
            must(shop->books.engine.run(sql::stages::endOverdue, db::Params().add(10).add(shop->books.instance)))
                .text(0, 0));
    }
    std::string answerTheExpiry(const std::string& proof) const
    {
        const Uuid id = must(
            Uuid::fromText(shop->books.sql("select operation_id from tekil.payment_step where completed_at is null")));
        return shop->books.end(id, shop->books.send(id), {.proof = proof});
    }

    std::unique_ptr<StagedShop> shop;
};

TEKIL_TEST(HoldTest)
#include "hold_test.moc"
