// Decides whether a file that was read may be imported, and names the first cause if not.
#include "core/reconciliation/readers/common/file_reading.h"

#include "core/reconciliation/readers/common/reasons.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

Error refused(std::int64_t line, const Reason& why)
{
    return failure(ErrorCode::Refused, line > 0 ? reason("at_line", line, why) : why);
}

} // namespace

Result<void> acceptable(const FileReport& report)
{
    if (!report.refusal.empty())
        return failure(ErrorCode::Refused, report.refusal);
    // A rejected row comes before the totals, which may fail only because of it. It may be left out only where the
    // file's own figures hold without it.
    const bool isProved = report.proof == ProofState::Proved || report.proof == ProofState::ProvedWithinRounding;
    if (report.rejected > 0 && (!isProved || report.lines == 0)) {
        if (report.firstRejects.empty())
            return refused(0, reason("rows_rejected", report.rejected));
        const RejectedRecord& first = report.firstRejects.front();
        return refused(first.physicalLine,
                       report.rejected > 1 ? reason("first_of_rejected", first.why, report.rejected) : first.why);
    }
    const auto failed = std::ranges::find(report.findings, false, &Finding::holds);
    if (failed != report.findings.end())
        return refused(failed->physicalLine, failed->declared.empty() ? failed->what
                                                                      : reason("total_mismatch", failed->what,
                                                                               failed->declared, failed->computed));
    // A table without rows is a quiet day, unless it lacks its end record or a custom profile skipped every row.
    const bool isDoubtful = report.completeness == Completeness::Partial
                            || (report.failed > 0 && !shippedProfile(report.profile));
    if (report.lines == 0 && report.failedPayouts.empty() && !isProved && report.format == FileFormat::Csv
        && isDoubtful)
        return refused(0, reason("no_rows"));
    const auto asked = std::ranges::find_if(report.questions, [](const LayoutQuestion& question) {
        return question.kind != LayoutQuestion::Kind::Difference;
    });
    if (asked != report.questions.end())
        return refused(0,
                       reason("layout_ambiguous", report.questions.size() > 1
                                                      ? reason("layout_questions", asked->what, report.questions.size())
                                                      : asked->what));
    return {};
}

} // namespace tekil::reconciliation
