#include "core/reconciliation/readers/csv_mapping.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/entry_columns.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostReference = 512;
constexpr std::int64_t kMostInstalments = 99;

bool contains(const std::vector<std::string>& words, const std::string& word)
{
    return std::find(words.begin(), words.end(), word) != words.end();
}

// Whether the source gives a payout's day in a row or a column of its own, which a later file may still bring.
// Otherwise a payout is expected from the day of its last line.
bool datesItsPayouts(const Profile& profile)
{
    return profile.payoutsBalance || !profile.columns[static_cast<std::size_t>(Role::PayoutDate)].empty();
}

// "8.83621E+15": a spreadsheet took a long reference for a number and dropped its last digits.
bool isExponentForm(std::string_view text)
{
    const std::size_t mark = text.find('+');
    if (mark == std::string_view::npos || mark < 2 || (text[mark - 1] != 'E' && text[mark - 1] != 'e'))
        return false;
    const std::string_view digits = text.substr(0, mark - 1);
    return readCount(text.substr(mark + 1)) && digits.find_first_not_of("0123456789.,") == std::string_view::npos
           && (digits.size() == 1 || digits[1] == '.' || digits[1] == ',');
}

// A program took a reference for a number, and wrote "7471.0", or "7 471" with a no-break space. "7.000" and "7 471"
// with an ordinary space may be the reference itself, and are left alone.
std::string withoutNumberFormat(const std::string& reference)
{
    if (reference.empty() || reference.front() < '0' || reference.front() > '9')
        return reference;
    std::string digits = reference;
    for (const std::string_view space : {"\xC2\xA0", "\xE2\x80\xAF"})
        for (std::size_t at = digits.find(space); at != std::string::npos; at = digits.find(space, at))
            digits.erase(at, space.size());
    const std::size_t end = std::min(digits.find_first_not_of("0123456789"), digits.size());
    const std::string_view rest = std::string_view(digits).substr(end);
    const bool isNumber = rest.empty() || rest == ".0" || rest == ",0" || rest == ".00" || rest == ",00";
    return isNumber ? digits.substr(0, end) : reference;
}

// The first six and the last four digits of a masked card number; nothing else of it is kept.
void readCard(std::string_view card, References& refs)
{
    constexpr std::size_t kBin = 6, kLast = 4;
    const auto digit = [](char c) { return c >= '0' && c <= '9'; };
    std::string plain;
    for (const char c : card)
        if (c != ' ' && c != '-')
            plain += c;
    if (plain.size() >= kBin + kLast && std::all_of(plain.begin(), plain.begin() + kBin, digit))
        refs.cardBin = plain.substr(0, kBin);
    if (plain.size() >= kLast && std::all_of(plain.end() - kLast, plain.end(), digit))
        refs.cardLast4 = plain.substr(plain.size() - kLast);
}

} // namespace

CsvMapping::CsvMapping(const Profile& profile, const CsvColumns& columns, TableCells& cells)
    : m_profile(profile), m_columns(columns), m_cells(cells), m_amounts(profile, columns, cells),
      m_zone(Zone::fromName(profile.zone).value())
{
}

// Returns why the row moved no money, or nothing where it did or will.
Result<std::string> CsvMapping::readStatus(const CsvRecord& record, SettlementLine& line) const
{
    for (const Role role : {Role::Status, Role::Remark}) {
        for (const int column : m_columns.all(role)) {
            const std::string_view status = cellAt(record.cells, column);
            const std::string word = wordOf(status);
            const bool mustBeBooked = role == Role::Status && !m_profile.bookedWords.empty();
            if (contains(m_profile.bookedWords, word))
                continue;
            if (contains(m_profile.pendingWords, word)) {
                line.state = MoneyState::Pending;
                continue;
            }
            // Where both are listed, any other word may mean either.
            const bool isRefused = contains(m_profile.refusedWords, word);
            if (mustBeBooked && !isRefused && (!m_profile.refusedWords.empty() || m_profile.hasIgnoreList))
                return m_cells.wrong(column, reason("status_unknown", inQuotes(status)));
            if (mustBeBooked || (isRefused && !m_profile.asReleased))
                return "its status is " + inQuotes(status);
        }
    }
    return std::string();
}

