// The checks, and what they hand on to each other. docs/certification.md says what each one expects.
#pragma once

#include "core/admin/certification/sandbox_account.h"
#include "core/admin/certification/test_amounts.h"

namespace tekil::certify {

struct Run {
    db::Connection& owner;
    const Options& options;
    Probe& probe;
    TestCards& cards;
    bool hasHolds = false, hasPages = false, hasEvents = false;
    std::string paymentMethods = {};
    bool isConnected = false;
    providers::TextFields card = {}, savedCard = {};
    std::optional<Subject> charge = {}, hold = {}, capturedHold = {}, canceledHold = {};

    // About a quarter of the amount.
    Money part() const
    {
        return awkwardAmount({options.amount.minor() / 4, options.amount.currency()}, probe.row().adapterName);
    }
};

// payment_checks.cpp
Finding checkConnection(Run& run);
Finding checkWrongSecret(Run& run);
Finding checkCharge(Run& run);
Finding checkDebitCard(Run& run);
Finding checkSavedCard(Run& run);
Finding checkDeclines(Run& run);
Finding checkUnknownToken(Run& run);
Finding checkAuthentication(Run& run);
Finding checkSendBefore(Run& run);
Finding checkUnconfirmedIntent(Run& run);
Finding checkInquiry(Run& run);
Finding checkRefund(Run& run);

// amount_check.cpp
Finding checkAmounts(Run& run);

// key_checks.cpp
Finding checkRepeatedKey(Run& run);
Finding checkSimultaneousKey(Run& run);
Finding checkReferences(Run& run);

// staged_checks.cpp
Finding checkHold(Run& run);
Finding checkPartialCapture(Run& run);
Finding checkCancellation(Run& run);
Finding checkEndedHolds(Run& run);
Finding checkCheckout(Run& run);
Finding checkPaidCheckout(Run& run);
Finding checkReturningCustomer(Run& run);

// cleanup.cpp
Finding cleanUp(Run& run);

// report_checks.cpp
Finding checkEvents(Run& run);
Finding checkDisputes(Run& run);
Finding checkFetch(Run& run);

// manual_checks.cpp
std::vector<Finding> manualChecks(std::string_view kind);

} // namespace tekil::certify
