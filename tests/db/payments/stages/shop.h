// Staged payments of 100.00, taken through the engine's steps. The test plays the provider with objects of its
// protocol.
#pragma once

#include "core/payments/pipeline/saved_method.h"
#include "core/providers/answer_rules.h"
#include "tests/db/payments/steps.h"
#include "tests/db/reconciliation/settlement_books.h"

namespace tekil::test {

using operations::OperationPtr;

// What the provider says about an operation.
struct ProviderResponse {
    std::string status;
    std::string reference = "REF";
    std::string amount = {}; // the operation's own
    std::string members = {}; // further ones, each after a comma
};

inline const std::string kPage = R"(,"redirectUrl":"https://pay.example/p/1")";
inline const std::string kCard = R"(,"paymentMethod":{"token":"tok_saved_card_1","customer":"cus_1"})";

class StagedShop : public Steps<SettlementBooks> {
public:
    OperationPtr order(const std::string& members);
    OperationPtr startHold();
    OperationPtr startPage(bool isManual = false);
    OperationPtr hold(const std::string& members = {});
    OperationPtr page(bool isManual = false);
    OperationPtr capture(const OperationPtr& of, const std::string& body = "{}");
    OperationPtr cancel(const OperationPtr& of);

    OperationPtr answer(const OperationPtr& operation, const ProviderResponse& said);
    // The request is sent, and no response comes.
    OperationPtr lose(const OperationPtr& operation);
    // An event, or the response to a later inquiry.
    void report(const OperationPtr& operation, const ProviderResponse& said);
    // The same request again: its HTTP status and the payment's.
    std::string repeat(const OperationPtr& operation, std::string_view alsoMember = {});
    std::string told() const;
    std::string member(std::string_view name) const;

    std::string of(const OperationPtr& payment, const std::string& column) const;
    std::string status(const OperationPtr& payment) const;
    std::string messages(const OperationPtr& payment) const;
    // Of the payer, in whole lira: what has left it, and what is reserved.
    std::string spent() const;
    std::string resolve(const OperationPtr& payment, const std::string& resolution) const;

private:
    static providers::ChargeOutcome outcomeOf(const operations::Operation& operation, const ProviderResponse& said);

    int m_count = 0;
};

} // namespace tekil::test
