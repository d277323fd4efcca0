#include "core/reconciliation/readers/survey/survey.h"

#include "core/reconciliation/readers/common/container.h"
#include "core/reconciliation/readers/common/empty_lines.h"
#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/survey/suggestions.h"
#include "core/reconciliation/readers/survey/table_layout.h"
#include "core/reconciliation/readers/survey/table_tally.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kPiece = 262'144;

// Windows-1254 is Windows-1252 with Turkish letters in place of Icelandic ones, so it reads Western files too.
const std::vector<Charset> kCharsets{Charset::Utf8, Charset::Windows1254};

std::vector<SurveyColumn> columnsOf(const std::vector<std::string>& header)
{
    std::multiset<std::string> names;
    for (const std::string& cell : header)
        names.insert(folded(cell));
    std::vector<SurveyColumn> columns(header.size());
    for (std::size_t i = 0; i < header.size(); ++i) {
        SurveyColumn& column = columns[i];
        column.header = shortened(header[i]);
        const std::string name = folded(header[i]);
        const bool isUsable = !name.empty() && names.count(name) == 1 && name == folded(column.header)
                              && !column.header.starts_with('#');
        column.name = isUsable ? column.header : "#" + std::to_string(i + 1);
    }
    return columns;
}

Result<void> findHeader(Survey& survey, std::string_view head, const SurveyOptions& options)
{
    survey.separator = survey.sheets.empty() ? guessSeparator(head, kCharsets) : ',';
    const TableRows rows = firstRows(head, kCharsets, survey.separator);
    if (std::ranges::none_of(rows, [](const auto& row) { return row.size() > 1; }))
        return failure(ErrorCode::Refused, reason("not_a_table"));
    const int last = std::min(static_cast<int>(rows.size()), kLastHeaderRow);
    survey.headerRow = options.headerRow > 0 ? std::min(options.headerRow, last) : guessHeaderRow(rows);
    const auto& header = rows[static_cast<std::size_t>(survey.headerRow - 1)];
    if (header.size() > kMostSurveyColumns)
        return failure(ErrorCode::Refused, reason("table_too_wide", kMostSurveyColumns));
    survey.headerHoldsData = holdsData(header);
    survey.columns = columnsOf(header);
    survey.base = nearestProfile(header, options);
    return {};
}

Result<void> tallyRows(Survey& survey, std::string piece, ByteSource& rest, const SurveyOptions& options)
{
    TableTally tally(survey);
    CsvRecords records(survey.separator, true);
    TextLines lines(kCharsets, [&](const TextLine& line) -> Result<void> {
        const auto whole = records.add(line);
        if (!whole)
            return whole.error();
        if (*whole)
            tally.add(records.record());
        return {};
    });
    EmptyLines emptyLines(ContainerLimits().emptyLines);
    for (std::int64_t done = 0; !piece.empty();) {
        if (options.goesOn && !options.goesOn(done))
            return Error{ErrorCode::Draining, "the survey was stopped"};
        if (const auto counted = emptyLines.count(piece); !counted)
            return counted;
        if (const auto read = lines.read(piece); !read)
            return read;
        done += static_cast<std::int64_t>(piece.size());
        if (const auto next = readPiece(rest, piece, kPiece); !next)
            return next;
    }
    if (const auto finished = lines.finish(); !finished)
        return finished;
    survey.charset = nameOf(lines.charset());
    return records.finish();
}

} // namespace

Result<Survey> surveyFile(int fd, const SurveyOptions& options)
{
    const auto container = openContainer(fd, {}, options.sheet);
    if (!container)
        return container.error();
    Survey survey;
    survey.sheets = container->sheets;
    survey.sheet = container->sheet;
    std::string head;
    if (const auto read = readPiece(*container->content, head, kPiece); !read)
        return read.error();
    if (const auto found = findHeader(survey, head, options); !found)
        return found.error();
    if (const auto tallied = tallyRows(survey, std::move(head), *container->content, options); !tallied)
        return tallied.error();
    suggestMapping(survey);
    return survey;
}

} // namespace tekil::reconciliation
