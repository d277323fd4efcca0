#include "core/reconciliation/readers/common/profile.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"

#include <toml++/toml.h>

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::array<std::string_view, kRoles> kRoleNames{"type",          "direction",    "gross",
                                                          "gross_debit",   "gross_credit", "original_gross",
                                                          "net",           "net_debit",    "net_credit",
                                                          "fee_direction", "currency",     "original_currency",
                                                          "net_currency",  "fee_currency", "event_at",
                                                          "event_time",    "event_zone",   "booking_date",
                                                          "value_date",    "status",       "instalment",
                                                          "instalments",   "operation",    "merchant",
                                                          "provider",      "original",     "modification",
                                                          "payout",        "rrn",          "arn",
                                                          "auth_code",     "terminal",     "acquirer_merchant",
                                                          "bank",          "end_to_end",   "card",
                                                          "narrative",     "balance",      "payout_amount",
                                                          "payout_date",   "trace",        "reserve",
                                                          "reserve_until", "deductions",   "remarks",
                                                          "texts"};
static_assert(kRoleNames.back() == "texts");

constexpr std::array<std::string_view, ControlRule::kFields> kFieldNames{
    "currency", "count", "gross", "gross_credit", "gross_debit", "fee", "fee_credit", "fee_debit", "net", "period"};
static_assert(kFieldNames.back() == "period");

std::optional<Role> roleOf(std::string_view name)
{
    const auto* found = std::find(kRoleNames.begin(), kRoleNames.end(), name);
    if (found == kRoleNames.end())
        return std::nullopt;
    return static_cast<Role>(found - kRoleNames.begin());
}

// "#3" is the third column, whatever its name.
std::string columnKey(const std::string& text)
{
    return text.starts_with('#') && readCount(std::string_view(text).substr(1)) ? text : wordOf(text);
}

// Reads one table strictly: what is wrong is named with its line, and so is what nobody asked for.
class Table {
public:
    Table(const toml::table& table, Reason& wrong) : m_table(table), m_wrong(wrong) {}

    ~Table() = default;
    Table(const Table&) = delete;
    Table& operator=(const Table&) = delete;

    const toml::node* take(std::string_view key)
    {
        m_taken.emplace_back(key);
        return m_table.get(key);
    }
    template <class T>
    void read(std::string_view key, T& target)
    {
        const toml::node* node = take(key);
        if (!node)
            return;
        if (const auto value = node->value_exact<T>())
            target = *value;
        else
            wrong(*node, reason("setting_wrong_type", key));
    }
    void readInt(std::string_view key, int& target, int most)
    {
        std::int64_t value = target;
        read(key, value);
        if (value < 0 || value > most)
            wrong(*m_table.get(key), reason("setting_out_of_range", key));
        else
            target = static_cast<int>(value);
    }
    std::vector<std::string> words(std::string_view key, bool fold)
    {
        std::vector<std::string> out;
        const toml::node* node = take(key);
        if (!node)
            return out;
        const auto add = [&](const toml::node& item) {
            if (const auto text = item.value_exact<std::string>())
                out.push_back(fold ? columnKey(*text) : *text);
            else
                wrong(item, reason("setting_not_text", key));
        };
        if (const toml::array* list = node->as_array())
            for (const toml::node& item : *list)
                add(item);
        else
            add(*node);
        return out;
    }
    const toml::table* table(std::string_view key)
    {
        const toml::node* node = take(key);
        if (node && !node->is_table())
            wrong(*node, reason("setting_not_table", key));
        return node ? node->as_table() : nullptr;
    }
    void wrong(const toml::node& node, const Reason& what)
    {
        if (m_wrong.empty())
            m_wrong = reason("at_line", node.source().begin.line, what);
    }
    void wrong(const Reason& what) { wrong(static_cast<const toml::node&>(m_table), what); }
    void done()
    {
        for (const auto& [key, node] : m_table)
            if (std::find(m_taken.begin(), m_taken.end(), key.str()) == m_taken.end())
                wrong(node, reason("setting_unknown", key.str()));
    }

private:
    const toml::table& m_table;
    Reason& m_wrong;
    std::vector<std::string> m_taken;
};

