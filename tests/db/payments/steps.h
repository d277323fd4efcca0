// Runs the engine's database steps one at a time, with a stand-in for the pipeline that runs nothing by itself.
#pragma once

#include "core/payments/pipeline/accept_step.h"
#include "core/payments/pipeline/attempt_step.h"
#include "core/payments/pipeline/claim_step.h"
#include "core/payments/pipeline/finish_step.h"
#include "core/payments/pipeline/status_reader.h"
#include "core/payments/requests/follow_up.h"
#include "core/payments/requests/outgoing_request.h"
#include "tests/db/payments/refunds/refund_books.h"

namespace tekil::test {

template <class AnyBooks>
class Steps : public operations::Flow {
public:
    using OperationPtr = operations::OperationPtr;

    Steps()
    {
        books.sql("update tekil.merchant set refunds_allowed = true, withdrawals_allowed = true; "
                  "update tekil.provider set features = '{authorize,checkout,withdraw}'");
    }
    Steps(const Steps&) = delete;
    Steps& operator=(const Steps&) = delete;
    ~Steps() override { m_loop.stop(); }

    void advance(const OperationPtr&, operations::Stage next) override { stage = next; }
    void respondWithStatus(const OperationPtr& operation) override
    {
        must(readStatuses(context, books.engine, {statusQueryFor(operation)}));
    }
    void defer(jobs::Chore chore) override { must(chore.run(books.engine)); }

    // A refund is of the books' payment. Captures and cancellations share one hold of 10.00.
    OperationPtr make(OperationKind kind, const std::string& key = "K", const std::string& amount = "10.00")
    {
        const std::string money = R"("amount":")" + amount + "\"";
        switch (kind) {
        case OperationKind::Charge: return payment(key, R"("invoiceId":"I",)" + money);
        case OperationKind::Authorization: return payment(key, R"("invoiceId":"I","capture":"manual",)" + money);
        case OperationKind::Checkout:
            return payment(key, R"("invoiceId":"I","checkout":{"returnUrl":"https://shop.example"},)" + money);
        case OperationKind::Capture: return step(kind, key, hold(), "{" + money + "}");
        case OperationKind::Cancellation: return step(kind, key, hold());
        case OperationKind::Withdrawal: return withdrawal(key, R"("reference":"W",)" + money);
        case OperationKind::Refund: break;
        }
        const auto request = must(payments::readRefundRequest("{" + money + "}"));
        return followUp({books.merchant, key, books.paid.id, request});
    }
    OperationPtr followUp(const payments::FollowUp& wanted)
    {
        const auto rows = must(db::runBatch(books.engine, sql::payments::target, {wanted.arguments()}));
        return from(std::get<operations::Submission>(wanted.resolve(rows, 0)));
    }
    OperationPtr payment(const std::string& key, const std::string& members, const std::string& currency = "TRY")
    {
        const auto request = must(payments::readPaymentRequest(R"({"currency":")" + currency + "\"," + members + "}"));
        return from(
            {.merchantId = books.merchant, .key = key, .request = request, .hash = payments::canonicalHash(request)});
    }
    OperationPtr withdrawal(const std::string& key, const std::string& members)
    {
        const auto request = must(
            payments::readWithdrawalRequest(R"({"currency":"TRY","destination":{"token":"ba_1"},)" + members + "}"));
        return from(
            {.merchantId = books.merchant, .key = key, .request = request, .hash = payments::withdrawalHash(request)});
    }
    OperationPtr step(OperationKind kind, const std::string& key, Uuid paymentId, const std::string& body = "{}")
    {
        return followUp({books.merchant, key, paymentId, must(payments::readStepRequest(body, kind))});
    }

    template <class AnyStep>
    operations::Stage run(const OperationPtr& operation)
    {
        operations::Batch batch{operation};
        must(AnyStep(context, *this).run(books.engine, batch));
        return stage;
    }
    OperationPtr accepted(OperationKind kind, const std::string& key = "K", const std::string& amount = "10.00")
    {
        return accepted(make(kind, key, amount));
    }
    // Unless its claim or its accept responds.
    OperationPtr accepted(const OperationPtr& operation)
    {
        context.inFlight.add(operation);
        if (run<operations::ClaimStep>(operation) == operations::Stage::Accept)
            run<operations::AcceptStep>(operation);
        operation->call.version = 1;
        return operation;
    }
    // Sends an accepted operation, to which the provider responds like this.
    void finish(const OperationPtr& operation, providers::ChargeOutcome outcome)
    {
        run<operations::AttemptStep>(operation);
        operation->outcome = operations::Outcome::of(std::move(outcome));
        run<operations::FinishStep>(operation);
    }
    std::string stateOf(const operations::Operation& operation) const
    {
        return books.sql("select status from tekil.operation where operation_id = '" + operation.id.text() + "'");
    }

    AnyBooks books;

private:
    OperationPtr from(operations::Submission submission)
    {
        submission.onResponse = [this](operations::Response given) { response = std::move(given); };
        return std::make_shared<operations::Operation>(Uuid::next(), std::move(submission),
                                                       operations::Origin::Request);
    }
    Uuid hold()
    {
        if (!m_hold) {
            m_hold = accepted(OperationKind::Authorization, "hold");
            finish(m_hold, {.proof = providers::Proof::Authorized, .reference = "HOLD", .httpStatus = 200});
        }
        return m_hold->id;
    }

    http::Loop m_loop{{.name = "steps", .threads = 1}};
    providers::ProviderRegistry m_providers{m_loop};
    OperationPtr m_hold;

public:
    operations::Context context{m_loop,
                                m_providers,
                                {.dsn = {},
                                 .instance = books.instance,
                                 .secretsKey = must(SecretsKey::fromText("the key of a throw-away test database"))}};
    operations::Stage stage = operations::Stage::Done;
    operations::Response response;
};

} // namespace tekil::test
