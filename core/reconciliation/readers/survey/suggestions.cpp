#include "core/reconciliation/readers/survey/suggestions.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/vocabulary.h"
#include "core/reconciliation/readers/csv_columns.h"
#include "core/reconciliation/readers/survey/column_names.h"
#include "core/reconciliation/readers/survey/proved_roles.h"
#include "core/reconciliation/readers/survey/value_meanings.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

bool isOneOf(std::string_view role, std::initializer_list<std::string_view> roles)
{
    return std::ranges::find(roles, role) != roles.end();
}

bool isAmountRole(std::string_view role)
{
    return isOneOf(role, {"gross", "gross_debit", "gross_credit", "original_gross", "net", "net_debit", "net_credit",
                          "fees", "balance", "payout_amount", "reserve", "deductions"});
}

bool isMostly(std::int64_t cells, const SurveyColumn& column)
{
    return cells * 2 > column.filled;
}

// How many of the column's distinct values have such a meaning.
std::size_t known(const SurveyColumn& column, std::string SurveyValue::* meaning)
{
    return static_cast<std::size_t>(
        std::ranges::count_if(column.values, [&](const SurveyValue& value) { return !(value.*meaning).empty(); }));
}

bool contentsAllow(const SurveyColumn& column, std::string_view role)
{
    if (isAmountRole(role))
        return false; // a name never chooses an amount
    if (isOneOf(role, {"event_at", "booking_date", "value_date", "payout_date", "reserve_until"}))
        return isMostly(column.dates, column);
    if (role == "event_time")
        return isMostly(column.times, column);
    if (isOneOf(role, {"instalment", "instalments"}))
        return isMostly(column.numbers, column) && !column.hasFractions;
    // "IBAN" is the other party's account in many exports.
    if (role == "acquirer_merchant")
        return column.values.size() == 1;
    return !isOneOf(role, {"type", "status", "direction", "currency", "original_currency", "net_currency",
                           "fee_currency", "fee_direction", "event_zone", "remarks", "texts"});
}

// The role of a column that decides what a row does. Values outrank the name: "Type" often holds debit and credit.
std::string_view aspectRoleOf(const SurveyColumn& column)
{
    if (column.hasMoreValues || column.filled == 0 || isAboutSomethingElse(column.header))
        return {};
    std::string_view best;
    std::size_t most = 0;
    for (const auto& [role, meaning] : {std::pair{"currency", &SurveyValue::currency},
                                        {"status", &SurveyValue::status},
                                        {"type", &SurveyValue::kind},
                                        {"direction", &SurveyValue::direction}}) {
        if (known(column, meaning) > most) {
            most = known(column, meaning);
            best = role;
        }
    }
    const auto named = aspectOfName(column.header);
// A dash or a single letter also stands in columns that have nothing to do with direction.
    const std::size_t needed = best == "direction" ? column.values.size() : (column.values.size() + 1) / 2;
    if (most >= (named ? 1 : needed))
        return best;
    return named ? nameOf(*named) : std::string_view();
}

class Suggester {
public:
    explicit Suggester(Survey& survey) : m_survey(survey), m_columns(survey.columns) {}

    void run()
    {
        if (m_survey.base)
            assignFromBase(*m_survey.base);
        assignProvedAmounts();
        assignByName(NameMatch::Common);
        assignAspects();
        assignByName(NameMatch::Shipped);
        assignByName(NameMatch::Keyword);
        assignByContents();
        chooseKind();
        withdrawGuesses();
        chooseSign();
        chooseCurrency();
        ignoreTheRest();
    }

private:
    SurveyColumn* columnOf(std::string_view role) const
    {
        const auto found = std::ranges::find(m_columns, role, &SurveyColumn::role);
        return found == m_columns.end() ? nullptr : &*found;
    }

    void assign(SurveyColumn& column, std::string_view role) const
    {
        const bool hasTwoAmounts = columnOf("gross_debit") || columnOf("gross_credit");
        const bool competes = role == "gross" ? hasTwoAmounts
                                              : isOneOf(role, {"gross_debit", "gross_credit"}) && columnOf("gross");
        if (column.role.empty() && !competes && (isOneOf(role, {"fees", "deductions", "ignore"}) || !columnOf(role)))
            column.role = role;
    }