template <class Value>
void choose(Table& table, std::string_view key, Value& target,
            const std::vector<std::pair<std::string_view, Value>>& choices)
{
    std::string word;
    table.read(key, word);
    if (word.empty())
        return;
    for (const auto& [name, value] : choices) {
        if (name == word) {
            target = value;
            return;
        }
    }
    table.wrong(reason("setting_invalid", word, key));
}

void readNumber(const toml::table& source, Profile& profile, Reason& wrong)
{
    Table table(source, wrong);
    NumberRules& number = profile.number;
    std::string decimal(1, number.decimal);
    table.read("decimal", decimal);
    if (decimal != "." && decimal != ",")
        table.wrong(reason("setting_decimal"));
    else
        number.decimal = decimal.front();
    number.grouping = table.words("grouping", false);
    if (std::find(number.grouping.begin(), number.grouping.end(), decimal) != number.grouping.end())
        table.wrong(reason("setting_same_marks"));
    number.tokens = table.words("tokens", false);
    table.read("trailing_minus", number.trailingMinus);
    table.read("parentheses", number.parentheses);
    table.read("plus", number.leadingPlus);
    table.read("leading_zeros", number.leadingZeros);
    table.read("exponent", number.exponent);
    table.read("fractions", number.fractions);
    table.read("minor_units", number.minorUnits);
    constexpr int kMostImplied = 8;
    table.readInt("implied_decimals", number.impliedDecimals, kMostImplied);
    table.read("any_decimal", number.anyDecimal);
    table.done();
}

// What a line can be told apart by: the type and texts that the source gives, never money or times.
constexpr std::array kReferences{Role::Type,     Role::Operation,    Role::Merchant,         Role::Provider,
                                 Role::Original, Role::Modification, Role::Payout,           Role::Rrn,
                                 Role::Arn,      Role::Terminal,     Role::AcquirerMerchant, Role::Bank};

bool isReference(Role role)
{
    return std::find(kReferences.begin(), kReferences.end(), role) != kReferences.end();
}

void readColumns(const toml::table& source, Profile& profile, Reason& wrong)
{
    Table table(source, wrong);
    for (std::size_t role = 0; role < kRoles; ++role) {
        profile.columns[role] = table.words(kRoleNames[role], true);
        profile.labels[role] = table.words(kRoleNames[role], false);
        for (const std::string& name : profile.labels[role])
            profile.exactNames.insert(exactName(name));
    }
    profile.fees = table.words("fees", true);
    for (const std::string& name : table.words("fees", false))
        profile.exactNames.insert(exactName(name));
    for (const auto& [key, roles] : {std::pair{"required", &profile.required}, std::pair{"one_of", &profile.oneOf},
                                     std::pair{"first_filled", &profile.firstFilled}}) {
        for (const std::string& name : table.words(key, false)) {
            if (const auto role = roleOf(name))
                roles->push_back(*role);
            else
                table.wrong(reason("setting_unknown_column", key, name));
        }
    }
    for (const std::string& name : table.words("key", false)) {
        const auto role = roleOf(name);
        if (role && isReference(*role) && !profile.columns[static_cast<std::size_t>(*role)].empty())
            profile.key.push_back(*role);
        else
            table.wrong(reason("setting_key_column", name));
    }
    table.done();
}

