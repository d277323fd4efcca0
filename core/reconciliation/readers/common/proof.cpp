#include "core/reconciliation/readers/common/proof.h"

#include "core/reconciliation/readers/common/reasons.h"

#include <algorithm>
#include <utility>

namespace tekil::reconciliation {

namespace {

// Far beyond any file that adds up; a file that makes a payout of each line is not proved by them.
constexpr std::size_t kMostPayouts = 10'000;
constexpr std::size_t kMostFindings = 10'000;

int exponentOf(const std::string& code)
{
    const auto currency = Currency::fromCode(code);
    return currency ? currency->exponent() : 0;
}

} // namespace

std::string_view nameOf(ProofState state)
{
    switch (state) {
    case ProofState::Proved: return "proved";
    case ProofState::ProvedWithinRounding: return "proved_within_rounding";
    case ProofState::Unproved: return "unproved";
    case ProofState::Contradicted: return "contradicted";
    }
    return "";
}

std::string_view nameOf(Completeness completeness)
{
    switch (completeness) {
    case Completeness::Complete: return "complete";
    case Completeness::Partial: return "partial";
    case Completeness::Unknown: return "unknown";
    }
    return "";
}

void Proof::sum(std::int64_t& target, std::int64_t value)
{
    if (__builtin_add_overflow(target, value, &target))
        m_overflow = true;
}

void Proof::add(const SettlementLine& line)
{
    ++m_lines;
    if (line.eventUs && (!m_first || *line.eventUs < m_first->at))
        m_first = Event{*line.eventUs, line.physicalLine};
    if (line.eventUs && (!m_last || *line.eventUs > m_last->at))
        m_last = Event{*line.eventUs, line.physicalLine};
    const std::optional<Money>& money = moneyOf(line);
    if (!money)
        return;
    const bool isPayout = line.kind == LineKind::Payout;
    CurrencySums& sums = m_sums[std::string(money->currency().code())];
    ++sums.count;
    if (line.gross) {
        CurrencySums& of = m_sums[std::string(line.gross->currency().code())];
        sum(of.gross, line.gross->minor());
        if (line.gross->minor() >= 0)
            sum(of.grossCredit, line.gross->minor());
        else
            sum(of.grossDebit, -line.gross->minor());
    }
    if (line.fee) {
        CurrencySums& of = m_sums[std::string(line.fee->currency().code())];
        sum(of.fee, line.fee->minor());
        if (line.fee->minor() >= 0)
            sum(of.feeDebit, line.fee->minor());
        else
            sum(of.feeCredit, -line.fee->minor());
    }
    const std::optional<Money>& moved = line.net ? line.net : line.gross;
    const std::string code(moved->currency().code());
    if (!isPayout) {
        sum(m_sums[code].net, moved->minor());
        sum(m_remainders[code], line.netRemainder);
        // A bank entry's amount is what was booked, with its charges.
        if (!line.net && line.fee && line.fee->currency() == moved->currency() && line.kind != LineKind::Entry)
            sum(m_sums[code].net, -line.fee->minor());
    }
    const std::string key = line.refs.payout + "\n" + code;
    if (!m_payouts.contains(key) && m_payouts.size() >= kMostPayouts) {
        m_tooManyPayouts = true;
        return;
    }
    Payout& payout = m_payouts[key];
    payout.exponent = moved->currency().exponent();
    if (isPayout) {
        sum(payout.paid, moved->minor());
        payout.isPaid = true;
        payout.physicalLine = line.physicalLine;
    } else {
        sum(payout.moved, moved->minor());
    }
}

void Proof::declare(const DeclaredTotals& totals)
{
    if (m_declared.size() < kMostFindings)
        m_declared.push_back(totals);
    else
        m_overflow = true;
}

void Proof::check(Finding finding)
{
    // What does not hold is never left out.
    if (m_findings.size() < kMostFindings || !finding.holds)
        m_findings.push_back(std::move(finding));
    if (m_findings.size() > 2 * kMostFindings)
        m_findings.pop_back();
}

void Proof::checkMinor(std::int64_t physicalLine, Reason what, std::int64_t declared, std::int64_t computed,
                       int exponent, std::int64_t roundingMinor)
{
    std::int64_t difference = 0;
    const bool fits = !__builtin_sub_overflow(declared, computed, &difference);
    const bool within = fits && difference >= -roundingMinor && difference <= roundingMinor;
    check(Finding{.physicalLine = physicalLine,
                  .what = std::move(what),
                  .declared = decimalFromMinor(declared, exponent),
                  .computed = decimalFromMinor(computed, exponent),
                  .holds = within,
                  .rounded = within && difference != 0});
}

void Proof::contradict(std::int64_t physicalLine, Reason what)
{
    check(Finding{.physicalLine = physicalLine, .what = std::move(what), .declared = {}, .computed = {}});
}

void Proof::covers(std::int64_t physicalLine, const Interval& period, bool ofEvents)
{
    if (m_period && !(*m_period == period))
        return contradict(physicalLine, reason("two_periods"));
    m_period = period;
    m_coversEvents = ofEvents;
}

void Proof::comparePeriod()
{
    if (!m_period || !m_coversEvents)
        return;
    for (const std::optional<Event>& event : {m_first, m_last})
        if (event && (event->at < m_period->fromUs || event->at >= m_period->toUs))
            return contradict(event->physicalLine, reason("outside_period"));
}

void Proof::partial(std::int64_t physicalLine, Reason what)
{
    m_partial = true;
    note(physicalLine, std::move(what));
}

void Proof::note(std::int64_t physicalLine, Reason what)
{
    check(
        Finding{.physicalLine = physicalLine, .what = std::move(what), .declared = {}, .computed = {}, .holds = true});
}

void Proof::unchecked(std::int64_t physicalLine, const Reason& what)
{
    note(physicalLine, reason("not_checked", what));
}

void Proof::uncovered(std::int64_t physicalLine, const Reason& what)
{
    m_uncovered = true;
    unchecked(physicalLine, what);
}

void Proof::refuse(std::int64_t physicalLine, const Reason& why)
{
    if (m_refusal.empty())
        m_refusal = reason("at_line", physicalLine, why);
}

void Proof::compare(const DeclaredTotals& declared)
{
    const std::string code = declared.currency ? std::string(declared.currency->code()) : "";
    static const CurrencySums kNothing{};
    const auto known = m_sums.find(code);
    const CurrencySums& sums = known == m_sums.end() ? kNothing : known->second;
    const int exponent = declared.currency ? declared.currency->exponent() : 0;
    // A provider that rounds each row may be off by one a row; a profile says so by its rounding.
    const std::int64_t rounding = m_rounding * std::max<std::int64_t>(sums.count, 1);
    m_counted = m_counted || declared.count.has_value();
    if (const std::int64_t count = code.empty() ? m_lines : sums.count; declared.count)
        checkMinor(declared.physicalLine, code.empty() ? reason("count") : reason("count_in", code), *declared.count,
                   *declared.count == count + m_failedRows ? *declared.count : count, 0);
    struct Part {
        Reason what;
        const std::optional<std::int64_t>& declared;
        std::int64_t computed;
    };
    for (const Part& part :
         {Part{reason("gross"), declared.gross, sums.gross},
          Part{reason("gross_credits"), declared.grossCredit, sums.grossCredit},
          Part{reason("gross_debits"), declared.grossDebit, sums.grossDebit},
          Part{reason("fee"), declared.fee, sums.fee}, Part{reason("fee_credits"), declared.feeCredit, sums.feeCredit},
          Part{reason("fee_debits"), declared.feeDebit, sums.feeDebit}, Part{reason("net"), declared.net, sums.net}})
        if (part.declared)
            checkMinor(declared.physicalLine, code.empty() ? part.what : reason("sum_in", part.what, code),
                       *part.declared, part.computed, exponent, rounding);
}

void Proof::conclude(bool payoutsBalance)
{
    for (const auto& [code, remainder] : std::exchange(m_remainders, {}))
        sum(m_sums[code].net, roundedRemainder(remainder));
    comparePeriod();
    for (const DeclaredTotals& declared : m_declared)
        compare(declared);
    if (payoutsBalance) {
        for (const auto& [key, payout] : m_payouts)
            if (payout.isPaid)
                checkMinor(payout.physicalLine, reason("payout_total", key.substr(0, key.find('\n'))), -payout.paid,
                           payout.moved, payout.exponent, m_rounding);
        if (m_tooManyPayouts)
            contradict(0, reason("payouts_unchecked"));
    }
    if (m_overflow)
        contradict(0, reason("sum_overflow"));
    // A currency that no total names, in a file that declares totals by currency.
    const bool byCurrency = std::any_of(m_declared.begin(), m_declared.end(),
                                        [](const DeclaredTotals& d) { return d.currency.has_value(); });
    for (const auto& [code, sums] : m_sums) {
        const bool named = std::any_of(m_declared.begin(), m_declared.end(), [&](const DeclaredTotals& d) {
            return d.currency && d.currency->code() == code;
        });
        if (byCurrency && !named && sums.count > 0)
            checkMinor(m_declared.back().physicalLine, reason("gross_undeclared", code), 0, sums.gross,
                       exponentOf(code));
    }
}

ProofState Proof::state() const
{
    bool rounded = false, declared = false;
    for (const Finding& finding : m_findings) {
        if (!finding.holds)
            return ProofState::Contradicted;
        rounded = rounded || finding.rounded;
        declared = declared || !finding.declared.empty();
    }
    if (!declared || m_uncovered || !m_refusal.empty() || (m_lost && !m_counted))
        return ProofState::Unproved;
    return rounded ? ProofState::ProvedWithinRounding : ProofState::Proved;
}

Completeness Proof::completeness() const
{
    if (m_partial)
        return Completeness::Partial;
    return m_ended ? Completeness::Complete : Completeness::Unknown;
}

} // namespace tekil::reconciliation
