#include "core/reconciliation/readers/title_rows.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/title_words.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostHints = 1'000, kMostTextBytes = 200;

// The row's cells, with "Döviz: USD" as two.
std::vector<std::string_view> partsOf(const CsvRecord& record)
{
    std::vector<std::string_view> parts;
    for (const std::string_view cell : record.cells) {
        const std::size_t colon = cell.find(':');
        const bool isLabel = colon != std::string_view::npos && !hasDigit(cell.substr(0, colon));
        for (const std::string_view part :
             {isLabel ? cell.substr(0, colon) : cell, isLabel ? cell.substr(colon + 1) : ""})
            if (!trimmed(part).empty())
                parts.push_back(trimmed(part));
    }
    return parts;
}

bool isZeroFigure(std::string_view value)
{
    return value.find_first_not_of("0.,") == std::string_view::npos;
}

std::optional<Aspect> aspectOf(std::optional<Meaning> meaning)
{
    if (meaning == Meaning::Failed || meaning == Meaning::Pending)
        return Aspect::Status;
    if (meaning == Meaning::Refund || meaning == Meaning::Void || meaning == Meaning::Chargeback)
        return Aspect::Type;
    return std::nullopt;
}

} // namespace

void TitleRows::add(Hint hint)
{
    hint.text.resize(std::min(hint.text.size(), kMostTextBytes));
    if (m_hints.size() < kMostHints)
        m_hints.push_back(std::move(hint));
}

void TitleRows::takeLabelled(std::int64_t physicalLine, std::string_view label, std::string_view value)
{
    const std::string text = std::string(label) + ": " + std::string(value);
    const auto aspect = aspectOfName(label);
    const bool isRead = std::ranges::find(m_profile.currencyLabels, wordOf(label)) != m_profile.currencyLabels.end();
    if (isRead || aspect == Aspect::Currency) {
        const auto exact = m_cells.currencyOf(value);
        const auto currency = exact ? std::optional(*exact) : currencyInText(value);
        if (isRead && currency && m_proof.lines() == 0)
            m_cells.setFileCurrency(*currency);
        return add({Aspect::Currency, physicalLine, text, currency});
    }
    const auto meaning = meaningOfValue(value);
    const bool isHarmless = meaning == Meaning::Booked || meaning == Meaning::Sale
                            || (namesTotal(label) && isZeroFigure(value))
                            || (aspect == Aspect::Direction && meaning == Meaning::Credit);
    if (aspect && !isHarmless && (!hasDigit(value) || aspect == Aspect::Status))
        add({aspectOf(meaning).value_or(*aspect), physicalLine, text, {}});
}

void TitleRows::takeText(std::int64_t physicalLine, std::string_view text)
{
    const std::string words = folded(text);
    const auto currency = words.size() == 3 ? std::nullopt : currencyOfValue(text);
    if (const auto named = currency ? currency
                                    : currencyInText(words.size() == 3 ? upperCase(text) : std::string(text)))
        add({Aspect::Currency, physicalLine, std::string(text), named});
    else if (namesForeignAccount(text))
        add({Aspect::Currency, physicalLine, std::string(text), {}, true});
    // "Bekleyen bakiye" labels a figure, and says nothing of the rows.
    // A long sentence is a disclaimer.
    constexpr std::ptrdiff_t kMostWords = 7;
    if (namesTotal(text) || (m_proof.lines() > 0 && std::ranges::count(words, ' ') >= kMostWords))
        return;
    const std::string stated = withoutExclusions(text);
    if (const auto aspect = aspectOf(meaningOfValue(stated)))
        return add({*aspect, physicalLine, std::string(text), {}});
    for (std::string_view left = stated; !left.empty();) {
        const std::string_view word = left.substr(0, left.find(' '));
        left.remove_prefix(std::min(left.size(), word.size() + 1));
        // A longer title counts by its longer words, since "Red" may be part of a name.
        if (const auto aspect = word.size() > 3 ? aspectOf(meaningOfValue(word)) : std::nullopt)
            return add({*aspect, physicalLine, std::string(text), {}});
    }
}

// An entry of the ignore list that names a column, or is in a shipped profile, does not hide a title row.
bool TitleRows::isIgnored(std::string_view label) const
{
    const std::string name = wordOf(label);
    return !m_profile.detectFormats && m_columns.indexOf(name) < 0 && ignores(m_profile, name);
}

