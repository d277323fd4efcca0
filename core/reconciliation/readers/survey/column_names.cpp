#include "core/reconciliation/readers/survey/column_names.h"

#include "core/reconciliation/readers/common/profile.h"

#include <algorithm>
#include <array>

namespace tekil::reconciliation {

namespace {

// Folded names between bars.
struct Names {
    std::string_view role, names;
};

constexpr std::array kCommon{
    Names{"gross", "|amount|gross|gross amount|transaction amount|tutar|islem tutari|brut tutar|brut|miktar|betrag|"
                   "umsatz|brutto|bruttobetrag|montant|importe|"},
    Names{"gross_debit", "|debit|debit amount|paid out|money out|withdrawal|withdrawals|borc|cikan|giden|soll|"
                         "belastung|ausgang|"},
    Names{"gross_credit", "|credit|credit amount|paid in|money in|deposit|deposits|alacak|giren|gelen|haben|"
                          "gutschrift|eingang|"},
    Names{"event_at", "|date|time|timestamp|created|created at|transaction date|tarih|islem tarihi|islem zamani|datum|"
                      "transaktionsdatum|belegdatum|"},
    Names{"event_time", "|time|saat|islem saati|uhrzeit|zeit|"},
    Names{"booking_date", "|booking date|posting date|post date|posted date|buchungstag|buchungsdatum|buchung|"},
    Names{"operation", "|operation id|"},
    Names{"merchant", "|order|order id|order no|invoice|merchant reference|siparis no|bestellnummer|"},
    Names{"provider", "|transaction id|payment id|islem no|islem id|transaktions id|transaktionsnummer|"},
    Names{"narrative", "|description|details|memo|narrative|aciklama|verwendungszweck|beschreibung|"},
};

// Parts of words. A name that has several takes the first that its contents allow.
constexpr std::array kKeywords{
    Names{"balance", "|balance|bakiye|saldo|kontostand|"},
    Names{"fees", "| fee|commission|komisyon|ucret|kesinti|masraf|gebuhr|gebuehr|entgelt|disagio|"},
    Names{"net", "| net | netto|auszahlung|"},
    Names{"gross_debit", "| debit| borc| soll|"},
    Names{"gross_credit", "| credit| alacak| haben|"},
    Names{"gross", "|amount|gross|tutar|brut|betrag|umsatz|meblag|"},
    Names{"value_date", "|value date|valor|valuta|wertstellung|payout date|settlement date|hesaba gecis|auszahlung|"},
    Names{"booking_date", "|booking|posting|buchung|"},
    Names{"event_at", "|date|time|tarih|zaman|datum|zeit|"},
    Names{"event_time", "|time|saat|zeit|"},
    Names{"auth_code", "| auth|approval code|provizyon|onay kodu|genehmigung|autorisierung|"},
    Names{"rrn", "| rrn |retrieval|"},
    Names{"arn", "| arn |"},
    Names{"terminal", "|terminal|"},
    Names{"merchant", "| order |invoice|merchant ref|siparis|fatura no|bestell|auftragsn|rechnungsn|"},
    Names{"card", "|card n|kart n|kartenn| pan |"},
    Names{"end_to_end", "|end to end|"},
    Names{"provider", "|reference| ref |referans|referenz|transaction n| txn |dekont|fis no|belegn|"},
    Names{"narrative", "|description|aciklama|verwendungszweck|"},
};

bool hasKeyword(const std::string& name, std::string_view keywords)
{
    const std::string padded = ' ' + name + ' ';
    for (std::size_t from = 1; from < keywords.size();) {
        const std::size_t to = keywords.find('|', from);
        if (padded.find(keywords.substr(from, to - from)) != std::string::npos)
            return true;
        from = to + 1;
    }
    return false;
}

std::string_view roleInProfile(const Profile& profile, const std::string& name)
{
    for (std::size_t role = 0; role < kRoles; ++role)
        if (std::ranges::count(profile.columns[role], name) > 0)
            return nameOf(static_cast<Role>(role));
    return std::ranges::count(profile.fees, name) > 0 ? "fees" : "";
}

} // namespace

std::vector<std::string_view> rolesOfName(const std::string& name, NameMatch match)
{
    std::vector<std::string_view> roles;
    if (name.empty())
        return roles;
    switch (match) {
    case NameMatch::Common:
        for (const auto& [role, names] : kCommon)
            if (names.find('|' + name + '|') != std::string_view::npos)
                roles.push_back(role);
        break;
    case NameMatch::Shipped:
        for (const Profile& profile : shippedProfiles())
            if (const auto role = roleInProfile(profile, name); !role.empty())
                roles.push_back(role);
        break;
    case NameMatch::Keyword:
        // "Komisyon Oranı" and "Fee rate" are percentages, not money.
        if (hasKeyword(name, "| oran| rate | percent| satz | kur |"))
            break;
        for (const auto& [role, keywords] : kKeywords)
            if (hasKeyword(name, keywords))
                roles.push_back(role);
        break;
    }
    return roles;
}

} // namespace tekil::reconciliation
