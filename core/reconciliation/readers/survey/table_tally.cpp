#include "core/reconciliation/readers/survey/table_tally.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/storable.h"
#include "core/reconciliation/readers/common/vocabulary.h"
#include "core/reconciliation/readers/csv_columns.h"
#include "core/reconciliation/readers/survey/cell_shapes.h"

#include <algorithm>
#include <array>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostLabels = 20, kMostPatterns = 12;

// Such rows often have a date, and the label where a transaction has its description.
bool isBalanceCell(const std::string& cell)
{
    const std::string_view text = trimmed(cell);
    return !text.empty() && !hasDigit(text.substr(0, 1)) && (isBalanceLabel(text) || folded(text) == "devir");
}

// The reader recognizes these without a rule.
bool isRemarkOrBareTotal(const std::vector<std::string>& cells, std::string_view first)
{
    if (std::ranges::count_if(cells, isFilled) == 1 && !hasDigit(first))
        return first.find(' ') != std::string_view::npos;
    return std::ranges::all_of(cells, [&](const std::string& cell) {
        return !isFilled(cell) || (!dateShapeOf(trimmed(cell)) && numberShapeOf(trimmed(cell)));
    });
}

bool namesBalance(const std::string& label)
{
    return std::ranges::any_of(std::array{"balance", "bakiye", "saldo", "kontostand"},
                               [&](const char* word) { return label.find(word) != std::string::npos; });
}

void addDate(SurveyColumn& column, const DateShape& date, bool isTyped)
{
    ++column.dates;
    if (isTyped)
        return;
    column.fitsDayFirst = column.fitsDayFirst && date.fitsDayFirst;
    column.fitsMonthFirst = column.fitsMonthFirst && date.fitsMonthFirst;
    if (column.datePatterns.size() < kMostPatterns)
        column.datePatterns.insert(date.pattern);
}

void addNumber(SurveyColumn& column, const NumberShape& number, bool isTyped)
{
    ++column.numbers;
    if ((number.ifPoint + number.ifComma).find_first_not_of("0.") != std::string::npos)
        ++(number.isNegative ? column.negatives : column.positives);
    column.hasFractions = column.hasFractions || number.hasMark;
    if (!number.currency.empty())
        column.currencies.insert(number.currency);
    if (isTyped)
        return;
    column.fitsPoint = column.fitsPoint && !number.ifPoint.empty();
    column.fitsComma = column.fitsComma && !number.ifComma.empty();
    if (!number.flag.empty())
        column.numberFlags.emplace(number.flag);
}

void addShape(SurveyColumn& column, std::string_view cell, bool isTyped)
{
    if (isBlank(cell))
        return;
    ++column.filled;
    column.typed += isTyped ? 1 : 0;
    if (const auto date = dateShapeOf(cell))
        addDate(column, *date, isTyped);
    if (const auto number = numberShapeOf(cell))
        addNumber(column, *number, isTyped);
    else if (isTimeOfDay(cell))
        ++column.times;
}

} // namespace

std::string shortened(std::string_view cell)
{
    std::string_view text = trimmed(cell).substr(0, kMostSurveyCellBytes);
    while (!isUtf8(text))
        text.remove_suffix(1);
    return storable(text);
}

std::string rowText(const std::vector<std::string>& cells)
{
    std::string text;
    for (const std::string& cell : cells)
        if (!trimmed(cell).empty() && text.size() < kMostSurveyCellBytes)
            text += shortened(cell) + ' ';
    return shortened(text);
}