void readKinds(const toml::table& source, Profile& profile, Reason& wrong)
{
    Table table(source, wrong);
    for (const auto& [key, node] : source) {
        const auto kind = lineKindOf(key.str());
        if (key.str() == "other" || key.str() == "without_gross" || key.str() == "dispute_adjustment")
            continue;
        if (!kind) {
            table.wrong(node, reason("setting_unknown_kind", key.str()));
            continue;
        }
        for (const std::string& word : table.words(key.str(), false)) {
            if (word.ends_with('*'))
                profile.kindPrefixes.emplace_back(folded(word), *kind);
            else if (profile.kinds.emplace(wordOf(word), *kind).first->second != *kind)
                table.wrong(node, reason("setting_two_kinds", word));
        }
    }
    for (const auto& [key, kind] :
         {std::pair{"other", &profile.otherKind}, std::pair{"without_gross", &profile.kindWithoutGross},
          std::pair{"dispute_adjustment", &profile.kindOfDispute}}) {
        std::string name;
        table.read(key, name);
        *kind = lineKindOf(name);
        if (!name.empty() && !*kind)
            table.wrong(reason("setting_unknown_kind", name));
    }
}

void readReversedKinds(const toml::table& source, Profile& profile, Reason& wrong)
{
    Table table(source, wrong);
    for (const auto& [key, node] : source) {
        const auto from = lineKindOf(key.str());
        const auto to = lineKindOf(node.value_or(std::string()));
        if (from && to)
            profile.reversedKinds.emplace(*from, *to);
        else
            table.wrong(node, reason("setting_reversed_kinds"));
    }
}

void readIgnored(Table& table, Profile& profile)
{
    profile.hasIgnoreList = table.take("ignore") != nullptr;
    for (const std::string& name : table.words("ignore", false)) {
        // A bare "*" is a column's name: no profile can ignore everything at once.
        if (name.ends_with('*') && !folded(name).empty())
            profile.ignoredPrefixes.push_back(folded(name));
        else
            profile.ignored.push_back(columnKey(name));
    }
    profile.currencyLabels = table.words("currency_labels", true);
}

void readControl(const toml::table& source, Profile& profile, Reason& wrong)
{
    Table table(source, wrong);
    ControlRule rule;
    choose<ControlRule::Act>(table, "act", rule.act,
                             {{"total", ControlRule::Act::Total},
                              {"end", ControlRule::Act::End},
                              {"skip", ControlRule::Act::Skip},
                              {"balance", ControlRule::Act::Balance}});
    constexpr int kMostCells = 256;
    if (table.take("cell"))
        rule.cell = 0;
    if (rule.cell == 0)
        table.readInt("cell", rule.cell, kMostCells);
    rule.equals = table.words("equals", true);
    table.read("prefix", rule.prefix);
    rule.prefix = folded(rule.prefix);
    table.read("ends", rule.ends);
    if (rule.equals.empty() && rule.prefix.empty())
        table.wrong(reason("setting_control_match"));
    for (std::size_t field = 0; field < ControlRule::kFields; ++field) {
        const toml::node* node = table.take(kFieldNames[field]);
        if (!node)
            continue;
        if (const auto index = node->value_exact<std::int64_t>(); index && *index >= 0 && *index <= kMostCells)
            rule.fields[field].index = static_cast<int>(*index);
        else if (const auto name = node->value_exact<std::string>())
            rule.fields[field].column = columnKey(*name);
        else
            table.wrong(*node, reason("setting_cell_or_column", kFieldNames[field]));
    }
    table.done();
    profile.controls.push_back(std::move(rule));
}

void readRecords(Table& table, Profile& profile)
{
    if (const toml::table* names = table.table("currency_names")) {
        for (const auto& [key, node] : *names) {
            const auto code = node.value_exact<std::string>();
            if (code && Currency::fromCode(*code))
                profile.currencyNames.emplace(upperCase(key.str()), *code);
            else
                table.wrong(node, reason("setting_currency_code", key.str()));
        }
    }
    if (const toml::table* zones = table.table("zones")) {
        for (const auto& [key, node] : *zones) {
            const auto seconds = node.value_exact<std::int64_t>();
            constexpr std::int64_t kMost = 15 * 3600;
            if (seconds && *seconds >= -kMost && *seconds <= kMost)
                profile.zones.emplace(upperCase(key.str()), static_cast<int>(*seconds));
            else
                table.wrong(node, reason("setting_zone_offset"));
        }
    }
    const toml::node* controls = table.take("control");
    if (!controls)
        return;
    const toml::array* list = controls->as_array();
    if (!list) {
        table.wrong(*controls, reason("setting_control_syntax"));
        return;
    }
    Reason wrong;
    for (const toml::node& item : *list)
        if (const toml::table* control = item.as_table())
            readControl(*control, profile, wrong);
    if (!wrong.empty())
        table.wrong(*controls, wrong.args.back()); // without its own line number
}

