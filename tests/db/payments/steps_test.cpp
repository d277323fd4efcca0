// Each step of the engine alone: it gets operations in a known state, and the test sees where it sends them.
#include "core/payments/pipeline/send_step.h"
#include "tests/db/payments/steps.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::operations;
using namespace tekil::test;
using namespace std::string_literals;

class StepsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<int>("kind");
        for (const OperationKind kind : kOperationKinds)
            QTest::newRow(std::string(nameOf(kind)).c_str()) << static_cast<int>(kind);
    }
    void init()
    {
        QFETCH_GLOBAL(int, kind);
        m_kind = static_cast<OperationKind>(kind);
        m_steps = std::make_unique<Steps<RefundBooks>>();
    }
    void cleanup()
    {
        const auto steps = std::move(m_steps);
        QCOMPARE(steps->books.complaints(), ""s);
    }

    void claimTakesAFreeKeyAndRespondsToRepeats()
    {
        const OperationPtr first = m_steps->make(m_kind);
        QCOMPARE(m_steps->run<ClaimStep>(first), Stage::Accept);
        QCOMPARE(m_steps->run<ClaimStep>(first), Stage::Accept); // after a commit in doubt
        QCOMPARE(m_steps->run<ClaimStep>(m_steps->make(m_kind)), Stage::Done);
        QCOMPARE(m_steps->response.kind, Response::Kind::InFlight);
        QCOMPARE(m_steps->response.operationId, first->id);
        m_steps->run<ClaimStep>(
            m_steps->make(m_kind == OperationKind::Cancellation ? OperationKind::Capture : m_kind, "K", "9.00"));
        QCOMPARE(m_steps->response.kind, Response::Kind::Mismatch);

        m_steps->respondWithStatus(first);
        QCOMPARE(m_steps->response.status, 202);
        const Uuid shown = m_kind == OperationKind::Refund ? first->id : first->request().paymentId.value_or(first->id);
        const bool isStep = shown != first->id; // which changes its payment only when it is accepted
        QVERIFY2(m_steps->response.body.find(shown.text()) != std::string::npos
                     && m_steps->response.body.find(isStep ? R"("status":"Authorized")" : R"("status":"Processing")")
                            != std::string::npos,
                 m_steps->response.body.c_str());
    }

    void acceptReservesOnceAndIsFenced()
    {
        const OperationPtr operation = m_steps->make(m_kind);
        m_steps->run<ClaimStep>(operation);
        operation->epoch = 2;
        QCOMPARE(m_steps->run<AcceptStep>(operation), Stage::Done);
        QCOMPARE(m_steps->stateOf(*operation), ""s);
        operation->epoch = 1;
        for (int i = 0; i < 2; ++i)
            QCOMPARE(m_steps->run<AcceptStep>(operation), Stage::Send);
        QCOMPARE(m_steps->books.sql("select sum(reserved_minor) from tekil.account"),
                 m_kind == OperationKind::Checkout ? "0"s : "1000"s);
        QCOMPARE(operation->call.paymentReference,
                 operation->request().paymentId ? (m_kind == OperationKind::Refund ? "CAP-1"s : "HOLD"s) : ""s);
    }

    void aRefusalAtAcceptFreesTheKey()
    {
        const std::string whole = m_kind == OperationKind::Refund ? "100.00" : "10.00";
        m_steps->accepted(m_kind, "first", whole); // takes the invoice, or the whole payment
        m_steps->accepted(m_kind, "second", whole);
        QCOMPARE(m_steps->stage, Stage::Done);
        QVERIFY(m_steps->response.kind == Response::Kind::Duplicate
                || m_steps->response.kind == Response::Kind::WrongStatus
                || m_steps->response.error.code == ErrorCode::RefundExceeds);
        QCOMPARE(m_steps->books.sql("select count(*) from tekil.idempotency_record where idempotency_key = 'second'"),
                 "0"s);
    }

    void anAcceptedOperationKeepsItsClaim()
    {
        const OperationPtr operation = m_steps->accepted(m_kind);
        AcceptStep(m_steps->context, *m_steps)
            .fail({operation}, {ErrorCode::SerializationFailed, "after a commit in doubt"});
        QCOMPARE(m_steps->books.sql("select status from tekil.idempotency_record where idempotency_key = 'K'"),
                 "Processing"s);
    }

    void anAttemptNeedsTheLease()
    {
        const OperationPtr operation = m_steps->accepted(m_kind);
        QCOMPARE(m_steps->run<AttemptStep>(operation), Stage::Call);
        QCOMPARE(operation->attempt.number, 1);
        QVERIFY(operation->attempt.deadline > bootTime());
        operation->epoch = 2;
        QCOMPARE(m_steps->run<AttemptStep>(operation), Stage::Pending);
        QVERIFY(operation->isLeaseLost);
    }

    void nothingIsSentOnceTheLeaseIsLost()
    {
        const OperationPtr operation = m_steps->accepted(m_kind);
        m_steps->run<AttemptStep>(operation);
        operation->isLeaseLost = true;
        SendStep send(m_steps->context, *m_steps);
        send.send(operation);
        QCOMPARE(m_steps->stage, Stage::Pending);
        send.call(operation);
        QCOMPARE(m_steps->stage, Stage::Finish);
        QCOMPARE(operation->outcome.kind, Outcome::Kind::NotSent);
        QCOMPARE(m_steps->run<FinishStep>(operation), Stage::Retry);
    }

    void finishStoresTheResponseThatRepeatsGet()
    {
        const OperationPtr operation = m_steps->accepted(m_kind);
        m_steps->run<AttemptStep>(operation);
        operation->outcome = Outcome::of({.proof = providers::Proof::Captured, .reference = "R", .httpStatus = 200});
        QCOMPARE(m_steps->run<FinishStep>(operation), Stage::Done);
        QCOMPARE(m_steps->stateOf(*operation), "Completed"s);
        const Response first = m_steps->response;
        QCOMPARE(first.status, 201);
        m_steps->run<ClaimStep>(m_steps->make(m_kind));
        QVERIFY(m_steps->response.replayed);
        QCOMPARE(m_steps->response.body, first.body);
    }

    void silenceJoinsTheOneUnknownQueue()
    {
        const OperationPtr operation = m_steps->accepted(m_kind);
        m_steps->run<AttemptStep>(operation);
        QCOMPARE(m_steps->run<FinishStep>(operation), Stage::Pending);
        QCOMPARE(m_steps->stateOf(*operation), "Unknown"s);
        m_steps->books.makeDue(operation->id);
        QVERIFY(m_steps->books.take(operation->id) > 1);
    }

    // A failover may keep the claim and lose the accept.
    void anOutcomeWithoutItsAcceptPostsNothing()
    {
        const OperationPtr operation = m_steps->make(m_kind);
        m_steps->run<ClaimStep>(operation);
        operation->attempt.number = 1;
        operation->outcome = Outcome::of({.proof = providers::Proof::Captured, .reference = "R", .httpStatus = 200});
        QCOMPARE(m_steps->run<FinishStep>(operation), Stage::Pending);
        QCOMPARE(m_steps->books.sql("select status from tekil.idempotency_record where idempotency_key = 'K'"),
                 "Processing"s);
    }

private:
    OperationKind m_kind = OperationKind::Charge;
    std::unique_ptr<Steps<RefundBooks>> m_steps;
};

TEKIL_TEST(StepsTest)
#include "steps_test.moc"