    void assignFromBase(const Profile& base)
    {
        std::vector<std::string> header;
        for (const SurveyColumn& column : m_columns)
            header.push_back(column.header);
        CsvColumns known;
        known.fits(base, header);
        const auto set = [this](const std::vector<int>& indexes, std::string_view role) {
            for (const int index : indexes)
                if (std::string& old = m_columns[static_cast<std::size_t>(index)].role; old.empty())
                    old = role;
        };
        set(known.all(Role::Text), "texts"); // before its role as a remark, which would ask about each word
        for (std::size_t role = 0; role < kRoles; ++role)
            set(known.all(static_cast<Role>(role)), nameOf(static_cast<Role>(role)));
        set(known.fees(), "fees");
        for (const int index : known.respelled())
            m_columns[static_cast<std::size_t>(index)].role.clear();
        for (std::size_t i = 0; i < header.size(); ++i)
            if (ignores(base, wordOf(header[i])) || ignores(base, "#" + std::to_string(i + 1)))
                assign(m_columns[i], "ignore");
    }

    void assignProvedAmounts()
    {
        const auto byBalance = findRunningBalance(m_survey), byFee = findGrossAndNet(m_survey);
        m_hasBalance = !byBalance.empty();
        m_hasNet = !byFee.empty();
        // Where both hold, the balance follows the net amount, which is no statement's single amount.
        for (const auto& [index, role] : m_hasNet ? byFee : byBalance) {
            // The rows do not say whether what was deducted is a cost, or only withheld.
            const auto named = rolesOfName(folded(m_columns[index].header), NameMatch::Keyword);
            if (role != "fees" || std::ranges::count(named, "fees") > 0)
                assign(m_columns[index], role);
            else
                m_deducted = &m_columns[index];
        }
    }

    void assignByName(NameMatch match)
    {
        for (SurveyColumn& column : m_columns) {
            for (const std::string_view role : rolesOfName(folded(column.header), match)) {
                if (contentsAllow(column, role)) {
                    assign(column, role);
                    break;
                }
            }
        }
    }

    // Columns whose names agree come first: "Card type" must not take the place of "Transaction type".
    void assignAspects()
    {
        for (const bool needsName : {true, false})
            for (SurveyColumn& column : m_columns)
                if (const auto role = aspectRoleOf(column); !role.empty() && (!needsName || isNamedAndKnown(column)))
                    assign(column, role);
    }

    static bool hasMeanings(const SurveyColumn& column)
    {
        return std::ranges::any_of(column.values, [](const SurveyValue& value) {
            return !(value.status + value.kind + value.currency).empty()
                   || (!value.direction.empty() && value.text != "-");
        });
    }

    static bool isNamedAndKnown(const SurveyColumn& column)
    {
        return aspectOfName(column.header) && hasMeanings(column);
    }

    void assignByContents()
    {
        for (SurveyColumn& column : m_columns) {
            if (isMostly(column.dates, column) && !columnOf("booking_date"))
                assign(column, "event_at");
            if (isMostly(column.times, column))
                assign(column, "event_time");
        }
    }

    void chooseKind()
    {
        const Profile* base = m_survey.base;
        // A date, a type and an amount alone fit a general POS profile, but also a bank statement.
        const bool hasReference = std::ranges::any_of(m_columns, [](const SurveyColumn& column) {
            return isOneOf(column.role, {"net", "fees", "merchant", "provider", "operation", "auth_code", "rrn"});
        });
        if (base && (base->version > 0 || (!m_hasBalance && (hasReference || base->kind == ReportKind::Statement))))
            m_survey.kind = base->kind;
        else if (m_hasBalance != m_hasNet)
            m_survey.kind = m_hasBalance ? ReportKind::Statement : ReportKind::Settlement;
        if (m_survey.kind != ReportKind::Statement || (base && base->version > 0))
            return;
        if (SurveyColumn* reference = columnOf("provider"); reference && !columnOf("bank"))
            reference->role = "bank";
        // Every row of an account statement is a bank entry, whatever the bank calls it.
        if (SurveyColumn* column = columnOf("type"))
            column->role = m_hasBalance ? "texts" : "";
    }

