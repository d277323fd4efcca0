#include "core/reconciliation/readers/common/table_fit.h"

#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/sniff.h"
#include "core/reconciliation/readers/header_search.h"
#include "core/reconciliation/readers/reader.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

class Tally : public LineSink {
public:
    explicit Tally(TableFit& fit) : m_fit(fit) {}
    void line(SettlementLine /*line*/) override { ++m_fit.lines; }
    void skipped(SkippedRecord /*record*/) override {}
    void rejected(RejectedRecord /*record*/) override { ++m_fit.rejected; }

private:
    TableFit& m_fit;
};

} // namespace

TableFit fitOf(std::string_view head, const Profile& profile, bool isSheet)
{
    Profile tried = profile;
    tried.typedCells = isSheet;
    HeaderSearch search(tried);
    TextLines lines(tried.charsets, [&](const TextLine& line) -> Result<void> {
        if (search.add(line) == HeaderSearch::State::Searching)
            return {};
        return Error{ErrorCode::Draining, "the search has ended"};
    });
    // A head may end inside a character or a record: what came before it counts.
    const bool isWhole = head.size() < kSniffed;
    auto read = lines.read(head);
    if (read && isWhole)
        read = lines.finish();

    TableFit fit;
    fit.hasHeader = search.state() == HeaderSearch::State::Found;
    fit.matched = search.columns().matched();
    if (!fit.hasHeader) {
        fit.missing = search.columns().missing(tried);
        if (!read && read.error().code != ErrorCode::Draining)
            fit.encodingError = reasonOf(read.error());
        return fit;
    }
    fit.knowsAllColumns = std::ranges::all_of(search.columns().unknown(), [&](int column) {
        return static_cast<std::size_t>(column) >= search.columns().namedWidth();
    });
    fit.hasOwnSeparator = !isSheet && search.separator() == profile.separator;
    fit.isAsWritten = fit.hasOwnSeparator
                      && (!profile.headerRecord.empty() || search.headerLine() <= profile.preamble + 1);
    Tally tally(fit);
    Proof proof(tried.roundingMinor);
    const auto reader = makeCsvReader(tried, tally, proof);
    if (reader->read(head) && isWhole)
        (void)reader->finish();
    fit.questions = static_cast<int>(reader->tableFacts().questions.size());
    return fit;
}

} // namespace tekil::reconciliation