void readFile(Table& table, Profile& profile)
{
    table.read("title", profile.title);
    choose<FileFormat>(table, "format", profile.format,
                       {{"csv", FileFormat::Csv},
                        {"camt", FileFormat::Camt},
                        {"mt940", FileFormat::Mt940},
                        {"mt942", FileFormat::Mt942},
                        {"bai2", FileFormat::Bai2}});
    choose<ReportKind>(table, "kind", profile.kind,
                       {{"transactions", ReportKind::Transactions},
                        {"settlement", ReportKind::Settlement},
                        {"statement", ReportKind::Statement}});
    const auto charsets = table.words("charsets", false);
    if (!charsets.empty())
        profile.charsets.clear();
    for (const std::string& name : charsets) {
        if (const auto charset = charsetOf(name))
            profile.charsets.push_back(*charset);
        else
            table.wrong(reason("setting_charset", name));
    }
    table.read("zone", profile.zone);
    if (!Zone::fromName(profile.zone))
        table.wrong(reason("zone_invalid", profile.zone));
    std::string cutOff = "00:00";
    table.read("cut_off", cutOff);
    if (const auto minute = readCutOff(cutOff))
        profile.cutOffMinute = *minute;
    else
        table.wrong(reason("setting_cut_off"));
    std::string separator(1, profile.separator);
    table.read("separator", separator);
    if (separator.size() != 1 || std::string_view(",;|\t").find(separator) == std::string_view::npos)
        table.wrong(reason("setting_separator"));
    else
        profile.separator = separator.front();
    table.read("quotes", profile.quotes);
    table.readInt("preamble", profile.preamble, kMostTitleRows);
    table.read("sheet", profile.sheet);
    table.read("detect_formats", profile.detectFormats);
    table.read("header_record", profile.headerRecord);
    table.read("body_record", profile.bodyRecord);
    table.read("padded_cells", profile.paddedCells);
    table.read("needs_end", profile.needsEnd);
    table.read("payouts_balance", profile.payoutsBalance);
    table.read("item_rows", profile.itemRows);
    table.read("rounding_minor", profile.roundingMinor);
    if (profile.roundingMinor < 0 || profile.roundingMinor > 1)
        table.wrong(reason("setting_rounding"));
}

void readMoneyRules(Table& table, Profile& profile)
{
    choose<SignRule>(table, "sign", profile.sign,
                     {{"signed", SignRule::Signed},
                      {"debit_credit", SignRule::DebitCredit},
                      {"letter", SignRule::Letter},
                      {"kind", SignRule::Kind}});
    table.read("fee_negated", profile.feeNegated);
    choose<Difference>(table, "difference", profile.difference,
                       {{"fee", Difference::Fee}, {"reserve", Difference::Reserve}});
    profile.feeRates = table.words("fee_rates", true);
    profile.localTimes = table.words("local_times", true);
    std::string currency;
    table.read("currency", currency);
    if (!currency.empty()) {
        if (const auto known = Currency::fromCode(currency))
            profile.currency = *known;
        else
            table.wrong(reason("setting_currency", currency));
    }
    profile.dates = table.words("dates", false);
    profile.debitWords = table.words("debit_words", true);
    profile.creditWords = table.words("credit_words", true);
    profile.bookedWords = table.words("booked_words", true);
    profile.refusedWords = table.words("refused_words", true);
    profile.pendingWords = table.words("pending_words", true);
}

