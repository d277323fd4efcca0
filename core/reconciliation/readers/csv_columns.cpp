#include "core/reconciliation/readers/csv_columns.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/vocabulary.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

bool isAmount(Role role)
{
    return role == Role::Gross || role == Role::GrossDebit || role == Role::GrossCredit || role == Role::Net
           || role == Role::Balance || role == Role::Reserve || role == Role::Deduction;
}

bool readsAll(const Profile& profile, Role role)
{
    if (profile.asReleased)
        return false;
    return role == Role::Type || role == Role::Status || role == Role::Remark || role == Role::Text
           || role == Role::Deduction || std::ranges::find(profile.firstFilled, role) != profile.firstFilled.end();
}

// A status or direction column without a list of words decides nothing.
bool interprets(const Profile& profile, Role role)
{
    if (role == Role::Status)
        return !profile.bookedWords.empty();
    if (role == Role::Direction)
        return profile.sign == SignRule::Letter || (profile.sign == SignRule::Signed && !profile.debitWords.empty());
    return role != Role::Remark && role != Role::Text;
}

} // namespace

std::vector<std::string> foldedCells(const std::vector<std::string>& cells)
{
    std::vector<std::string> out;
    out.reserve(cells.size());
    for (const std::string& cell : cells)
        out.push_back(wordOf(cell));
    return out;
}

std::string_view cellAt(const std::vector<std::string>& cells, int index)
{
    if (index < 0 || static_cast<std::size_t>(index) >= cells.size())
        return {};
    return trimmed(cells[static_cast<std::size_t>(index)]);
}

bool isFilled(const std::string& cell)
{
    return !trimmed(cell).empty();
}

bool isBlank(std::string_view cell)
{
    return cell.empty() || cell == "-" || cell == "--" || cell == "\xE2\x80\x93" || cell == "\xE2\x80\x94";
}

std::string inQuotes(std::string_view text)
{
    constexpr std::size_t kShown = 80;
    std::string shown(text.substr(0, kShown));
    while (!isUtf8(shown))
        shown.pop_back();
    std::ranges::replace_if(shown, [](char c) { return c >= 0 && c < ' '; }, ' ');
    return "\"" + shown + "\"";
}

Reason namesOf(const Profile& profile, const std::vector<Role>& roles)
{
    constexpr std::size_t kMostNames = 3;
    Reason list;
    for (const Role role : roles) {
        const auto& labels = profile.labels[static_cast<std::size_t>(role)];
        Reason names;
        for (std::size_t i = 0; i < std::min(labels.size(), kMostNames); ++i)
            names = i == 0 ? reasonOf(inQuotes(labels[i])) : reason("either", names, inQuotes(labels[i]));
        if (!names.empty())
            list = list.empty() ? names : reason("list", list, names);
    }
    return list;
}

int CsvColumns::indexOf(const std::string& foldedName) const
{
    if (foldedName.starts_with('#'))
        if (const auto place = readCount(std::string_view(foldedName).substr(1)))
            return *place <= static_cast<std::int64_t>(m_header.size()) ? static_cast<int>(*place) - 1 : -1;
    const auto found = std::find(m_header.begin(), m_header.end(), foldedName);
    return found == m_header.end() ? -1 : static_cast<int>(found - m_header.begin());
}

// Folding drops a name's percent sign. Even a confirmed layout must not read such a column as an amount.
bool CsvColumns::isRate(const Profile& profile, int index) const
{
    return !profile.asReleased && nameAt(index).find('%') != std::string::npos;
}

int CsvColumns::findWithCurrency(const Profile& profile, const std::string& name)
{
    for (std::size_t i = 0; i < m_header.size(); ++i) {
        if (!m_header[i].starts_with(name + " ") || isRate(profile, static_cast<int>(i)))
            continue;
        std::string_view rest = std::string_view(m_header[i]).substr(name.size() + 1);
        if (rest.starts_with("in "))
            rest.remove_prefix(3);
        const auto currency = currencyOfValue(rest);
        if (currency && m_currency.value_or(*currency) == *currency) {
            m_currency = currency;
            return static_cast<int>(i);
        }
    }
    return -1;
}

// Of several amount columns with this folded name, the one that the profile spells exactly comes first.
int CsvColumns::findNamed(const Profile& profile, const std::string& name, bool isMoney)
{
    const int first = indexOf(name);
    if (first < 0 || !isMoney || name.starts_with('#'))
        return first;
    for (auto i = static_cast<std::size_t>(first); i < m_header.size(); ++i)
        if (m_header[i] == name && profile.exactNames.contains(exactName(m_names[i])))
            return static_cast<int>(i);
    if (isRate(profile, first))
        return -1;
    m_respelled.push_back(first);
    return first;
}

