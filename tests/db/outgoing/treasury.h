// A merchant with 100.00 on its collection account, taken through the engine's steps. The test plays the provider.
#pragma once

#include "core/payments/transfer.h"
#include "core/providers/answer_rules.h"
#include "tests/db/books/shop_books.h"
#include "tests/db/payments/steps.h"

namespace tekil::test {

using operations::OperationPtr;

class Treasury : public Steps<ShopBooks> {
public:
    // Its key is its reference. It is claimed and accepted, unless it is refused.
    OperationPtr start(const std::string& reference, const std::string& amount, const std::string& members = {})
    {
        response = {};
        return accepted(
            withdrawal(reference, R"("reference":")" + reference + R"(","amount":")" + amount + "\"" + members));
    }
    OperationPtr paid(const std::string& reference, const std::string& amount, const std::string& members = {})
    {
        const OperationPtr operation = start(reference, amount, members);
        finish(operation, outcomeOf(*operation, "paid"));
        return operation;
    }
    OperationPtr unknown(const std::string& reference, const std::string& amount)
    {
        const OperationPtr operation = start(reference, amount);
        finish(operation, {.code = "no_answer"});
        books.sql("update tekil.provider_attempt set send_before = clock_timestamp() - interval '1 s'");
        return operation;
    }
    // An event, or the response to a later inquiry.
    void report(const OperationPtr& operation, const std::string& status, const std::string& amount = {},
                const std::string& reference = {})
    {
        must(db::runBatch(
            books.engine, sql::operations::finish,
            {operations::argumentsOf({operation->id,
                                      0,
                                      operations::Outcome::of(outcomeOf(*operation, status, amount, reference), true),
                                      {},
                                      {}},
                                     books.instance, context.options.secretsKey)}));
    }
    static providers::ChargeOutcome outcomeOf(const operations::Operation& operation, const std::string& status,
                                              const std::string& amount = {}, const std::string& reference = {})
    {
        const Money asked = operation.request().amount;
        JsonWriter object;
        object.member("operationId", operation.id.text()).member("status", status).member("currency", "TRY");
        object.member("providerReference", reference.empty() ? referenceOf(operation) : reference);
        object.member("amount", amount.empty() ? asked.decimal() : amount).member("returnCode", "account_closed");
        return providers::classifyObject(object.take(), operation.id, asked, operation.request().kind);
    }
    static std::string referenceOf(const operations::Operation& operation)
    {
        return "po_900000" + operation.request().invoiceId;
    }

    // The status that the merchant sees, and why.
    std::string status(const OperationPtr& operation) const
    {
        return books.sql("select concat_ws(' ', j ->> 'status', j ->> 'declineCode', j ->> 'failureCode', case when j "
                         "? 'awaitingApproval' then 'held' end) "
                         "from tekil.withdrawal w, cast(tekil.withdrawal_json(w) as jsonb) j where withdrawal_id = "
                         + quoted(operation->id.text()));
    }
    std::string messages(const OperationPtr& operation) const
    {
        return books.sql("select string_agg(tekil.message_type(kind), ' ' order by sequence) from tekil.outbox_message "
                         "where operation_id = "
                         + quoted(operation->id.text()));
    }
    // "available/reserved" in whole lira.
    std::string funds(const std::string& account = {}) const
    {
        return books.sql(
            "select available_minor / 100 || '/' || reserved_minor / 100 from tekil.account_balance where account_id = "
            + (account.empty() ? collection : account));
    }
    std::string clearingItems() const
    {
        return books.sql("select string_agg(kind || ' ' || amount_minor, ', ' order by kind, amount_minor) from "
                         "tekil.clearing_item");
    }

    operations::Response transfer(const std::string& key, const std::string& reference, const std::string& from,
                                  const std::string& to, const std::string& amount,
                                  db::Connection* connection = nullptr)
    {
        const auto request = must(payments::readTransferRequest(R"({"currency":"TRY","reference":")" + reference
                                                                + R"(","fromAccountId":)" + from + R"(,"toAccountId":)"
                                                                + to + R"(,"amount":")" + amount + "\"}"));
        return transferAll({{books.merchant, key, request}}, connection).front();
    }

    // As one batch.
    std::vector<operations::Response> transferAll(const std::vector<payments::Transfer>& transfers,
                                                  db::Connection* connection = nullptr)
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

    const std::string collection = books.sql("select account_id from tekil.account where purpose = 'collection'");
};

} // namespace tekil::test
