// Collects a survey's facts from the records of a table, one at a time.
#pragma once

#include "core/reconciliation/readers/csv_records.h"
#include "core/reconciliation/readers/survey/survey.h"

#include <map>

namespace tekil::reconciliation {

class TableTally {
public:
    // The survey has its header row, its columns and its base profile.
    explicit TableTally(Survey& survey) : m_survey(survey), m_places(survey.columns.size()) {}

    void add(const CsvRecord& record);

private:
    bool isHeader(const CsvRecord& record) const;
    bool isControlOfBase(const CsvRecord& record, std::string_view first) const;
    bool takeSummary(const CsvRecord& record, std::string_view first);
    void addValue(std::size_t index, std::string_view cell);

    Survey& m_survey;
    std::vector<std::map<std::string, std::size_t>> m_places; // in each column's values, by comparable text
};

// The row's cells that are not empty, for display.
std::string rowText(const std::vector<std::string>& cells);

// Valid UTF-8 of at most kMostSurveyCellBytes.
std::string shortened(std::string_view cell);

} // namespace tekil::reconciliation