void CsvColumns::findRole(const Profile& profile, Role role)
{
    std::vector<int>& found = m_roles[static_cast<std::size_t>(role)];
    const std::vector<std::string>& names = profile.columns[static_cast<std::size_t>(role)];
    found.clear();
    // Only a net amount shows whether the commission already includes a deduction.
    if (role == Role::Deduction && !has(Role::Net) && !has(Role::NetCredit))
        return;
    const bool isMoney = isAmount(role) || role == Role::NetDebit || role == Role::NetCredit;
    for (const std::string& name : names)
        if (const int index = found.empty() || readsAll(profile, role) ? findNamed(profile, name, isMoney) : -1;
            index >= 0)
            found.push_back(index);
    if (!profile.detectFormats || !isAmount(role))
        return;
    for (const std::string& name : names)
        if (const int index = found.empty() || role == Role::Deduction ? findWithCurrency(profile, name) : -1;
            index >= 0)
            found.push_back(index);
}

void CsvColumns::sortTheRest(const Profile& profile)
{
    enum class Use : std::uint8_t { None, Watched, Read };
    std::vector<Use> uses(m_header.size(), Use::None);
    const auto use = [&](int index, Use how) {
        Use& now = uses[static_cast<std::size_t>(index)];
        now = std::max(now, how);
    };
    for (std::size_t role = 0; role < kRoles; ++role)
        for (const int index : m_roles[role])
            use(index, interprets(profile, static_cast<Role>(role)) ? Use::Read : Use::Watched);
    for (const int index : m_fees)
        use(index, Use::Read);
    m_unknown.clear();
    m_watched.clear();
    m_matched = static_cast<int>(uses.size()) - static_cast<int>(std::ranges::count(uses, Use::None));
    if (!m_fees.empty() || has(Role::Net))
        for (const std::string& name : profile.feeRates)
            if (const int index = indexOf(name); index >= 0)
                use(index, Use::Read);
    for (std::size_t i = profile.headerRecord.empty() ? 0 : 1; i < uses.size(); ++i) {
        if (uses[i] == Use::Read || ignores(profile, m_header[i]) || ignores(profile, "#" + std::to_string(i + 1)))
            continue;
        (uses[i] == Use::Watched ? m_watched : m_unknown).push_back(static_cast<int>(i));
    }
}

bool CsvColumns::fits(const Profile& profile, const std::vector<std::string>& header)
{
    m_names = header;
    m_header = foldedCells(header);
    m_currency.reset();
    m_respelled.clear();
    for (std::size_t role = 0; role < kRoles; ++role)
        findRole(profile, static_cast<Role>(role));
    m_fees.clear();
    for (const std::string& name : profile.fees) {
        int index = findNamed(profile, name, true);
        if (index < 0 && profile.detectFormats)
            index = findWithCurrency(profile, name);
        if (index >= 0)
            m_fees.push_back(index);
    }
    sortTheRest(profile);
    return missing(profile).empty();
}

std::vector<Role> CsvColumns::missing(const Profile& profile) const
{
    std::vector<Role> out;
    for (const Role role : profile.required)
        if (!has(role) && !(role == Role::Currency && m_currency))
            out.push_back(role);
    return out;
}

int CsvColumns::indexOf(Role role, const std::vector<std::string>& cells) const
{
    const std::vector<int>& indexes = all(role);
    if (indexes.size() > 1)
        for (const int index : indexes)
            if (!cellAt(cells, index).empty())
                return index;
    return indexes.empty() ? -1 : indexes.front();
}

std::string_view CsvColumns::of(Role role, const std::vector<std::string>& cells) const
{
    return cellAt(cells, indexOf(role, cells));
}

std::string CsvColumns::nameAt(int index) const
{
    const std::string_view name = cellAt(m_names, index);
    return name.empty() ? "#" + std::to_string(index + 1) : std::string(name);
}

std::size_t CsvColumns::namedWidth() const
{
    std::size_t named = m_header.size();
    while (named > 0 && m_header[named - 1].empty())
        --named;
    return named;
}

bool CsvColumns::isHeader(const std::vector<std::string>& cells) const
{
    return cells.size() == m_header.size() && wordOf(cells.front()) == m_header.front()
           && foldedCells(cells) == m_header;
}

} // namespace tekil::reconciliation
