#include "core/reconciliation/readers/column_content.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/number_rules.h"
#include "core/reconciliation/readers/survey/cell_shapes.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kFewWords = 12; // more different ones are free text
constexpr std::size_t kMostTexts = 64, kLongestCode = 4, kLongestWord = 48;
constexpr std::string_view kDigits = "0123456789";

enum class Form : std::uint8_t { Nothing, Number, Date, Word, Text };

// A short whole number may be an amount, unless it is a code such as "05" or counts the rows.
Form formOfDigits(std::string_view cell, std::int64_t row)
{
    if (cell.size() > kLongestCode)
        return cell.starts_with("20") && dateShapeOf(cell) ? Form::Date : Form::Text;
    if (cell == "0" || readCount(cell) == row)
        return Form::Nothing;
    return cell.starts_with('0') ? Form::Word : Form::Number;
}

// "10 Nisan 2026" or "Apr 10, 2026", folded.
bool isWrittenDate(std::string_view words)
{
    const std::size_t year = words.find(" 20");
    const std::string_view day = words.substr(0, year);
    return year != std::string_view::npos && readCount(words.substr(year + 1, 4)) >= 2000 && hasDigit(day)
           && std::ranges::count(day, ' ') == 1 && day.size() <= 12 && day.find_first_of(kDigits) <= 10
           && day.find_last_of(kDigits) - day.find_first_of(kDigits) < 2;
}

Form formOf(std::string_view cell, std::int64_t row)
{
    constexpr std::ptrdiff_t kMostWords = 4, kIdentifierDigits = 4;
    if (cell.size() > kLongestWord)
        return Form::Text;
    if (cell.find_first_not_of(kDigits) == std::string_view::npos)
        return formOfDigits(cell, row);
    if (dateShapeOf(cell))
        return Form::Date;
    if (isTimeOfDay(cell))
        return Form::Nothing;
    std::string figure(cell);
    std::erase(figure, '%');
    if (numberShapeOf(trimmed(figure)))
        return cell.find_first_of("123456789") == std::string_view::npos ? Form::Nothing : Form::Number;
    const std::string words = folded(cell);
    if (isWrittenDate(words))
        return Form::Date;
    const auto digits = std::ranges::count_if(cell, [](char c) { return c >= '0' && c <= '9'; });
    const bool isToken = digits > 0 && cell.size() > kLongestCode && cell.find(' ') == std::string_view::npos;
    return isToken || digits >= kIdentifierDigits || std::ranges::count(words, ' ') >= kMostWords ? Form::Text
                                                                                                  : Form::Word;
}

} // namespace

void Sighting::add(std::string_view cell, std::int64_t physicalLine)
{
    if (firstLine == 0) {
        value = cell.substr(0, 2 * kLongestWord);
        firstLine = physicalLine;
    }
    lastLine = physicalLine;
}

void ColumnContent::add(std::string_view cell, std::int64_t physicalLine, std::int64_t row, const RowProof& proof)
{
    const Form form = formOf(cell, row);
    if (form == Form::Number && !proof.numbers)
        m_number.add(cell, physicalLine);
    if (form == Form::Date && !proof.dates)
        m_date.add(cell, physicalLine);
    if (form == Form::Text && m_texts.size() < kMostTexts)
        m_texts.try_emplace("\n" + std::string(cell.substr(0, kLongestWord)));
    if (form != Form::Word || m_hasMoreWords)
        return;
    const auto [word, isNew] = m_texts.try_emplace(wordOf(cell));
    m_wordCount += isNew ? 1 : 0;
    m_repeatsWord = m_repeatsWord || !isNew;
    m_hasPhrase = m_hasPhrase || cell.find(' ') != std::string_view::npos;
    m_hasMoreWords = m_wordCount > kFewWords;
    if (!proof.words)
        word->second.add(cell, physicalLine);
}

// A short file cannot show that its words repeat, so a column is free text only on evidence: it has many different
// words, more identifiers and sentences than words, or several phrases of which none comes again.
std::map<std::string, Sighting> ColumnContent::words() const
{
    constexpr std::size_t kLeastPhrases = 4;
    const bool isMostlyText = m_texts.size() > 2 * m_wordCount;
    const bool isNames = !m_repeatsWord && m_hasPhrase && m_wordCount >= kLeastPhrases;
    std::map<std::string, Sighting> found;
    if (m_hasMoreWords || isMostlyText || isNames)
        return found;
    for (const auto& [word, sighting] : m_texts)
        if (sighting.firstLine > 0)
            found.emplace(word, sighting);
    return found;
}

} // namespace tekil::reconciliation
