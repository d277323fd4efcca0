// What is gathered of a camt message while its XML streams by: statement, balances, one entry at a time.
#pragma once

#include "core/reconciliation/readers/common/proof.h"
#include "core/reconciliation/readers/common/settlement_line.h"
#include "core/reconciliation/readers/day_balance.h"

#include <map>
#include <string>

namespace tekil::reconciliation {

struct CamtAmount {
    std::string text, currency;
    bool isThere() const { return !text.empty() || !currency.empty(); }
};

// The bank's charges on an entry or on one of its details.
struct CamtCharges {
    struct Record {
        CamtAmount amount;
        std::string direction = "DBIT";
    };
    std::vector<Record> records;
    CamtAmount total;

    // `at` is the element's path below the entry or the detail.
    void take(const std::string& at, const CamtAmount& amount);
};

struct CamtDetail {
    References refs;
    CamtAmount amount, transaction; // Amt, and AmtDtls/TxAmt/Amt
    std::string direction, remittance;
    CamtCharges charges;
};

struct CamtEntry {
    std::int64_t physicalLine = 0;
    CamtAmount amount;
    std::string direction, status, bookingDate, valueDate, bookingTime, type, narrative, moreText;
    bool isReversal = false;
    References refs;
    std::vector<CamtDetail> details;
    CamtCharges charges;
};

struct CamtBalance {
    std::int64_t physicalLine = 0;
    CamtAmount amount;
    std::string code, direction, date;
};

struct CamtSummary {
    std::string count, sum;
};

struct CamtStatement {
    std::int64_t physicalLine = 0;
    std::string id, account, createdAt;
    struct Sums {
        std::optional<Money> opening, closing;
        std::string closingDate;
        std::int64_t moved = 0, credits = 0, debits = 0;
        DayBalance balance;
    };
    std::map<std::string, Sums> sums; // by currency
    std::int64_t entries = 0, credits = 0, debits = 0, unread = 0;
    CamtSummary all, credit, debit; // TxsSummry
    std::int64_t summaryLine = 0;
};

// Exact text of xs:decimal, as money of its currency.
Result<Money> camtMoney(const CamtAmount& amount, const std::string& direction);

// Whether a report (camt.052) has the closing balance of this entry's day, and was written on a later day.
bool isOfClosedDay(const CamtStatement& report, const CamtEntry& entry);

// The entry as a line; RequestInvalid and why, where it cannot be read. "" in `skipped`: it counts.
Result<SettlementLine> camtLine(const CamtEntry& entry, bool isProvisional, std::string& skipped);

void addCamtBalance(CamtStatement& statement, const CamtBalance& balance, Proof& proof);
void addCamtLine(CamtStatement& statement, const SettlementLine& line, bool isDebit, Proof& proof);
// Opening + sum = closing, counts and sums of the summary.
void proveCamt(const CamtStatement& statement, bool hasBalances, Proof& proof);

} // namespace tekil::reconciliation
