// A profile says, as data, how one source writes its files. Shipped ones lie in resources/settlement; others are files.
#pragma once

#include "core/base/result.h"
#include "core/reconciliation/readers/common/charset.h"
#include "core/reconciliation/readers/common/date_rules.h"
#include "core/reconciliation/readers/common/number_rules.h"
#include "core/reconciliation/readers/common/settlement_line.h"

#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tekil::reconciliation {

enum class FileFormat : std::uint8_t { Csv, Camt, Mt940, Mt942, Bai2 };
std::string_view nameOf(FileFormat format);

// What a file proves of a payment: a transaction report has everything, a settlement only what was paid out.
enum class ReportKind : std::uint8_t { Transactions, Settlement, Statement };
std::string_view nameOf(ReportKind kind);

// What a column of a CSV file is.
enum class Role : std::uint8_t {
    Type,
    Direction,
    Gross,
    GrossDebit,
    GrossCredit,
    OriginalGross,
    Net,
    NetDebit,
    NetCredit,
    FeeDirection,
    Currency,
    OriginalCurrency,
    NetCurrency,
    FeeCurrency,
    EventAt,
    EventTime,
    EventZone,
    BookingDate,
    ValueDate,
    Status,
    Instalment,
    Instalments,
    Operation,
    Merchant,
    Provider,
    Original,
    Modification,
    Payout,
    Rrn,
    Arn,
    AuthCode,
    Terminal,
    AcquirerMerchant,
    Bank,
    EndToEnd,
    Card,
    Narrative,
    Balance,
    PayoutAmount,
    PayoutDate,
    Trace,
    Reserve,
    ReserveUntil,
    Deduction, // part of the fee where the net amount confirms it
    Remark, // counts as a status where it has a pending or refused word; otherwise checked like an unknown column
    Text, // free text, which a statement searches for payout references
};
inline constexpr std::size_t kRoles = 46;
std::string_view nameOf(Role role);

// Where the direction of money comes from; never from a word that the profile does not list.
enum class SignRule : std::uint8_t {
    Signed, // the number's own sign
    DebitCredit, // two columns of unsigned numbers
    Letter, // an unsigned number and a column with a debit or credit word
    Kind, // an unsigned number; refunds, chargebacks, fees and payouts are below zero
};

// What gross less net is, on a row that states no fee.
enum class Difference : std::uint8_t { Unstated, Fee, Reserve };

// A record that is no line: totals, the end, or something to leave out.
struct ControlRule {
    enum class Act : std::uint8_t { Total, End, Skip, Balance };
    enum class Field : std::uint8_t {
        Currency,
        Count,
        Gross,
        GrossCredit,
        GrossDebit,
        Fee,
        FeeCredit,
        FeeDebit,
        Net,
        Period
    };
    static constexpr std::size_t kFields = 10;

    Act act = Act::Skip;
    int cell = -1; // which cell is looked at; -1: the first that is not empty
    std::vector<std::string> equals; // folded words
    std::string prefix; // folded
    struct Place {
        int index = -1; // of the cell
        std::string column; // or the header's name, folded
    };
    std::array<Place, kFields> fields;
    bool ends = false; // it is also the file's end
};

inline constexpr int kMostTitleRows = 60;

struct Profile {
    std::string name, title;
    int version = 0; // of one that a person wrote into the database (profile_store.h)
    FileFormat format = FileFormat::Csv;
    ReportKind kind = ReportKind::Settlement;
    std::vector<Charset> charsets{Charset::Utf8};
    std::string zone = "UTC";
    std::string dayZone; // of the days that a file names, where they are of another one
    int cutOffMinute = 0; // of the local clock, when such a day begins

    std::string sheet; // of a workbook; empty: the only one that has this profile's header
    // Set while a workbook is read: cells are separated by commas, text is quoted, and an unquoted cell is a plain
    // decimal number or an ISO 8601 date or time, whatever formats the profile names.
    bool typedCells = false;
    // Set on the profiles of schema 27, which recompute the identity of lines that were imported then.
    bool asReleased = false;
    // Set while a file is read again whose dates have turned out to be month first.
    bool monthFirst = false;