void checkWhole(Table& table, const Profile& profile)
{
    if (profile.format != FileFormat::Csv)
        return;
    const auto has = [&](Role role) { return !profile.columns[static_cast<std::size_t>(role)].empty(); };
    if (profile.required.empty())
        table.wrong(reason("setting_required_empty"));
    for (const Role role : profile.required)
        if (!has(role))
            table.wrong(reason("setting_required_unmapped", nameOf(role)));
    if (!profile.currency && !has(Role::Currency))
        table.wrong(reason("setting_no_currency"));
    if (!has(Role::Type) && !profile.otherKind)
        table.wrong(reason("setting_no_type"));
    if (has(Role::OriginalGross) != has(Role::OriginalCurrency))
        table.wrong(reason("setting_original_pair"));
    const bool twoColumns = has(Role::GrossDebit) || has(Role::GrossCredit);
    if (profile.sign == SignRule::DebitCredit ? !twoColumns : !has(Role::Gross))
        table.wrong(reason("setting_sign_columns"));
    if (profile.sign == SignRule::Letter && !has(Role::Direction))
        table.wrong(reason("setting_direction_column"));
    if (profile.dates.empty())
        table.wrong(reason("setting_no_dates"));
}

} // namespace

std::string_view nameOf(FileFormat format)
{
    switch (format) {
    case FileFormat::Csv: return "csv";
    case FileFormat::Camt: return "camt";
    case FileFormat::Mt940: return "mt940";
    case FileFormat::Mt942: return "mt942";
    case FileFormat::Bai2: return "bai2";
    }
    return "";
}

std::string_view nameOf(ReportKind kind)
{
    switch (kind) {
    case ReportKind::Transactions: return "transactions";
    case ReportKind::Settlement: return "settlement";
    case ReportKind::Statement: return "statement";
    }
    return "";
}

std::string_view nameOf(Role role)
{
    return kRoleNames[static_cast<std::size_t>(role)];
}

bool ignores(const Profile& profile, const std::string& name)
{
    return std::ranges::find(profile.ignored, name) != profile.ignored.end()
           || std::ranges::any_of(profile.ignoredPrefixes,
                                  [&](const std::string& prefix) { return name.starts_with(prefix); });
}

Result<Profile> readProfile(const std::string& text, const std::string& name)
{
    toml::table source;
    try {
        source = toml::parse(text);
    } catch (const toml::parse_error& error) {
        const Reason why = reason("toml_invalid", error.description());
        return failure(ErrorCode::InvalidArgument,
                       reason("within", name, reason("at_line", error.source().begin.line, why)));
    }
    Profile profile;
    profile.name = name;
    Reason wrong;
    Table table(source, wrong);
    readFile(table, profile);
    readMoneyRules(table, profile);
    if (const toml::table* number = table.table("number"))
        readNumber(*number, profile, wrong);
    if (const toml::table* columns = table.table("columns"))
        readColumns(*columns, profile, wrong);
    if (const toml::table* kinds = table.table("kinds"))
        readKinds(*kinds, profile, wrong);
    if (const toml::table* reversed = table.table("reversed_kinds"))
        readReversedKinds(*reversed, profile, wrong);
    readIgnored(table, profile);
    readRecords(table, profile);
    table.done();
    if (wrong.empty())
        checkWhole(table, profile);
    if (!wrong.empty())
        return failure(ErrorCode::InvalidArgument, reason("within", name, wrong));
    return profile;
}

std::optional<int> readCutOff(std::string_view text)
{
    const auto time = readTime("1970-01-01 " + std::string(text), std::string("yyyy-MM-dd HH:mm"));
    return time ? std::optional(time->hour * 60 + time->minute) : std::nullopt;
}

} // namespace tekil::reconciliation
