// What a provider says that it has paid out, and what came of it to bank accounts.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/tables/record_model.h"

#include <cstdint>
#include <optional>

namespace tekil::ui::reconciliation {

struct PayoutDeposit {
    Amount amount;
    QString day, bankReference, fileName;
    std::int64_t physicalLine = 0;
    QString rule, madeBy;
    std::int64_t matchedUs = 0;
    friend bool operator==(const PayoutDeposit&, const PayoutDeposit&) = default;
};

struct PayoutRecord {
    QString id, day, dueDay, state;
    Amount amount;
    std::optional<std::int64_t> arrivedMinor, writtenOffMinor; // none: nothing has come; nothing was written off
    QString provider, reference, merchantNo, cardScheme, fileName;
    std::int64_t fileId = 0;
    QString arrivalId;        // the latest; empty: nothing has come
    std::int64_t caseId = 0;  // that is open for it; 0: none
    std::int64_t suggestionId = 0; // of a deposit that may be this payout; 0: none
    QString suggestedDeposit; // its amount and day
    bool isAsked = false;     // a request to take the latest arrival back waits
    QVector<PayoutDeposit> deposits;
    friend bool operator==(const PayoutRecord&, const PayoutRecord&) = default;
};

QVector<Query> payoutQueries(const QString& payoutId);
std::optional<PayoutRecord> payoutOf(const Answer& got); // none: there is no such payout

StateWord payoutStateWord(const QString& state); // as console.payout has it
QString payoutSentence(const PayoutRecord& payout);
// "12,000.00 TRY on 2026-03-06 · statement.sta, line 42 · reference".
QString depositLine(const PayoutDeposit& deposit);
QString matchedBy(const PayoutDeposit& deposit); // which rule or person said that it is the same money

} // namespace tekil::ui::reconciliation
