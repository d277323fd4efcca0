// A merchant with 100.00 on its collection account, taken through the engine's steps. The test plays the provider.
#pragma once

#include "core/payments/requests/transfer.h"
#include "core/providers/answer_rules.h"
#include "tests/db/books/shop_books.h"
#include "tests/db/payments/steps.h"

namespace tekil::test {

using operations::OperationPtr;

class Treasury : public Steps<ShopBooks> {
public:
    // Its key is its reference. It is claimed and accepted, unless it is refused.
    OperationPtr start(const std::string& reference, const std::string& amount, const std::string& members = {});
    OperationPtr paid(const std::string& reference, const std::string& amount, const std::string& members = {});
    OperationPtr unknown(const std::string& reference, const std::string& amount);
    // An event, or the response to a later inquiry.
    void report(const OperationPtr& operation, const std::string& status, const std::string& amount = {},
                const std::string& reference = {});
    static providers::ChargeOutcome outcomeOf(const operations::Operation& operation, const std::string& status,
                                              const std::string& amount = {}, const std::string& reference = {});
    static std::string referenceOf(const operations::Operation& operation);

    // The status that the merchant sees, and why.
    std::string status(const OperationPtr& operation) const;
    std::string messages(const OperationPtr& operation) const;
    // "available/reserved" in whole lira.
    std::string funds(const std::string& account = {}) const;
    std::string clearingItems() const;

    operations::Response transfer(const std::string& key, const std::string& reference, const std::string& from,
                                  const std::string& to, const std::string& amount,
                                  db::Connection* connection = nullptr);

    // As one batch.
    std::vector<operations::Response> transferAll(const std::vector<payments::Transfer>& transfers,
                                                  db::Connection* connection = nullptr);

    const std::string collection = books.sql("select account_id from tekil.account where purpose = 'collection'");
};

} // namespace tekil::test