std::optional<LineKind> CsvMapping::kindOf(std::string_view type) const
{
    const std::string word = wordOf(type);
    if (const auto known = m_profile.kinds.find(word); known != m_profile.kinds.end())
        return known->second;
    for (const auto& [prefix, kind] : m_profile.kindPrefixes)
        if (word.starts_with(prefix))
            return kind;
    return m_profile.otherKind;
}

// With several type columns, one says how a customer paid ("Peşin") and another that the row is a refund.
Result<void> CsvMapping::readKind(const CsvRecord& record, SettlementLine& line) const
{
    const int first = m_columns.indexOf(Role::Type, record.cells);
    line.providerType = std::string(cellAt(record.cells, first));
    const auto unknown = [&](int column) {
        return m_cells.wrong(column, reason("type_unknown", inQuotes(cellAt(record.cells, column))));
    };
    const auto kind = kindOf(line.providerType);
    if (!kind)
        return unknown(first);
    const bool isDispute = *kind == LineKind::Adjustment
                           && (!line.refs.dispute.empty() || line.narrative.starts_with("Chargeback "));
    line.kind = isDispute ? m_profile.kindOfDispute.value_or(*kind) : *kind;
    for (const int column : m_columns.all(Role::Type)) {
        const std::string_view type = cellAt(record.cells, column);
        if (column == first || isBlank(type))
            continue;
        const auto other = kindOf(type);
        if (!other)
            return unknown(column);
        if (*other == line.kind || *other == LineKind::Sale || other == m_profile.otherKind)
            continue;
        if (line.kind != LineKind::Sale && line.kind != m_profile.otherKind)
            return m_cells.wrong(column, reason("type_contradicts", inQuotes(type), inQuotes(line.providerType)));
        line.kind = *other;
        line.providerType = std::string(type);
    }
    return {};
}

Result<void> CsvMapping::readKindAndAmounts(const CsvRecord& record, SettlementLine& line)
{
    auto known = readKind(record, line);
    if (!known && !m_profile.kindWithoutGross)
        return known;
    if (auto read = m_amounts.read(record, line); !read)
        return known ? read : known;
    const bool hasGross = line.gross && line.gross->minor() != 0;
    const bool isPayout = line.kind == LineKind::Payout && !line.fee;
    if (m_profile.kindWithoutGross && !hasGross && !isPayout
        && (!known || isOfCustomer(line.kind) || line.kind == LineKind::Payout)) {
        line.kind = *m_profile.kindWithoutGross;
        line.original.reset();
        return {};
    }
    const auto reversed = m_profile.reversedKinds.find(line.kind);
    if (reversed != m_profile.reversedKinds.end() && hasGross && (line.gross->minor() < 0) != isOutgoing(line.kind))
        line.kind = reversed->second;
    return known;
}

Result<void> CsvMapping::readEvent(const CsvRecord& record, SettlementLine& line)
{
    const int column = m_columns.indexOf(Role::EventAt, record.cells);
    const std::string_view at = cellAt(record.cells, column);
    if (isBlank(at))
        return {};
    line.eventText = std::string(at);
    if (const std::string_view time = m_columns.of(Role::EventTime, record.cells); !isBlank(time))
        line.eventText += " " + std::string(time);
    const auto event = m_cells.time(record, column, line.eventText);
    if (!event)
        return event.error();
    std::optional<int> offset = event->offsetSeconds;
    if (const std::string zone = upperCase(m_columns.of(Role::EventZone, record.cells)); !offset && !zone.empty()) {
        const auto known = m_profile.zones.find(zone);
        offset = known == m_profile.zones.end() ? readOffset(zone) : known->second;
        if (!offset)
            return m_cells.wrong(m_columns.indexOf(Role::EventZone, record.cells),
                                 reason("zone_unknown", inQuotes(zone)));
    }
    line.eventUs = offset ? utcUs(*event, *offset) : m_zone.toUtcUs(*event);
    m_eventDay = event->date;
    if (!offset && std::ranges::any_of(m_profile.localTimes, [&](const std::string& name) {
            return m_columns.indexOf(name) == column;
        }))
        line.localTime = *event;
    return {};
}

