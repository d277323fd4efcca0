// Which cell is which: a profile's columns found in a file's header.
#pragma once

#include "core/base/reason.h"
#include "core/reconciliation/readers/common/profile.h"

#include <array>
#include <string>
#include <vector>

namespace tekil::reconciliation {

class CsvColumns {
public:
    // Every required column is there.
    bool fits(const Profile& profile, const std::vector<std::string>& header);
    std::vector<Role> missing(const Profile& profile) const; // of the last header that did not fit
    int matched() const { return m_matched; } // how many columns the profile reads

    bool has(Role role) const { return !all(role).empty(); }
    // The role's columns. Most roles read only the first that is present, and have no other here.
    const std::vector<int>& all(Role role) const { return m_roles[static_cast<std::size_t>(role)]; }
    // The role's first column whose cell is not empty, else its first column; -1: it has none.
    int indexOf(Role role, const std::vector<std::string>& cells) const;
    // The role's cell without blanks around it; "": no such column, or the line ends before it.
    std::string_view of(Role role, const std::vector<std::string>& cells) const;
    const std::vector<int>& fees() const { return m_fees; }
    // Columns that the profile neither maps nor ignores.
    const std::vector<int>& unknown() const { return m_unknown; }
    // Columns that the profile names but does not interpret in full.
    const std::vector<int>& watched() const { return m_watched; }
    // Amount columns that the profile names only if punctuation is disregarded, such as "Komisyon (%)".
    const std::vector<int>& respelled() const { return m_respelled; }
    // From a header such as "Tutar (USD)".
    const std::optional<Currency>& currency() const { return m_currency; }
    int indexOf(const std::string& foldedName) const;
    std::string nameAt(int index) const; // as the file writes it, or "#3"
    std::size_t width() const { return m_header.size(); }
    std::size_t namedWidth() const; // without unnamed columns at the end
    bool isHeader(const std::vector<std::string>& cells) const;

private:
    int findNamed(const Profile& profile, const std::string& name, bool isMoney);
    void findRole(const Profile& profile, Role role);
    int findWithCurrency(const Profile& profile, const std::string& name);
    bool isRate(const Profile& profile, int index) const;
    void sortTheRest(const Profile& profile);

    std::array<std::vector<int>, kRoles> m_roles;
    std::vector<int> m_fees, m_unknown, m_watched, m_respelled;
    std::vector<std::string> m_header, m_names;
    std::optional<Currency> m_currency;
    int m_matched = 0;
};

std::vector<std::string> foldedCells(const std::vector<std::string>& cells);
std::string_view cellAt(const std::vector<std::string>& cells, int index);

bool isFilled(const std::string& cell); // with more than blanks
// Empty, or a dash that stands for no value.
bool isBlank(std::string_view cell);

// A cell or a name for a message: in quotation marks, and cut to a readable length.
std::string inQuotes(std::string_view text);

// The names that the profile knows for these roles: "gross", "source_id" or "charge_id".
Reason namesOf(const Profile& profile, const std::vector<Role>& roles);

} // namespace tekil::reconciliation
