#include "core/reconciliation/readers/header_search.h"

#include "core/reconciliation/readers/common/folded_text.h"

namespace tekil::reconciliation {

namespace {

constexpr std::int64_t kMostLines = 1'000; // with the empty ones
constexpr std::size_t kMostBytes = 1'048'576;

} // namespace

HeaderSearch::HeaderSearch(const Profile& profile) : m_profile(profile), m_separator(profile.separator)
{
    if (profile.typedCells) {
        m_attempts.push_back({',', CsvRecords(',', true)});
        return;
    }
    m_attempts.push_back({profile.separator, CsvRecords(profile.separator, profile.quotes)});
    for (const char other : {',', ';', '\t', '|'})
        if (other != profile.separator)
            m_attempts.push_back({other, CsvRecords(other, profile.quotes)});
}

bool HeaderSearch::tryRecord(const CsvRecord& record, char separator)
{
    if (!record.wrong.empty() || (record.cells.size() < 2 && separator != m_profile.separator))
        return false;
    if (!m_profile.headerRecord.empty() && folded(cellAt(record.cells, 0)) != folded(m_profile.headerRecord))
        return false;
    CsvColumns columns;
    const bool fits = columns.fits(m_profile, record.cells);
    if (fits || columns.matched() > m_columns.matched()) {
        m_columns = std::move(columns);
        m_separator = separator;
        m_line = record.physicalLine;
    }
    return fits;
}

HeaderSearch::State HeaderSearch::add(const TextLine& line)
{
    if (m_state != State::Searching)
        return m_state;
    for (Attempt& attempt : m_attempts) {
        if (attempt.isBroken)
            continue;
        const auto whole = attempt.records.add(line);
        attempt.isBroken = !whole;
        if (whole && *whole && tryRecord(attempt.records.record(), attempt.separator))
            return m_state = State::Found;
    }
    m_rows += folded(line.text).empty() ? 0 : 1;
    m_bytes += line.raw.size();
    if (m_rows > kMostTitleRows || line.number >= kMostLines || m_bytes > kMostBytes)
        m_state = State::Failed;
    return m_state;
}

} // namespace tekil::reconciliation