void TableTally::add(const CsvRecord& record)
{
    const std::size_t width = m_survey.columns.size();
    if (m_survey.grid.size() < static_cast<std::size_t>(m_survey.headerRow) + kSurveyDataRows) {
        auto& row = m_survey.grid.emplace_back();
        for (std::size_t i = 0; i < std::min(record.cells.size(), kMostSurveyColumns); ++i)
            row.push_back(shortened(record.cells[i]));
    }
    const auto first = std::ranges::find_if(record.cells, isFilled);
    if (record.number <= m_survey.headerRow || first == record.cells.end() || isHeader(record)
        || isRemarkOrBareTotal(record.cells, trimmed(*first)) || isControlOfBase(record, trimmed(*first))
        || takeSummary(record, trimmed(*first)))
        return;
    ++m_survey.dataRows;
    m_survey.hasShortRows = m_survey.hasShortRows || record.cells.size() < width;
    for (std::size_t i = 0; i < width; ++i) {
        const bool isThere = i < record.cells.size();
        const std::string_view cell = isThere ? trimmed(record.cells[i]) : std::string_view();
        addShape(m_survey.columns[i], cell, isThere && !m_survey.sheets.empty() && !record.quoted[i]);
        addValue(i, cell);
        if (!isBlank(cell))
            m_survey.columns[i].content.add(cell, record.physicalLine, m_survey.dataRows, {});
    }
}

bool TableTally::isHeader(const CsvRecord& record) const
{
    return std::ranges::equal(record.cells, m_survey.columns, [](const std::string& cell, const SurveyColumn& column) {
        return trimmed(cell) == column.header;
    });
}

bool TableTally::isControlOfBase(const CsvRecord& record, std::string_view first) const
{
    const Profile* base = m_survey.base;
    if (!base)
        return false;
    if (!base->bodyRecord.empty())
        return folded(record.cells.front()) != folded(base->bodyRecord);
    return std::ranges::any_of(base->controls, [&](const ControlRule& rule) {
        const auto isEqual = [&](const std::string& cell) { return std::ranges::count(rule.equals, wordOf(cell)) > 0; };
        if (rule.act == ControlRule::Act::Balance && rule.cell < 0)
            return std::ranges::any_of(record.cells, isEqual);
        if (rule.cell >= static_cast<int>(record.cells.size()))
            return false;
        const std::string word = folded(rule.cell < 0 ? first : record.cells[static_cast<std::size_t>(rule.cell)]);
        return isEqual(word) || (!rule.prefix.empty() && word.starts_with(rule.prefix));
    });
}

// A total, a balance, or a line of text such as a page number.
bool TableTally::takeSummary(const CsvRecord& record, std::string_view first)
{
    SurveyLabel row;
    const auto& cells = record.cells;
    if (const auto balance = std::ranges::find_if(cells, isBalanceCell); balance != cells.end()) {
        row.label = shortened(*balance);

        row.use = "balance";
    } else {
        const std::size_t digit = first.find_first_of("0123456789");
        row.label = shortened(first.substr(0, digit));
        row.isPrefix = digit != std::string_view::npos || first.size() > kMostSurveyCellBytes;
        const std::string word = folded(row.label);
        const auto filled = std::ranges::count_if(cells, isFilled);
        const auto isDate = [](const std::string& cell) { return dateShapeOf(trimmed(cell)).has_value(); };
        if (word.empty() || (filled > 1 && (!namesTotal(row.label) || std::ranges::any_of(cells, isDate))))
            return false;
        if (namesTotal(row.label))
            row.use = namesBalance(word) ? "balance" : "total";
    }
    auto known = std::ranges::find(m_survey.summaryRows, row.label, &SurveyLabel::label);
    if (known == m_survey.summaryRows.end()) {
        if (m_survey.summaryRows.size() >= kMostLabels)
            return false;
        row.text = rowText(cells);
        known = m_survey.summaryRows.insert(known, std::move(row));
    }
    ++known->count;
    return true;
}

void TableTally::addValue(std::size_t index, std::string_view cell)
{
    SurveyColumn& column = m_survey.columns[index];
    if (column.hasMoreValues)
        return;
    // As the reader compares them.
    std::string key = wordOf(cell);
    auto place = m_places[index].find(key);
    if (place == m_places[index].end()) {
        column.hasMoreValues = column.values.size() >= kMostSurveyValues || cell.size() > kMostSurveyCellBytes;
        if (column.hasMoreValues)
            return column.values.clear();
        place = m_places[index].emplace(std::move(key), column.values.size()).first;
        column.values.push_back({.text = shortened(cell)});
    }
    ++column.values[place->second].count;
}

} // namespace tekil::reconciliation