// A row of labels may have its values in the next row.
void TitleRows::takeValueBelow(const CsvRecord& record)
{
    if (m_labelCell >= 0 && m_cells.currencyOf(cellAt(record.cells, m_labelCell))) {
        std::erase_if(m_hints, [&](const Hint& hint) { return hint.physicalLine == m_labelLine && !hint.currency; });
        takeLabelled(record.physicalLine, m_label, cellAt(record.cells, m_labelCell));
    }
    const auto label = std::ranges::find_if(
        record.cells, [](const std::string& cell) { return aspectOfName(cell) == Aspect::Currency; });
    m_labelCell = label == record.cells.end() ? -1 : static_cast<int>(label - record.cells.begin());
    m_label = cellAt(record.cells, m_labelCell);
    m_labelLine = record.physicalLine;
}

void TitleRows::checkWording(std::int64_t physicalLine, std::string_view text)
{
    if (m_description || m_profile.kind == ReportKind::Statement || isPlainTitle(text))
        return;
    const Doubt found{physicalLine, m_proof.lines(), inQuotes(text)};
    if (describesRows(text))
        m_description = found;
    else if (!m_heading)
        m_heading = found;
}

void TitleRows::takeWording(const CsvRecord& record)
{
    const std::vector<std::string_view> parts = partsOf(record);
    if (parts.empty() || isIgnored(parts.front()) || doubt())
        return;
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const bool isName = i > 0 && labelsName(parts[i - 1]) && !mentionsFailure(parts[i]);
        const bool countsNone = i + 1 < parts.size() && isZeroFigure(parts[i + 1]);
        if (!isName && !countsNone)
            checkWording(record.physicalLine, parts[i]);
    }
}

// The mapping dialog cannot ignore a sheet's name, so under a custom profile it counts only if it describes the rows.
void TitleRows::takeSheetName(std::int64_t physicalLine, std::string_view name)
{
    if (m_profile.detectFormats)
        takeText(physicalLine, name);
    if (m_profile.detectFormats || (describesRows(name) && !isIgnored(name)))
        checkWording(physicalLine, name);
}

// A status on every row outranks a title. A text below the last row counts only if it describes the rows.
const TitleRows::Doubt* TitleRows::doubt() const
{
    const std::vector<std::string>& booked = m_profile.bookedWords;
    if (m_proof.lines() == 0
        || (m_columns.has(Role::Status) && !booked.empty() && std::ranges::count(booked, std::string()) == 0))
        return nullptr;
    if (m_description)
        return &*m_description;
    return m_heading && m_heading->linesBefore < m_proof.lines() ? &*m_heading : nullptr;
}

void TitleRows::take(const CsvRecord& record)
{
    const std::vector<std::string_view> parts = partsOf(record);
    const auto first = std::ranges::find_if(record.cells, isFilled);
    if (parts.empty() || isIgnored(parts.front()) || isIgnored(*first))
        return;
    if (parts.size() == 2 && isExclusion(parts[0], parts[1]))
        return;
    takeWording(record);
    takeValueBelow(record);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const std::string_view next = i + 1 < parts.size() ? parts[i + 1] : std::string_view();
        if (namesTotal(parts[i]) && (hasDigit(next) || hasDigit(parts[i])))
            m_proof.unchecked(record.physicalLine,
                              reason("preamble_figure", inQuotes(std::string(parts[i])
                                                                 + (hasDigit(next) ? ": " + std::string(next) : ""))));
        if (!next.empty())
            takeLabelled(record.physicalLine, parts[i], next);
        // The label of a figure, as in "İade tutarı: 0,00", is no statement about the rows.
        if (!hasDigit(next) || next.find_first_of("/:") != std::string_view::npos || next.size() >= 10
            || currencyInText(parts[i]))
            takeText(record.physicalLine, parts[i]);
    }
}

bool TitleRows::matters(const Hint& hint, bool hasDirections) const
{
    switch (hint.aspect) {
    case Aspect::Status: return !m_columns.has(Role::Status);
    case Aspect::Direction: return !hasDirections && !m_columns.has(Role::Type);
    case Aspect::Type: return !m_columns.has(Role::Type) && m_profile.otherKind == LineKind::Sale;
    case Aspect::Currency: break;
    }
    if (m_columns.has(Role::Currency) || m_columns.currency())
        return false;
    if (hint.isForeign)
        return m_cells.fileCurrency() == m_profile.currency && m_profile.detectFormats;
    return hint.currency != m_cells.fileCurrency();
}

void TitleRows::conclude(bool hasDirections) const
{
    for (const Hint& hint : m_hints)
        if (matters(hint, hasDirections))
            return m_proof.refuse(hint.physicalLine,
                                  reason("preamble_unmapped", inQuotes(hint.text), reasonOf(hint.aspect)));
    if (const Doubt* found = doubt())
        m_proof.note(found->physicalLine, reason("title_blocks_proof", found->text));
}

} // namespace tekil::reconciliation
