// Decides whether a file that was read may be imported, and names the first cause if not.
#include "core/reconciliation/file_reading.h"

namespace tekil::reconciliation {

Result<void> acceptable(const FileReport& report)
{
    for (const Finding& finding : report.findings)
        if (!finding.holds)
            return Error{ErrorCode::Refused,
                         (finding.physicalLine > 0 ? "line " + std::to_string(finding.physicalLine) + ": " : "")
                             + finding.what + (finding.declared.empty() ? "" : ": the file says " + finding.declared)
                             + (finding.computed.empty() ? "" : ", its lines say " + finding.computed)};
    // A file that says that it has nothing is whole; one in which nothing could be read is not.
    if (report.lines == 0 && report.rejected > 0)
        return Error{ErrorCode::Refused,
                     "line " + std::to_string(report.firstRejects.front().physicalLine)
                         + ": none of its records can be read; the first: " + report.firstRejects.front().why};
    // Rows may be missing only where the file's own figures hold without them.
    if (report.rejected > 0 && report.proof == ProofState::Unproved)
        return Error{ErrorCode::Refused, "line " + std::to_string(report.firstRejects.front().physicalLine) + ": "
                                             + report.firstRejects.front().why
                                             + "; nothing in the file proves the rest"};
    // A bank's message of a quiet day has its own frame; a table without a row may as well be read wrongly.
    if (report.lines == 0 && report.proof == ProofState::Unproved && report.format == FileFormat::Csv)
        return Error{ErrorCode::Refused, "it has no line and no total: nothing says that this is right"};
    return {};
}

} // namespace tekil::reconciliation
