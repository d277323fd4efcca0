#include "tests/db/payments/outgoing/treasury.h"

namespace tekil::test {

OperationPtr Treasury::start(const std::string& reference, const std::string& amount, const std::string& members)
{
    response = {};
    return accepted(
        withdrawal(reference, R"("reference":")" + reference + R"(","amount":")" + amount + "\"" + members));
}

OperationPtr Treasury::paid(const std::string& reference, const std::string& amount, const std::string& members)
{
    const OperationPtr operation = start(reference, amount, members);
    finish(operation, outcomeOf(*operation, "paid"));
    return operation;
}

OperationPtr Treasury::unknown(const std::string& reference, const std::string& amount)
{
    const OperationPtr operation = start(reference, amount);
    finish(operation, {.code = "no_answer"});
    books.sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s'");
    return operation;
}

void Treasury::report(const OperationPtr& operation, const std::string& status, const std::string& amount,
                      const std::string& reference)
{
    must(db::runBatch(
        books.engine, sql::operations::finish,
        {operations::argumentsOf(
            {operation->id, 0, operations::Outcome::of(outcomeOf(*operation, status, amount, reference), true), {}, {}},
            books.instance, context.options.secretsKey)}));
}

providers::ChargeOutcome Treasury::outcomeOf(const operations::Operation& operation, const std::string& status,
                                             const std::string& amount, const std::string& reference)
{
    const Money asked = operation.request().amount;
    JsonWriter object;
    object.member("operationId", operation.id.text()).member("status", status).member("currency", "TRY");
    object.member("providerReference", reference.empty() ? referenceOf(operation) : reference);
    object.member("amount", amount.empty() ? asked.decimal() : amount).member("returnCode", "account_closed");
    return providers::classifyObject(object.take(), operation.id, asked, operation.request().kind);
}

std::string Treasury::referenceOf(const operations::Operation& operation)
{
    return "po_900000" + operation.request().invoiceId;
}

std::string Treasury::status(const OperationPtr& operation) const
{
    return books.sql("select concat_ws(' ', j ->> 'status', j ->> 'declineCode', j ->> 'failureCode', case when j "
                     "? 'awaitingApproval' then 'held' end) "
                     "from tekil.withdrawal w, cast(tekil.withdrawal_json(w) as jsonb) j where withdrawal_id = "
                     + quoted(operation->id.text()));
}

std::string Treasury::messages(const OperationPtr& operation) const
{
    return books.sql("select string_agg(tekil.message_type(kind), ' ' order by sequence) from tekil.outbox_message "
                     "where operation_id = "
                     + quoted(operation->id.text()));
}

std::string Treasury::funds(const std::string& account) const
{
    return books.sql(
        "select available_minor / 100 || '/' || reserved_minor / 100 from tekil.account_balance where account_id = "
        + (account.empty() ? collection : account));
}

std::string Treasury::clearingItems() const
{
    return books.sql("select string_agg(kind || ' ' || amount_minor, ', ' order by kind, amount_minor) from "
                     "tekil.clearing_item");
}

operations::Response Treasury::transfer(const std::string& key, const std::string& reference, const std::string& from,
                                        const std::string& to, const std::string& amount, db::Connection* connection)
{
    const auto request = must(payments::readTransferRequest(R"({"currency":"TRY","reference":")" + reference
                                                            + R"(","fromAccountId":)" + from + R"(,"toAccountId":)" + to
                                                            + R"(,"amount":")" + amount + "\"}"));
    return transferAll({{books.merchant, key, request}}, connection).front();
}

std::vector<operations::Response> Treasury::transferAll(const std::vector<payments::Transfer>& transfers,
                                                        db::Connection* connection)
{
    std::vector<db::Arguments> items;
    for (const payments::Transfer& each : transfers)
        items.push_back(argumentsOf(each, books.instance));
    const auto rows = must(db::runBatch(connection ? *connection : books.engine, sql::transfers::make, items));
    std::vector<operations::Response> responses;
    for (int row = 0; row < rows.count(); ++row)
        responses.push_back(payments::transferResponse(rows, row));
    return responses;
}

} // namespace tekil::test
