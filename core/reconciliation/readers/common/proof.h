// A file's own proof: what it declares (totals, counts, balances) against what its lines add up to.
#pragma once

#include "core/base/reason.h"
#include "core/reconciliation/readers/common/date_rules.h"
#include "core/reconciliation/readers/common/settlement_line.h"

#include <map>
#include <string>
#include <vector>

namespace tekil::reconciliation {

enum class ProofState : std::uint8_t {
    Proved,               // it declares something, and all of it holds
    ProvedWithinRounding, // it holds within what the profile allows for its provider's rounding
    Unproved,             // it declares nothing
    Contradicted,         // something that it declares does not hold, or a sum cannot be made
};
std::string_view nameOf(ProofState state);

// Whether the file has its end. Absence means something only in a complete file.
enum class Completeness : std::uint8_t { Complete, Partial, Unknown };
std::string_view nameOf(Completeness completeness);

// One declaration and what was found.
struct Finding {
    std::int64_t physicalLine = 0; // of the declaration
    Reason what;              // "count TRY", "closing balance of TR33… EUR"
    std::string declared, computed;
    bool holds = false;
    bool rounded = false; // it holds within the rounding
};

struct CurrencySums {
    std::int64_t count = 0;
    std::int64_t gross = 0, grossCredit = 0, grossDebit = 0; // debits without their sign
    std::int64_t fee = 0, feeCredit = 0, feeDebit = 0;       // a cost is a debit
    std::int64_t net = 0;                                    // without payouts
};

// What a control record declares; what is not there is not compared.
struct DeclaredTotals {
    std::int64_t physicalLine = 0;
    std::optional<Currency> currency; // none: a count over all currencies
    std::optional<std::int64_t> count;
    std::optional<std::int64_t> gross, grossCredit, grossDebit, fee, feeCredit, feeDebit, net; // minor units
};

// A sum of SettlementLine::netRemainder in whole minor units, halves away from zero.
inline std::int64_t roundedRemainder(std::int64_t remainder)
{
    return (remainder + (remainder < 0 ? -kRemainderScale : kRemainderScale) / 2) / kRemainderScale;
}

// Adds up lines, then compares. Sums that do not fit contradict.
class Proof {
public:
    explicit Proof(std::int64_t roundingMinor = 0) : m_rounding(roundingMinor) {}

    void add(const SettlementLine& line);
    // Of the whole file: compared when it has ended, since a total may stand before what it sums.
    void declare(const DeclaredTotals& totals);
    // The reader's own checks: balances, control totals, record counts.
    void check(Finding finding);
    void checkMinor(std::int64_t physicalLine, Reason what, std::int64_t declared, std::int64_t computed, int exponent,
                    std::int64_t roundingMinor = 0);
    void contradict(std::int64_t physicalLine, Reason what);
    // What the file says that it covers, the same each time that it says so. Where it covers events, a line outside of
    // it contradicts.
    void covers(std::int64_t physicalLine, const Interval& period, bool ofEvents);
    void ended() { m_ended = true; }
    void partial(std::int64_t physicalLine, Reason what);
    // What people should see, and what neither proves nor contradicts.
    void note(std::int64_t physicalLine, Reason what);

    // Something that the file declares and nothing here compares.
    void unchecked(std::int64_t physicalLine, const Reason& what);
    // The same where it leaves lines without a check, so that the file is not proved.
    void uncovered(std::int64_t physicalLine, const Reason& what);
    // A rejected record may hold money. Only a declared count that holds without it can prove the file then.
    void lost() { m_lost = true; }
    // A row that moved no money. A declared count of all rows may include it.
    void failedRow() { ++m_failedRows; }
    // Sets refusal(), unless it is set.
    void refuse(std::int64_t physicalLine, const Reason& why);

    // After the last line: declared totals are compared here, and payouts where the profile says that they are the
    // sum of what went before.
    void conclude(bool payoutsBalance);

    // The first reason why the lines cannot be trusted as read. The file is then never proved.
    const Reason& refusal() const { return m_refusal; }
    ProofState state() const;
    Completeness completeness() const;
    const std::optional<Interval>& period() const { return m_period; }
    const std::vector<Finding>& findings() const { return m_findings; }
    const std::map<std::string, CurrencySums>& sums() const { return m_sums; }
    std::int64_t lines() const { return m_lines; }
    std::int64_t failedRows() const { return m_failedRows; }

private:
    void sum(std::int64_t& target, std::int64_t value);
    void compare(const DeclaredTotals& declared);
    void comparePeriod();

    struct Event {
        std::int64_t at = 0, physicalLine = 0;
    };
    struct Payout {
        std::int64_t physicalLine = 0;
        std::int64_t paid = 0, moved = 0;
        bool isPaid = false;
        int exponent = 2;
    };

    std::int64_t m_rounding;
    std::map<std::string, CurrencySums> m_sums; // by currency
    std::map<std::string, Payout> m_payouts; // by payout and currency
    std::vector<DeclaredTotals> m_declared;
    std::vector<Finding> m_findings;
    Reason m_refusal;
    std::optional<Interval> m_period;
    std::optional<Event> m_first, m_last; // of the lines' events
    std::int64_t m_lines = 0, m_failedRows = 0;
    std::map<std::string, std::int64_t> m_remainders; // of net amounts, by currency
    bool m_coversEvents = false, m_lost = false, m_counted = false, m_uncovered = false;
    bool m_ended = false, m_partial = false, m_overflow = false, m_tooManyPayouts = false;
};

} // namespace tekil::reconciliation
