// Each step of the engine alone: it gets operations in a known state, and the test sees where it sends them.
#include "core/operations/accept_step.h"
#include "core/operations/attempt_step.h"
#include "core/operations/claim_step.h"
#include "core/operations/finish_step.h"
#include "core/operations/send_step.h"
#include "core/operations/status_reader.h"
#include "core/refunds/refund_submission.h"
#include "tests/db/refunds/refund_books.h"
#include "tests/support/test_main.h"

#include <QTest>

using namespace tekil;
using namespace tekil::operations;
using namespace tekil::test;
using namespace std::string_literals;

namespace {

// Stands in for the pipeline, and runs nothing by itself.
class Steps : public Flow {
public:
    Steps() { books.sql("update tekil.merchant set refunds_allowed = true"); }
    ~Steps() override { m_loop.stop(); }

    void advance(const OperationPtr&, Stage next) override { stage = next; }
    void respondWithStatus(const OperationPtr& operation) override
    {
        must(readStatuses(context, books.engine, {statusQueryFor(operation)}));
    }
    void defer(jobs::Chore chore) override { must(chore.run(books.engine)); }

    OperationPtr make(OperationKind kind, const std::string& key = "K", const std::string& amount = "10.00")
    {
        Submission submission = kind == OperationKind::Charge ? charge(key, amount) : refund(key, amount);
        submission.onResponse = [this](Response given) { response = std::move(given); };
        return std::make_shared<Operation>(Uuid::next(), std::move(submission), Origin::Request);
    }
    template <class AnyStep>
    Stage run(const OperationPtr& operation)
    {
        Batch batch{operation};
        must(AnyStep(context, *this).run(books.engine, batch));
        return stage;
    }
    OperationPtr accepted(OperationKind kind, const std::string& key = "K", const std::string& amount = "10.00")
    {
        OperationPtr operation = make(kind, key, amount);
        context.inFlight.add(operation);
        run<ClaimStep>(operation);
        run<AcceptStep>(operation);
        operation->call.version = 1;
        return operation;
    }
    std::string stateOf(const Operation& operation) const
    {
        return books.sql("select status from tekil.operation where operation_id = '" + operation.id.text() + "'");
    }

    RefundBooks books;

private:
    Submission charge(const std::string& key, const std::string& amount) const
    {
        const auto request = must(
            payments::readPaymentRequest(R"({"invoiceId":"I","currency":"TRY","amount":)" + amount + "}"));
        return {.merchantId = books.merchant, .key = key, .request = request, .hash = payments::canonicalHash(request)};
    }
    Submission refund(const std::string& key, const std::string& amount)
    {
        const auto request = must(payments::readRefundRequest(R"({"amount":)" + amount + "}"));
        return std::get<Submission>(
            must(refunds::submissionOf(books.engine, books.merchant, key, books.paid.id, request)));
    }

    http::Loop m_loop{{.name = "steps", .threads = 1}};
    providers::ProviderRegistry m_providers{m_loop};

public:
    Context context{m_loop, m_providers, {.dsn = {}, .instance = books.instance}};
    Stage stage = Stage::Done;
    Response response;
};

} // namespace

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
        m_steps = std::make_unique<Steps>();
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
        m_steps->run<ClaimStep>(m_steps->make(m_kind, "K", "11.00"));
        QCOMPARE(m_steps->response.kind, Response::Kind::Mismatch);

        m_steps->respondWithStatus(first);
        QCOMPARE(m_steps->response.status, 202);
        QVERIFY2(m_steps->response.body.find(first->id.text()) != std::string::npos
                     && m_steps->response.body.find(R"("status":"Processing")") != std::string::npos,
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
        QCOMPARE(m_steps->books.sql("select sum(reserved_minor) from tekil.account"), "1000"s);
        QCOMPARE(operation->call.paymentReference, operation->request().paymentId ? "CAP-1"s : ""s);
    }

    void aRefusalAtAcceptFreesTheKey()
    {
        m_steps->accepted(m_kind, "first", "100.00"); // pays the invoice, or refunds the whole payment
        m_steps->accepted(m_kind, "second", "100.00");
        QCOMPARE(m_steps->stage, Stage::Done);
        QVERIFY(m_steps->response.kind == Response::Kind::Duplicate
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

    void aStatusRuleChangesOnlyWhatTheMerchantSees()
    {
        const OperationPtr operation = m_steps->accepted(m_kind);
        const Uuid payment = operation->request().paymentId.value_or(operation->id);
        const std::string stored = m_steps->books.statusOf(payment);
        m_steps->books.sql(
            "insert into tekil.status_rule values ('" + std::string(nameOf(m_kind))
            + "', 'Processing', 'Novel') on conflict (kind, state) do update set payment_status = 'Novel'");
        std::string body;
        must(readStatuses(m_steps->context, m_steps->books.engine,
                          {{.merchantId = m_steps->books.merchant,
                            .operationId = payment,
                            .onStatus = [&body](const auto& found) { body = (*found)->body; }}}));
        QVERIFY2(body.find(R"("status":"Novel")") != std::string::npos, body.c_str());
        QCOMPARE(m_steps->books.statusOf(payment), stored);
    }

private:
    OperationKind m_kind = OperationKind::Charge;
    std::unique_ptr<Steps> m_steps;
};

TEKIL_TEST(StepsTest)
#include "steps_test.moc"
