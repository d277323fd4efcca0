#include "core/reconciliation/readers/common/archive_report.h"

#include "core/reconciliation/readers/common/reasons.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostFindings = 20'000;

ProofState weaker(ProofState a, ProofState b)
{
    for (const ProofState state : {ProofState::Contradicted, ProofState::Unproved, ProofState::ProvedWithinRounding})
        if (a == state || b == state)
            return state;
    return ProofState::Proved;
}

Completeness weaker(Completeness a, Completeness b)
{
    for (const Completeness state : {Completeness::Partial, Completeness::Unknown})
        if (a == state || b == state)
            return state;
    return Completeness::Complete;
}

// Members cover a period together only if each one touches the period of those before it.
std::optional<Interval> joined(const std::optional<Interval>& a, const std::optional<Interval>& b)
{
    if (!a || !b || b->fromUs > a->toUs || a->fromUs > b->toUs)
        return std::nullopt;
    return Interval{std::min(a->fromUs, b->fromUs), std::max(a->toUs, b->toUs)};
}

bool addSums(CurrencySums& total, const CurrencySums& part)
{
    bool fits = true;
    for (const auto field :
         {&CurrencySums::count, &CurrencySums::gross, &CurrencySums::grossCredit, &CurrencySums::grossDebit,
          &CurrencySums::fee, &CurrencySums::feeCredit, &CurrencySums::feeDebit, &CurrencySums::net})
        fits = !__builtin_add_overflow(total.*field, part.*field, &(total.*field)) && fits;
    return fits;
}

void startWith(FileReport& archive, const FileReport& first)
{
    archive.profile = first.profile;
    archive.title = first.title;
    archive.profileVersion = first.profileVersion;
    archive.charset = first.charset;
    archive.separator = first.separator;
    archive.format = first.format;
    archive.kind = first.kind;
    archive.dialect = first.dialect;
    archive.proof = first.proof;
    archive.completeness = first.completeness;
    archive.period = first.period;
}

void addCounts(FileReport& archive, const FileReport& member)
{
    archive.contentBytes += member.contentBytes;
    archive.read += member.read;
    archive.lines += member.lines;
    archive.skipped += member.skipped;
    archive.failed += member.failed;
    archive.rejected += member.rejected;
    archive.provisional += member.provisional;
    for (const auto& [kind, count] : member.kinds)
        archive.kinds[kind] += count;
    for (const auto& [reason, count] : member.skips)
        archive.skips[reason] += count;
}

void addSamples(FileReport& archive, const FileReport& member, const ReadingOptions& options)
{
    for (const SettlementLine& line : member.firstLines)
        if (archive.firstLines.size() < options.firstLines)
            archive.firstLines.push_back(line);
    for (RejectedRecord reject : member.firstRejects) {
        reject.why = reason("within", member.member, reject.why);
        if (archive.firstRejects.size() < options.firstRejects)
            archive.firstRejects.push_back(std::move(reject));
    }
    for (Finding finding : member.findings) {
        finding.what = reason("within", member.member, finding.what);
        if (archive.findings.size() < kMostFindings)
            archive.findings.push_back(std::move(finding));
    }
    for (const std::string& column : member.unknownColumns)
        if (std::find(archive.unknownColumns.begin(), archive.unknownColumns.end(), column)
            == archive.unknownColumns.end())
            archive.unknownColumns.push_back(column);
    if (archive.unreadColumn.empty())
        archive.unreadColumn = member.unreadColumn;
    archive.failedPayouts.insert(archive.failedPayouts.end(), member.failedPayouts.begin(), member.failedPayouts.end());
    archive.monthFirst.insert(member.monthFirst.begin(), member.monthFirst.end());
}

} // namespace

void addMember(FileReport& archive, const FileReport& member, const ReadingOptions& options)
{
    if (archive.members.empty())
        startWith(archive, member);
    archive.members.push_back({.name = member.member,
                               .dialect = member.dialect,
                               .firstRecord = archive.read + 1,
                               .read = member.read,
                               .lines = member.lines,
                               .proof = member.proof});
    addCounts(archive, member);
    addSamples(archive, member, options);
    archive.proof = weaker(archive.proof, member.proof);
    archive.completeness = weaker(archive.completeness, member.completeness);
    archive.period = joined(archive.period, member.period);
    // A statement of a day without entries is ordinary among other days.
    const bool isQuiet = member.lines == 0 && member.rejected == 0 && member.refusal.empty()
                         && member.proof == ProofState::Unproved;
    Result<void> sound = isQuiet ? Result<void>() : acceptable(member);
    for (const auto& [currency, sums] : member.sums)
        if (!addSums(archive.sums[currency], sums)) {
            archive.proof = ProofState::Contradicted;
            sound = failure(ErrorCode::Refused, reason("archive_total_overflow", currency));
        }
    if (!sound && archive.refusal.empty())
        archive.refusal = reason("within", member.member, sound.error());
}

Sha256 archiveHash(std::vector<Sha256> members)
{
    std::sort(members.begin(), members.end());
    std::string text = "archive 1";
    for (const Sha256& member : members)
        text += " " + hex(member);
    return sha256(text);
}

} // namespace tekil::reconciliation