    // A word list may find the column of types, but gives their meanings only where the rows prove a provider's
    // report. Of several columns of currencies, nothing shows which one is the amount's.
    void withdrawGuesses()
    {
        const auto hasCurrencies = [](const SurveyColumn& column) { return aspectRoleOf(column) == "currency"; };
        if (SurveyColumn* currency = columnOf("currency");
            currency && !m_survey.base && std::ranges::count_if(m_columns, hasCurrencies) > 1)
            currency->role.clear();
        if (m_hasNet)
            return;
        for (SurveyColumn& column : m_columns)
            for (SurveyValue& value : column.values)
                value.kind = m_survey.base ? kindInProfile(*m_survey.base, value.text) : std::string();
    }

    void chooseSign()
    {
        const SurveyColumn* gross = columnOf("gross");
        const bool isSigned = gross && gross->negatives > 0;
        SurveyColumn* direction = columnOf("direction");
        if (!gross && (columnOf("gross_debit") || columnOf("gross_credit")))
            m_survey.sign = SignRule::DebitCredit;
        else if (direction && !isSigned)
            m_survey.sign = SignRule::Letter;
        else if (m_survey.base && m_survey.base->sign == SignRule::Signed)
            m_survey.sign = SignRule::Signed;
        else if (columnOf("type") && !isSigned)
            m_survey.sign = SignRule::Kind;
        if (direction && m_survey.sign == SignRule::DebitCredit)
            direction->role.clear();
    }

    void chooseCurrency()
    {
        std::set<std::string> stated;
        if (!m_survey.currency.empty())
            stated.insert(m_survey.currency);
        for (const SurveyColumn& column : m_columns) {
            if (!isAmountRole(column.role) || column.role == "original_gross")
                continue;
            if (const auto currency = currencyInText(column.header))
                stated.emplace(currency->code());
            stated.insert(column.currencies.begin(), column.currencies.end());
        }
        if (stated.empty() && m_survey.base && m_survey.base->currency)
            stated.emplace(m_survey.base->currency->code());
        m_survey.currency = stated.size() == 1 ? *stated.begin() : std::string();
    }

    // A failure or a currency matters even where the amounts add up, or in free text.
    static bool suggestsOutcome(const SurveyColumn& column)
    {
        return std::ranges::any_of(column.values, [&](const SurveyValue& value) {
            const bool isCode = column.values.size() > 1 && (value.text == "00" || currencyOfNumber(value.text));
            return isCode || value.status == "refused" || value.status == "pending" || !value.currency.empty()
                   || mentionsFailure(value.text);
        });
    }

    // Only the user may ignore a column that an import would ask about.
    bool needsExplanation(const SurveyColumn& column) const
    {
        const bool isProved = m_hasBalance != m_hasNet;
        const bool areDatesProved = isProved && (m_hasBalance || columnOf("value_date"));
        return &column == m_deducted || suggestsOutcome(column)
               || (column.content.date().firstLine > 0 && !areDatesProved)
               || (!isProved && (column.content.number().firstLine > 0 || !column.content.words().empty()));
    }

    // Any text of a statement may name a payout.
    void ignoreTheRest()
    {
        const bool mayBeStatement = m_survey.kind.value_or(ReportKind::Statement) == ReportKind::Statement;
        for (SurveyColumn& column : m_columns) {
            if (!column.role.empty() || needsExplanation(column))
                continue;
            const bool isFigures = isMostly(column.dates + column.times, column)
                                   || (column.hasFractions && isMostly(column.numbers, column));
            column.role = mayBeStatement && !isFigures ? "texts" : "ignore";
        }
    }

    Survey& m_survey;
    std::vector<SurveyColumn>& m_columns;
    bool m_hasBalance = false, m_hasNet = false; // what the rows prove
    const SurveyColumn* m_deducted = nullptr; // gross less net, under a name that suggests no fee
};

} // namespace

const Profile* nearestProfile(const std::vector<std::string>& header, const SurveyOptions& options)
{
    const Profile* nearest = nullptr;
    int most = 0;
    for (const Profile& profile : options.profiles) {
        if (profile.format != FileFormat::Csv)
            continue;
        if (profile.name == options.preferred)
            return &profile;
        CsvColumns columns;
        if (columns.fits(profile, header) && columns.unknown().size() * 3 <= header.size()
            && columns.matched() > most) {
            most = columns.matched();
            nearest = &profile;
        }
    }
    return nearest;
}

void suggestMapping(Survey& survey)
{
    for (SurveyColumn& column : survey.columns)
        for (SurveyValue& value : column.values)
            addMeanings(value, survey.base);
    readTitleRows(survey);
    Suggester(survey).run();
}

} // namespace tekil::reconciliation