Result<void> CsvMapping::readDates(const CsvRecord& record, SettlementLine& line)
{
    for (const auto& [role, target] : {std::pair{Role::BookingDate, &line.bookingDate},
                                       {Role::ValueDate, &line.valueDate},
                                       {Role::PayoutDate, &line.payoutDate},
                                       {Role::ReserveUntil, &line.reserveUntil}}) {
        const int column = m_columns.indexOf(role, record.cells);
        const std::string_view text = cellAt(record.cells, column);
        if (isBlank(text) || (role == Role::ReserveUntil && line.reserveMinor == 0))
            continue;
        const auto date = m_cells.time(record, column, text);
        if (!date)
            return date.error();
        *target = date->date.text();
        if (role == Role::BookingDate && line.kind == LineKind::Entry)
            line.marks.time = clockText(date->hour, date->minute);
    }
    if (line.kind == LineKind::Sale && line.eventUs && !line.valueDate.empty())
        m_cells.checkValueDate(record);
    if (!line.refs.payout.empty() && line.payoutDate.empty() && line.valueDate.empty() && !datesItsPayouts(m_profile)
        && line.kind != LineKind::Payout)
        line.payoutDate = line.bookingDate.empty() && line.eventUs ? m_eventDay.text() : line.bookingDate;
    // Without a date a bank entry is no deposit, and more likely a sum or a balance.
    const bool isUndated = line.bookingDate.empty() && line.valueDate.empty() && !line.eventUs;
    if (isUndated && line.kind == LineKind::Entry && line.state == MoneyState::Booked
        && m_columns.has(Role::BookingDate) && !m_profile.asReleased)
        return m_cells.wrong(m_columns.indexOf(Role::BookingDate, record.cells), reason("date_missing"));
    return {};
}

Result<void> CsvMapping::readInstalment(const CsvRecord& record, SettlementLine& line)
{
    std::string_view one = m_columns.of(Role::Instalment, record.cells);
    std::string_view all = m_columns.of(Role::Instalments, record.cells);
    const int allColumn = m_columns.indexOf(Role::Instalments, record.cells);
    const int oneColumn = one.empty() ? allColumn : m_columns.indexOf(Role::Instalment, record.cells);
    // "6/2" in one cell: how many, and which.
    if (const std::size_t slash = all.find('/'); slash != std::string_view::npos && one.empty()) {
        one = trimmed(all.substr(slash + 1));
        all = trimmed(all.substr(0, slash));
    }
    for (const auto& [text, column, target] :
         {std::tuple{one, oneColumn, &line.instalment}, std::tuple{all, allColumn, &line.instalments}}) {
        if (isBlank(text))
            continue;
        const auto count = readCount(text);
        if (!count || *count > kMostInstalments)
            return m_cells.wrong(column, reason("instalments_invalid", inQuotes(text)));
        *target = static_cast<int>(*count);
    }
    if (line.instalment > line.instalments && line.instalments > 0)
        return m_cells.wrong(oneColumn, reason("instalment_out_of_range", one, all));
    return {};
}

