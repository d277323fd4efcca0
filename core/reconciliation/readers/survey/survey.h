// Describes a table that no profile reads yet: its first rows, each column's contents, and a suggested mapping.
// Suggestions only fill the console's form. A file is always read by a profile that a person has confirmed.
#pragma once

#include "core/reconciliation/readers/column_content.h"
#include "core/reconciliation/readers/common/profile.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

namespace tekil::reconciliation {

inline constexpr std::size_t kMostSurveyColumns = 200;
inline constexpr std::size_t kMostSurveyValues = 50; // distinct values of a column
inline constexpr std::size_t kMostSurveyCellBytes = 160;
inline constexpr std::size_t kSurveyDataRows = 50; // of the grid, after the header
inline constexpr int kLastHeaderRow = 61;

// One distinct value. Its meanings are words of a profile, and empty where none is known.
struct SurveyValue {
    std::string text;
    std::int64_t count = 0;
    std::string status = {}; // booked, refused, pending
    std::string kind = {}; // sale, refund, ...
    std::string direction = {}; // debit, credit
    std::string currency = {};
};

struct SurveyColumn {
    std::string header;
    std::string name; // for a profile: the header, or "#3" if that is empty or repeated
    std::string role; // a key of [columns], or "ignore"; empty: the user must decide
    std::vector<SurveyValue> values;
    bool hasMoreValues = false;
    ColumnContent content; // as an import would see it, if the column were not mapped

    std::int64_t filled = 0, numbers = 0, dates = 0, times = 0; // cells
    std::int64_t typed = 0; // a workbook's number and date cells, which need no format
    std::int64_t negatives = 0, positives = 0;
    bool hasFractions = false;
    bool fitsPoint = true, fitsComma = true; // as the decimal mark of every number
    bool fitsDayFirst = true, fitsMonthFirst = true; // every date that does not begin with its year
    std::set<std::string> datePatterns; // written day first
    std::set<std::string> numberFlags; // keys of [number]: trailing_minus, parentheses, plus, leading_zeros
    std::set<std::string> currencies; // of the signs beside its numbers
};

// A title row, or a row among the data that is no transaction.
struct SurveyLabel {
    std::string label; // identifies such rows in a profile
    std::string text; // the first such row
    bool isPrefix = false; // the rest of the cell varies

    std::int64_t count = 0;
    std::string use = {}; // title rows: check, currency, ignore; others: total, balance; empty: undecided
};

struct Survey {
    std::string charset;
    char separator = ',';
    std::vector<std::string> sheets; // empty unless it is a workbook
    std::string sheet;
    int headerRow = 1; // from 1
    bool headerHoldsData = false; // it has a date or an amount, so the file may have no header
    bool hasShortRows = false;
    std::int64_t dataRows = 0;
    std::vector<std::vector<std::string>> grid; // from the file's first row on
    std::vector<SurveyColumn> columns;
    std::vector<SurveyLabel> titleRows, summaryRows;

    const Profile* base = nullptr; // one of SurveyOptions::profiles that nearly fits
    std::optional<ReportKind> kind; // none: the user must decide
    SignRule sign = SignRule::Signed;
    std::string currency; // empty: the file does not state it
};

struct SurveyOptions {
    std::string sheet = {}; // empty: the first
    int headerRow = 0; // 0: guess it
    std::span<const Profile> profiles = {}; // to start from
    std::string preferred = {}; // the name of one of them, used even if it fits badly
    std::function<bool(std::int64_t bytes)> goesOn = {}; // false ends the survey as Draining
};

// Reads the whole file in bounded memory. Refused: it is no table, or has too many columns.
Result<Survey> surveyFile(int fd, const SurveyOptions& options = {});

// One JSON object. `baseText` is the TOML of Survey::base, which the console edits as JSON.
std::string surveyJson(const Survey& survey, const std::string& baseText = {});

} // namespace tekil::reconciliation
