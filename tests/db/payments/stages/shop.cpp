#include "tests/db/payments/stages/shop.h"

namespace tekil::test {

OperationPtr StagedShop::order(const std::string& members)
{
    const std::string name = "order-" + std::to_string(++m_count);
    return payment(name, R"("amount":"100.00","customerId":"C-1","invoiceId":")" + name + "\"," + members);
}

OperationPtr StagedShop::startHold()
{
    return accepted(order(R"("capture":"manual")"));
}

OperationPtr StagedShop::startPage(bool isManual)
{
    return accepted(order(std::string(isManual ? R"("capture":"manual",)" : "")
                          + R"("checkout":{"returnUrl":"https://shop.example/back","saveMethod":true})"));
}

OperationPtr StagedShop::hold(const std::string& members)
{
    return answer(startHold(), {"authorized", "HOLD", {}, members});
}

OperationPtr StagedShop::page(bool isManual)
{
    const OperationPtr started = startPage(isManual);
    return answer(started, {"awaiting_customer", "PAGE-" + started->submission().key, {}, kPage});
}

OperationPtr StagedShop::capture(const OperationPtr& of, const std::string& body)
{
    return accepted(step(OperationKind::Capture, "capture-" + std::to_string(++m_count), of->id, body));
}

OperationPtr StagedShop::cancel(const OperationPtr& of)
{
    return accepted(step(OperationKind::Cancellation, "cancel-" + std::to_string(++m_count), of->id));
}

OperationPtr StagedShop::answer(const OperationPtr& operation, const ProviderResponse& said)
{
    finish(operation, outcomeOf(*operation, said));
    return operation;
}

OperationPtr StagedShop::lose(const OperationPtr& operation)
{
    finish(operation, {.code = "no_answer"});
    books.sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s'");
    return operation;
}

void StagedShop::report(const OperationPtr& operation, const ProviderResponse& said)
{
    must(db::runBatch(
        books.engine, sql::operations::finish,
        {operations::argumentsOf({operation->id, 0, operations::Outcome::of(outcomeOf(*operation, said), true), {}, {}},
                                 books.instance, context.options.secretsKey)}));
}

std::string StagedShop::repeat(const OperationPtr& operation, std::string_view alsoMember)
{
    operations::Submission again = operation->submission();
    again.onResponse = [this](operations::Response given) { response = std::move(given); };
    run<operations::ClaimStep>(
        std::make_shared<operations::Operation>(Uuid::next(), std::move(again), operations::Origin::Request));
    return told() + (alsoMember.empty() ? "" : " " + member(alsoMember));
}

std::string StagedShop::told() const
{
    return std::to_string(response.status) + " " + member("status");
}

std::string StagedShop::member(std::string_view name) const
{
    const auto body = parseJson(response.body);
    return body ? std::string(body->textOf(name)) : "";
}

std::string StagedShop::of(const OperationPtr& payment, const std::string& column) const
{
    return books.sql("select " + column
                     + " from tekil.payment p join tekil.staged_payment s on s.payment_id = "
                       "p.operation_id where p.operation_id = '"
                     + payment->id.text() + "'");
}

std::string StagedShop::status(const OperationPtr& payment) const
{
    return of(payment, "stage");
}

std::string StagedShop::messages(const OperationPtr& payment) const
{
    return of(payment, "(select string_agg(tekil.message_type(m.kind), ' ' order by m.sequence) from "
                       "tekil.outbox_message m where m.operation_id = p.operation_id and m.sequence > 1)");
}

std::string StagedShop::spent() const
{
    return books.sql("select (990000 - available_minor - reserved_minor) / 100 || '/' || reserved_minor / 100 "
                     "from tekil.account where account_id = "
                     + std::to_string(books.account));
}

std::string StagedShop::resolve(const OperationPtr& payment, const std::string& resolution) const
{
    return books.sql("select tekil.end_unknown_payment('" + payment->id.text() + "', '" + resolution
                     + "', null, 'test', 'test', clock_timestamp())");
}

providers::ChargeOutcome StagedShop::outcomeOf(const operations::Operation& operation, const ProviderResponse& said)
{
    const Money amount = operation.request().amount;
    const std::string object = R"({"operationId":")" + operation.id.text() + R"(","status":")" + said.status
                               + R"(","providerReference":")" + said.reference + R"(","currency":"TRY","amount":")"
                               + (said.amount.empty() ? amount.decimal() : said.amount) + "\"" + said.members + "}";
    return providers::classifyObject(object, operation.id, amount, operation.request().kind);
}

} // namespace tekil::test