    char separator = ',';
    bool quotes = true;
    int preamble = 0; // title rows that schema 27 allowed; every profile now allows kMostTitleRows
    bool detectFormats = false; // a spreadsheet may have changed the formats of numbers and dates
    std::string headerRecord; // record-typed files: the first cell of the header, and of lines
    std::string bodyRecord;
    bool paddedCells = false; // lines may have more cells than the header, all empty
    bool needsEnd = false; // without an end it is a part of a file

    NumberRules number;
    std::vector<std::string> dates;
    SignRule sign = SignRule::Signed;
    bool feeNegated = false; // costs stand below zero
    Difference difference = Difference::Unstated;
    std::optional<Currency> currency;
    std::map<std::string, std::string> currencyNames; // "TL" = "TRY"; in upper case
    std::array<std::vector<std::string>, kRoles> columns; // names of each role, folded, the first present counts
    std::vector<std::string> fees; // columns of costs, folded; those present are summed
    std::array<std::vector<std::string>, kRoles> labels; // `columns` as written, for messages
    std::set<std::string> exactNames; // of `columns` and `fees`, as exactName() gives them
    std::vector<std::string> feeRates; // columns that are ignored only beside a fee or a net amount, folded
    std::vector<std::string> localTimes; // columns whose zone the user chose for the export, folded
    std::vector<Role> required;
    std::vector<Role> oneOf; // a file with sales needs one of these columns
    std::vector<Role> firstFilled; // each row takes the first of the role's columns that is not empty
    bool hasIgnoreList = false; // false in profiles written before the key existed
    std::vector<std::string> ignored, ignoredPrefixes; // columns and title rows, folded
    std::vector<std::string> currencyLabels; // of title rows that give the file's currency, folded
    std::vector<Role> key; // references by which the source tells its lines apart; none: it has no such
    std::map<std::string, LineKind> kinds; // by the type's word, folded
    std::vector<std::pair<std::string, LineKind>> kindPrefixes; // "T11*": words that begin so, where none is equal
    std::optional<LineKind> otherKind; // of words that are not listed; none: the row is refused
    std::optional<LineKind> kindWithoutGross; // of a row that moves money but has no gross amount
    std::optional<LineKind> kindOfDispute; // of an adjustment that names a dispute
    std::map<LineKind, LineKind> reversedKinds; // for a row whose money goes against its kind's direction
    std::vector<std::string> debitWords, creditWords; // folded
    // Of a column "status", where the file has it: rows whose money moved, and rows that moved none. Folded.
    std::vector<std::string> bookedWords, refusedWords, pendingWords;
    std::map<std::string, int> zones; // abbreviation → offset in seconds
    std::vector<ControlRule> controls;

    bool payoutsBalance = false; // a payout is the sum of its lines
    std::int64_t roundingMinor = 0;
    bool itemRows = false; // a charge or a refund has one row per basket item
};

// Whether the profile ignores a column or a title row of this folded name.
bool ignores(const Profile& profile, const std::string& name);

// InvalidArgument, with the file's name and line, for everything that is not as resources/settlement/README.md says.
Result<Profile> readProfile(const std::string& toml, const std::string& name);

// "23:00" as minutes of a day.
std::optional<int> readCutOff(std::string_view text);

// The shipped ones, by name.
const std::vector<Profile>& shippedProfiles();
const Profile* shippedProfile(std::string_view name);

// The table profiles of release 0.1.0 (resources/settlement/schema27), with `asReleased` set. No import is read by
// them.
const std::vector<Profile>& schema27Profiles();

// The shipped ones' texts, by name.
std::vector<std::pair<std::string_view, std::string_view>> shippedTexts();

// A shipped one by its name, or one from a file that ends in .toml; InvalidArgument, with what there is. Where there is
// a database, profile_store.h finds those that stand in it, too.
Result<Profile> profileNamed(const std::string& name);

} // namespace tekil::reconciliation
