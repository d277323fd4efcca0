// Sorts a column's cells by their form alone, in any language: amounts, dates, words, or identifiers and free text.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>

namespace tekil::reconciliation {

// A value, and the first and the last line on which it needs an explanation.
struct Sighting {
    std::string value;
    std::int64_t firstLine = 0, lastLine = 0; // 0: on none
    void add(std::string_view cell, std::int64_t physicalLine);
};

// What a row's own arithmetic proves, so that such a cell of it needs no explanation.
struct RowProof {
    bool numbers = false, dates = false, words = false;
};

// Its memory is bounded, whatever the number of cells.
class ColumnContent {
public:
    // `row` counts the table's transactions from 1.
    void add(std::string_view cell, std::int64_t physicalLine, std::int64_t row, const RowProof& proof);

    const Sighting& number() const { return m_number; } // an amount or a rate other than zero
    const Sighting& date() const { return m_date; }
    // By folded word. Empty if the column holds free text.
    std::map<std::string, Sighting> words() const;

private:
    std::map<std::string, Sighting, std::less<>> m_texts; // the first different ones; only words have a line
    Sighting m_number, m_date;
    std::size_t m_wordCount = 0;
    bool m_repeatsWord = false, m_hasPhrase = false, m_hasMoreWords = false;
};

} // namespace tekil::reconciliation
