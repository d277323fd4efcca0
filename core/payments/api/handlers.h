// One handler per route. It must not block: it arranges the response through its context, or returns the error to send.
#pragma once

#include "core/payments/api/context.h"

namespace tekil::api {

// payments.cpp
Result<void> createPayment(const Context& context);
Result<void> capturePayment(const Context& context);
Result<void> cancelPayment(const Context& context);
Result<void> getPayment(const Context& context);
Result<void> findPayment(const Context& context);

// refunds.cpp
Result<void> createRefund(const Context& context);
Result<void> getRefund(const Context& context);
Result<void> listRefunds(const Context& context);

// accounts.cpp
Result<void> createAccount(const Context& context);
Result<void> getAccount(const Context& context);
Result<void> listEntries(const Context& context);
Result<void> listBalances(const Context& context);

// disputes.cpp
Result<void> getDispute(const Context& context);

// events.cpp
Result<void> listEvents(const Context& context);
Result<void> getEvent(const Context& context);
Result<void> resendEvent(const Context& context);
Result<void> sendTestEvent(const Context& context);

// key_lookup.cpp
Result<void> findOperation(const Context& context);

// lists.cpp
Result<void> search(const Context& context); // in the list that the path names

// reports.cpp
Result<void> getPeriodReport(const Context& context);

// transfers.cpp
Result<void> createTransfer(const Context& context);
Result<void> getTransfer(const Context& context);

// withdrawals.cpp
Result<void> createWithdrawal(const Context& context);
Result<void> getWithdrawal(const Context& context);

// documentation.cpp
Result<void> getDescription(const Context& context);
Result<void> listProblems(const Context& context);
Result<void> getProblem(const Context& context);

} // namespace tekil::api
