// Decides whether a file that was read may be imported, and names the first cause if not.
#include "core/reconciliation/file_reading.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

Error refused(std::int64_t line, const std::string& why)
{
    return Error{ErrorCode::Refused, (line > 0 ? "line " + std::to_string(line) + ": " : "") + why};
}

} // namespace

Result<void> acceptable(const FileReport& report)
{
    if (!report.refusal.empty())
        return Error{ErrorCode::Refused, report.refusal};
    // A rejected row comes before the totals, which may fail only because of it. It may be left out only where the
    // file's own figures hold without it.
    const bool isProved = report.proof == ProofState::Proved || report.proof == ProofState::ProvedWithinRounding;
    if (report.rejected > 0 && (!isProved || report.lines == 0)) {
        const std::string count = std::to_string(report.rejected);
        if (report.firstRejects.empty())
            return refused(0, count + " rows cannot be read");
        const RejectedRecord& first = report.firstRejects.front();
        return refused(first.physicalLine,
                       first.why + (report.rejected > 1 ? " (" + count + " rows cannot be read)" : ""));
    }
    const auto failed = std::ranges::find(report.findings, false, &Finding::holds);
    if (failed != report.findings.end())
        return refused(failed->physicalLine,
                       failed->what + (failed->declared.empty() ? "" : ": the file says " + failed->declared)
                           + (failed->computed.empty() ? "" : ", its lines say " + failed->computed));
    // A bank's message of a quiet day has its own frame; a table without a row may as well be read wrongly.
    if (report.lines == 0 && !isProved && report.format == FileFormat::Csv)
        return refused(0, "the file has no rows to import and no total");
    return {};
}

} // namespace tekil::reconciliation
