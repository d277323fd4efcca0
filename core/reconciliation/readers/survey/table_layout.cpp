#include "core/reconciliation/readers/survey/table_layout.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/csv_records.h"
#include "core/reconciliation/readers/survey/cell_shapes.h"
#include "core/reconciliation/readers/survey/column_names.h"
#include "core/reconciliation/readers/survey/survey.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kDatedRowWeight = 8;

bool isDate(const std::string& cell)
{
    return dateShapeOf(trimmed(cell)).has_value();
}

} // namespace

TableRows firstRows(std::string_view head, const std::vector<Charset>& charsets, char separator)
{
    TableRows rows;
    CsvRecords records(separator, true);
    TextLines lines(charsets, [&](const TextLine& line) -> Result<void> {
        const auto whole = records.add(line);
        if (!whole)
            return whole.error();
        if (*whole && rows.size() < kLastHeaderRow + kSurveyDataRows)
            rows.push_back(records.record().cells);
        return {};
    });
    // The head may end inside a character or a record. Real errors are reported when the whole file is read.
    if (lines.read(head))
        (void)lines.finish();
    return rows;
}

char guessSeparator(std::string_view head, const std::vector<Charset>& charsets)
{
    char best = ',';
    std::size_t bestScore = 0;
    for (const char separator : {'\t', ';', '|', ','}) {
        const TableRows rows = firstRows(head, charsets, separator);
        if (rows.empty())
            continue;
        const auto header = rows.begin() + guessHeaderRow(rows) - 1;
        std::size_t score = 0;
        // Decimal commas split the rows evenly too, but then no cell is a date.
        for (auto row = header; row != rows.end(); ++row)
            if (row->size() * 2 > header->size() && row->size() <= header->size() + 1)
                score += (header->size() - 1) * (std::ranges::any_of(*row, isDate) ? kDatedRowWeight : 1);
        if (score > bestScore) {
            bestScore = score;
            best = separator;
        }
    }
    return best;
}

bool holdsData(const std::vector<std::string>& cells)
{
    return std::ranges::any_of(cells, [](const std::string& cell) {
        const auto number = numberShapeOf(trimmed(cell));
        return (number && number->hasMark) || isDate(cell);
    });
}

int guessHeaderRow(const TableRows& rows)
{
    int best = 1, bestScore = 0;
    for (int row = 0; row < std::min(static_cast<int>(rows.size()), kLastHeaderRow); ++row) {
        const auto& cells = rows[static_cast<std::size_t>(row)];
        if (holdsData(cells))
            continue;
        int score = 0;
        for (const std::string& cell : cells)
            if (!trimmed(cell).empty() && !numberShapeOf(trimmed(cell)))
                score += rolesOfName(folded(cell), NameMatch::Keyword).empty() ? 1 : 2;
        if (score > bestScore) {
            bestScore = score;
            best = row + 1;
        }
    }
    return best;
}

} // namespace tekil::reconciliation