Result<void> CsvMapping::readReferences(const CsvRecord& record, SettlementLine& line)
{
    References& refs = line.refs;
    std::vector<std::string*> decimals;
    for (const auto& [role, target] : {std::pair{Role::Operation, &refs.operation},
                                       {Role::Merchant, &refs.merchant},
                                       {Role::Provider, &refs.provider},
                                       {Role::Original, &refs.original},
                                       {Role::Modification, &refs.modification},
                                       {Role::Payout, &refs.payout},
                                       {Role::Rrn, &refs.rrn},
                                       {Role::Arn, &refs.arn},
                                       {Role::AuthCode, &refs.authCode},
                                       {Role::Terminal, &refs.terminal},
                                       {Role::AcquirerMerchant, &refs.acquirerMerchant},
                                       {Role::Bank, &refs.bank},
                                       {Role::EndToEnd, &refs.endToEnd}}) {
        const int column = m_columns.indexOf(role, record.cells);
        *target = std::string(cellAt(record.cells, column));
        if (isExponentForm(*target) && !m_profile.asReleased)
            return m_cells.wrong(column, reason("reference_damaged", inQuotes(*target)));
        const bool isLimited = role == Role::Operation || role == Role::Merchant || role == Role::Provider
                               || role == Role::Payout;
        if (isLimited && target->size() > kMostReference)
            return m_cells.wrong(column, reason("reference_too_long"));
        if (withoutNumberFormat(*target) != *target && !m_profile.asReleased)
            decimals.push_back(target);
    }
    // Stripe's reports name a dispute beside its payment, in a column that has other ids on other rows.
    for (const std::string& cell : record.cells)
        if ((cell.starts_with("du_") || cell.starts_with("dp_")) && cell.size() <= kMostReference
            && cell.find(' ') == std::string::npos)
            refs.dispute = cell;
    // A payout has other references, so a damaged trace id does not reject its row.
    if (const std::string_view trace = m_columns.of(Role::Trace, record.cells);
        !isBlank(trace) && !isExponentForm(trace) && trace.size() <= kMostReference)
        refs.trace = withoutNumberFormat(std::string(trace));
    readCard(m_columns.of(Role::Card, record.cells), refs);
    if (!decimals.empty())
        line.writtenRefs.push_back(refs);
    for (std::string* reference : decimals)
        *reference = withoutNumberFormat(*reference);
    line.narrative = std::string(m_columns.of(Role::Narrative, record.cells).substr(0, kMostReference));
    while (!isUtf8(line.narrative))
        line.narrative.pop_back();
    return {};
}

Result<Money> CsvMapping::amountOf(const CsvRecord& record)
{
    SettlementLine line;
    if (const auto read = m_amounts.read(record, line); !read)
        return read.error();
    return moneyOf(line).value();
}

// Only a listed word says that a payout has failed. A row with any other status is merely left out.
std::optional<FailedPayout> CsvMapping::failedPayoutOf(const CsvRecord& record, const SettlementLine& line) const
{
    const std::string_view own = m_columns.of(Role::Provider, record.cells);
    const std::string_view payout = m_columns.of(Role::Payout, record.cells);
    const std::string_view reference = payout.empty() || m_profile.kind == ReportKind::Transactions ? own : payout;
    const bool isPayout = line.kind == LineKind::Payout || (!own.empty() && own == payout);
    if (!isPayout || reference.empty() || reference.size() > kMostReference || m_profile.refusedWords.empty())
        return std::nullopt;
    return FailedPayout{std::string(reference), moneyOf(line).value()};
}

CsvMapping::Outcome CsvMapping::map(const CsvRecord& record)
{
    SettlementLine line;
    line.record = record.number;
    line.physicalLine = record.physicalLine;
    line.raw = record.raw;
    const auto skipped = readStatus(record, line);
    if (!skipped)
        return {.line = {}, .skipped = {}, .rejected = reasonOf(skipped.error())};
    if (!skipped->empty()) {
        Outcome outcome{
            .line = {}, .skipped = *skipped, .rejected = {}, .hasAmounts = readKindAndAmounts(record, line).ok()};
        if (outcome.hasAmounts)
            outcome.failedPayout = failedPayoutOf(record, line);
        return outcome;
    }
    for (const auto step : {&CsvMapping::readReferences, &CsvMapping::readKindAndAmounts, &CsvMapping::readEvent,
                            &CsvMapping::readDates, &CsvMapping::readInstalment})
        if (const auto done = (this->*step)(record, line); !done)
            return {.line = {}, .skipped = {}, .rejected = reasonOf(done.error())};
    return {.line = std::move(line), .skipped = {}, .rejected = {}, .hasAmounts = true};
}

} // namespace tekil::reconciliation
