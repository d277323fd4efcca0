// Staged payments of 100.00, taken through the engine's steps. The test plays the provider with objects of its
// protocol.
#pragma once

#include "core/operations/saved_method.h"
#include "core/providers/answer_rules.h"
#include "tests/db/payments/steps.h"
#include "tests/db/reconciliation/settlement_books.h"

namespace tekil::test {

using operations::OperationPtr;

// What the provider says about an operation.
struct Said {
    std::string status;
    std::string reference = "REF";
    std::string amount = {}; // the operation's own
    std::string members = {}; // further ones, each after a comma
};

inline const std::string kPage = R"(,"redirectUrl":"https://pay.example/p/1")";
inline const std::string kCard = R"(,"paymentMethod":{"token":"tok_saved_card_1","customer":"cus_1"})";

class StagedShop : public Steps<SettlementBooks> {
public:
    OperationPtr order(const std::string& members)
    {
        const std::string name = "order-" + std::to_string(++m_count);
        return payment(name, R"("amount":"100.00","customerId":"C-1","invoiceId":")" + name + "\"," + members);
    }
    OperationPtr startHold() { return accepted(order(R"("capture":"manual")")); }
    OperationPtr startPage(bool isManual = false)
    {
        return accepted(order(std::string(isManual ? R"("capture":"manual",)" : "")
                              + R"("checkout":{"returnUrl":"https://shop.example/back","saveMethod":true})"));
    }
    OperationPtr hold(const std::string& members = {})
    {
        return answer(startHold(), {"authorized", "HOLD", {}, members});
    }
    OperationPtr page(bool isManual = false)
    {
        const OperationPtr started = startPage(isManual);
        return answer(started, {"awaiting_customer", "PAGE-" + started->submission().key, {}, kPage});
    }
    OperationPtr capture(const OperationPtr& of, const std::string& body = "{}")
    {
        return accepted(step(OperationKind::Capture, "capture-" + std::to_string(++m_count), of->id, body));
    }
    OperationPtr cancel(const OperationPtr& of)
    {
        return accepted(step(OperationKind::Cancellation, "cancel-" + std::to_string(++m_count), of->id));
    }

    OperationPtr answer(const OperationPtr& operation, const Said& said)
    {
        finish(operation, outcomeOf(*operation, said));
        return operation;
    }
    // The request is sent, and no response comes.
    OperationPtr lose(const OperationPtr& operation)
    {
        finish(operation, {.code = "no_answer"});
        books.sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s'");
        return operation;
    }
    // An event, or the response to a later inquiry.
    void report(const OperationPtr& operation, const Said& said)
    {
        must(db::runBatch(books.engine, sql::operations::finish,
                          {operations::argumentsOf(
                              {operation->id, 0, operations::Outcome::of(outcomeOf(*operation, said), true), {}, {}},
                              books.instance, context.options.secretsKey)}));
    }
    // The same request again: its HTTP status and the payment's.
    std::string repeat(const OperationPtr& operation, std::string_view alsoMember = {})
    {
        operations::Submission again = operation->submission();
        again.onResponse = [this](operations::Response given) { response = std::move(given); };
        run<operations::ClaimStep>(
            std::make_shared<operations::Operation>(Uuid::next(), std::move(again), operations::Origin::Request));
        return told() + (alsoMember.empty() ? "" : " " + member(alsoMember));
    }
    std::string told() const { return std::to_string(response.status) + " " + member("status"); }
    std::string member(std::string_view name) const
    {
        const auto body = parseJson(response.body);
        return body ? std::string(body->textOf(name)) : "";
    }

    std::string of(const OperationPtr& payment, const std::string& column) const
    {
        return books.sql("select " + column
                         + " from tekil.payment p join tekil.staged_payment s on s.payment_id = "
                           "p.operation_id where p.operation_id = '"
                         + payment->id.text() + "'");
    }
    std::string status(const OperationPtr& payment) const { return of(payment, "stage"); }
    std::string messages(const OperationPtr& payment) const
    {
        return of(payment, "(select string_agg(tekil.message_type(m.kind), ' ' order by m.sequence) from "
                           "tekil.outbox_message m where m.operation_id = p.operation_id and m.sequence > 1)");
    }
    // Of the payer, in whole lira: what has left it, and what is reserved.
    std::string spent() const
    {
        return books.sql("select (990000 - available_minor - reserved_minor) / 100 || '/' || reserved_minor / 100 "
                         "from tekil.account where account_id = "
                         + std::to_string(books.account));
    }
    std::string resolve(const OperationPtr& payment, const std::string& resolution) const
    {
        return books.sql("select tekil.end_unknown_payment('" + payment->id.text() + "', '" + resolution
                         + "', null, 'test', 'test', clock_timestamp())");
    }

private:
    static providers::ChargeOutcome outcomeOf(const operations::Operation& operation, const Said& said)
    {
        const Money amount = operation.request().amount;
        const std::string object = R"({"operationId":")" + operation.id.text() + R"(","status":")" + said.status
                                   + R"(","providerReference":")" + said.reference + R"(","currency":"TRY","amount":")"
                                   + (said.amount.empty() ? amount.decimal() : said.amount) + "\"" + said.members + "}";
        return providers::classifyObject(object, operation.id, amount, operation.request().kind);
    }

    int m_count = 0;
};

} // namespace tekil::test
