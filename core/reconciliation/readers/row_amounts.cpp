#include "core/reconciliation/readers/row_amounts.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"

#include <algorithm>

namespace tekil::reconciliation {

namespace {

// Gross less net and `part`.
Result<Money> gapAfter(const SettlementLine& line, const Money& part)
{
    const auto gap = line.gross.value().minus(line.net.value());
    return gap ? gap->minus(part) : gap;
}

// Sets the fee if it leaves no gap, or only the reserve. A reserve that the net amount still includes is dropped.
bool applyFee(SettlementLine& line, const Money& fee, std::int64_t roundingMinor)
{
    const auto gap = gapAfter(line, fee);
    const auto isAbout = [&](std::int64_t minor) {
        const auto off = gap ? gap->minus(Money(minor, fee.currency())) : gap;
        return off && off->minor() >= -roundingMinor && off->minor() <= roundingMinor;
    };
    if (line.reserveMinor != 0 && isAbout(line.reserveMinor))
        line.reserveMinor = gap->minor();
    else if (isAbout(0))
        line.reserveMinor = 0;
    else
        return false;
    line.fee = fee;
    return true;
}

// Without a stated fee, the net amount may lack a fee or a reserve. A net amount of zero may only mean "not paid out
// yet", and a positive one beside a negative gross amount has lost its sign.
void takeDifference(SettlementLine& line, Difference difference)
{
    const Money gross = line.gross.value(), net = line.net.value();
    if (line.kind == LineKind::Entry || line.kind == LineKind::Payout || gross.minor() == 0
        || (net.minor() == 0 && line.reserveMinor == 0) || (gross.minor() < 0 && net.minor() > 0))
        return;
    auto fee = gapAfter(line, Money(line.reserveMinor, net.currency()));
    if (fee && gross.minor() > 0 ? fee->minor() < 0 : gross == net) { // the net amount still includes the reserve
        line.reserveMinor = 0;
        fee = gross.minus(net);
    }
    if (!fee || fee->minor() == 0)
        return;
    if (difference == Difference::Reserve && isOfCustomer(line.kind)) {
        if (const auto withheld = gross.minus(net))
            line.reserveMinor = withheld->minor();
        return;
    }
    line.fee = *fee;
    line.isFeeDerived = true;
    line.isFeeAssumed = difference != Difference::Fee;
}

// The columns of the first combination of cells that `fits` when added to the fee, in the fee's direction.
template <class Fits>
std::vector<int> findAddends(const Money& fee, const std::vector<CellAmount>& cells, const Fits& fits)
{
    const int sign = fee.minor() < 0 ? -1 : 1;
    std::vector<int> columns;
    for (unsigned chosen = 1; chosen < 1U << cells.size(); ++chosen) {
        Result<Money> sum = fee;
        columns.clear();
        for (std::size_t i = 0; sum && i < cells.size(); ++i)
            if ((chosen >> i & 1U) != 0) {
                sum = sum->plus(Money(sign * cells[i].withSign, fee.currency()));
                columns.push_back(cells[i].column);
            }
        if (sum && fits(*sum))
            return columns;
    }
    return {};
}

} // namespace

bool isOutgoing(LineKind kind)
{
    switch (kind) {
    case LineKind::Sale:
    case LineKind::RefundReversal:
    case LineKind::ChargebackReversal:
    case LineKind::Adjustment:
    case LineKind::Conversion:
    case LineKind::WithdrawalReturn:
    case LineKind::Entry: return false;
    case LineKind::CaptureReversal:
    case LineKind::Refund:
    case LineKind::Void:
    case LineKind::Chargeback:
    case LineKind::Fee:
    case LineKind::Tax:
    case LineKind::Reserve:
    case LineKind::Withdrawal:
    case LineKind::Payout: return true;
    }
    return false;
}

bool isOfCustomer(LineKind kind)
{
    switch (kind) {
    case LineKind::Sale:
    case LineKind::CaptureReversal:
    case LineKind::Refund:
    case LineKind::RefundReversal:
    case LineKind::Void:
    case LineKind::Chargeback:
    case LineKind::ChargebackReversal: return true;
    case LineKind::Fee:
    case LineKind::Tax:
    case LineKind::Adjustment:
    case LineKind::Reserve:
    case LineKind::Conversion:
    case LineKind::Payout:
    case LineKind::Withdrawal:
    case LineKind::WithdrawalReturn:
    case LineKind::Entry: return false;
    }
    return false;
}

Result<Currency> RowAmounts::currencyAt(Role role, const CsvRecord& record, Currency otherwise) const
{
    const int column = m_columns.indexOf(role, record.cells);
    const std::string_view text = cellAt(record.cells, column);
    if (isBlank(text))
        return otherwise;
    auto currency = m_cells.currencyOf(text);
    return currency ? currency : m_cells.wrong(column, reasonOf(currency.error()));
}

Result<int> RowAmounts::signOf(Role direction, const CsvRecord& record) const
{
    const int column = m_columns.indexOf(direction, record.cells);
    const std::string_view text = cellAt(record.cells, column);
    const std::string word = wordOf(text);
    if (std::ranges::find(m_profile.creditWords, word) != m_profile.creditWords.end())
        return 1;
    if (std::ranges::find(m_profile.debitWords, word) != m_profile.debitWords.end())
        return -1;
    return m_cells.wrong(column, reason("direction_unknown", inQuotes(text)));
}

RowAmounts::Amount RowAmounts::readTwoColumns(const CsvRecord& record, Role debit, Role credit, Currency currency,
                                              std::int64_t* remainder)
{
    std::optional<Money> sum;
    for (const Role role : {debit, credit}) {
        const int column = m_columns.indexOf(role, record.cells);
        const std::string_view text = cellAt(record.cells, column);
        if (isBlank(text))
            continue;
        std::int64_t rest = 0;
        const auto amount = m_cells.amount(record, column, currency, remainder ? &rest : nullptr);
        if (!amount)
            return amount.error();
        const int written = amount->minor() < 0 ? -1 : 1;
        if (role == credit && written < 0)
            return m_cells.wrong(column, reason("credit_negative", inQuotes(text)));
        // Some banks write every debit with a minus. Among unsigned debits, a minus could mean a reversal.
        if (role == debit && amount->minor() != 0 && std::exchange(m_debitSign, written) == -written)
            return m_cells.wrong(column, reason("debit_signs_mixed", inQuotes(text)));
        if (sum && sum->minor() != 0 && amount->minor() != 0)
            return m_cells.wrong(column, reason("debit_and_credit", inQuotes(text)));
        const int sign = role == debit ? -written : 1;
        m_read.push_back({column, *amount, -amount->minor()});
        sum = Money((sum ? sum->minor() : 0) + sign * amount->minor(), currency);
        if (remainder)
            *remainder += sign * rest;
    }
    return sum;
}

// What a written amount is multiplied by.
Result<int> RowAmounts::signFor(const CsvRecord& record, Role role, std::int64_t written,
                                const SettlementLine& line) const
{
    int direction = isOutgoing(line.kind) ? -1 : 1;
    if (m_profile.sign == SignRule::Signed
        && (m_profile.asReleased || m_profile.debitWords.empty()
            || m_columns.of(Role::Direction, record.cells).empty()))
        return 1;
    if (m_profile.sign != SignRule::Kind) {
        const auto letter = signOf(Role::Direction, record);
        if (!letter)
            return letter;
        direction = *letter;
    }
    if (written >= 0 || (role == Role::Net && m_profile.asReleased))
        return direction;
    // A minus is right where it agrees with the row, and on a net amount that the costs have used up.
    const bool hasDirection = m_profile.sign != SignRule::Kind || isOfCustomer(line.kind);
    if (direction < 0 || role == Role::Net || !hasDirection)
        return 1;
    const int column = m_columns.indexOf(role, record.cells);
    return m_cells.wrong(column,
                         reason("amount_sign_contradicts", inQuotes(cellAt(record.cells, column)),
                                reason("line_kind", m_profile.sign == SignRule::Kind ? nameOf(line.kind) : "credit")));
}

RowAmounts::Amount RowAmounts::readOneColumn(const CsvRecord& record, Role role, Currency currency,
                                             const SettlementLine& line, std::int64_t* remainder)
{
    const int column = m_columns.indexOf(role, record.cells);
    if (isBlank(cellAt(record.cells, column)))
        return std::optional<Money>();
    const auto amount = m_cells.amount(record, column, currency, remainder);
    if (!amount)
        return amount.error();
    const auto sign = signFor(record, role, amount->minor(), line);
    if (!sign)
        return sign.error();
    if (remainder)
        *remainder *= *sign;
    m_read.push_back({column, *amount, *sign * amount->minor()});
    return std::optional(Money(*sign * amount->minor(), currency));
}

Result<void> RowAmounts::readFee(const CsvRecord& record, Currency currency, SettlementLine& line)
{
    const auto of = currencyAt(Role::FeeCurrency, record, currency);
    if (!of)
        return of.error();
    for (const int column : m_columns.fees()) {
        if (isBlank(cellAt(record.cells, column)))
            continue;
        std::int64_t rest = 0;
        const auto written = m_cells.amount(record, column, *of, &rest);
        if (!written)
            return written.error();
        int sign = m_profile.feeNegated ? -1 : 1;
        if (m_columns.has(Role::FeeDirection) && written->minor() != 0) {
            const auto letter = signOf(Role::FeeDirection, record);
            if (!letter)
                return letter.error();
            sign *= -*letter;
        }
        const Money part(sign * written->minor(), *of);
        const auto sum = line.fee ? line.fee->plus(part) : part;
        if (!sum)
            return m_cells.wrong(column, reasonOf(sum.error()));
        line.fee = *sum;
        m_read.push_back({column, *written, part.minor()});
    }
    return {};
}

// What the customer paid, as a charge or a refund gives it beside the money that it was settled in. It takes the sign
// of the gross amount.
Result<void> RowAmounts::readOriginal(const CsvRecord& record, SettlementLine& line)
{
    const int column = m_columns.indexOf(Role::OriginalGross, record.cells);
    if (!line.gross || !isOfCustomer(line.kind))
        return {};
    if (isBlank(cellAt(record.cells, column)) || isBlank(m_columns.of(Role::OriginalCurrency, record.cells))) {
        // A source may leave these cells empty on a dispute, so another export would not help.
        line.mayBeConverted = !m_profile.columns[static_cast<std::size_t>(Role::OriginalGross)].empty()
                              && (column < 0 || line.kind == LineKind::Sale);
        return {};
    }
    const auto currency = currencyAt(Role::OriginalCurrency, record, line.gross->currency());
    if (!currency)
        return currency.error();
    const auto amount = m_cells.amount(record, column, *currency);
    if (!amount)
        return amount.error();
    const bool isTurned = (amount->minor() < 0) != (line.gross->minor() < 0);
    const Money original(isTurned ? -amount->minor() : amount->minor(), *currency);
    if (!(original == *line.gross))
        line.original = original;
    return {};
}

// A reserve takes the sign of the gross amount: a sale adds to it, and a refund takes it back.
Result<void> RowAmounts::readReserve(const CsvRecord& record, Currency currency, SettlementLine& line)
{
    const int column = m_columns.indexOf(Role::Reserve, record.cells);
    if (isBlank(cellAt(record.cells, column)) || !moneyOf(line) || !isOfCustomer(line.kind))
        return {};
    std::int64_t rest = 0;
    const auto written = m_cells.amount(record, column, currency, &rest);
    if (!written)
        return written.error();
    line.reserveMinor = (written->minor() < 0) == (moneyOf(line).value().minor() < 0) ? written->minor()
                                                                                      : -written->minor();
    if (line.net || line.reserveMinor == 0)
        return {};
    const auto afterFee = line.gross.value().minus(line.fee.value_or(Money(0, currency)));
    if (const auto net = afterFee ? afterFee->minus(Money(line.reserveMinor, currency)) : afterFee) {
        line.net = *net;
        line.isNetDerived = true;
    }
    return {};
}

// The cells of these columns that hold an amount other than zero. `withSign` is its absolute value.
std::vector<CellAmount> RowAmounts::amountsIn(const CsvRecord& record, const std::vector<int>& columns,
                                              Currency currency)
{
    constexpr std::size_t kMostAmounts = 8; // every combination of them is tried
    std::vector<CellAmount> found;
    for (const int column : columns) {
        if (found.size() == kMostAmounts || !hasDigit(cellAt(record.cells, column)))
            continue;
        std::int64_t rest = 0;
        if (const auto amount = m_cells.amount(record, column, currency, &rest); amount && amount->minor() != 0)
            found.push_back({column, *amount, std::abs(amount->minor())});
    }
    return found;
}

// Sets the line's fee if it explains the net amount.
bool RowAmounts::acceptFee(SettlementLine& line, const Money& fee)
{
    const std::int64_t rounding = m_profile.roundingMinor + (line.itemRemainder.value_or(0) != 0 ? 1 : 0);
    if (applyFee(line, fee, rounding))
        return true;
    // In a file without signs, the net amount shows whether a refund's commission is charged or returned.
    const bool isOpen = m_profile.sign != SignRule::Signed && m_profile.sign != SignRule::DebitCredit
                        && !m_columns.has(Role::FeeDirection) && (line.gross.value().minor() < 0 || fee.minor() < 0);
    const auto turned = Money(0, fee.currency()).minus(fee);
    if (!isOpen || !turned || !applyFee(line, *turned, rounding))
        return false;
    for (CellAmount& cell : m_read)
        if (std::ranges::find(m_columns.fees(), cell.column) != m_columns.fees().end())
            cell.withSign = -cell.withSign;
    return true;
}

Error RowAmounts::netMismatch(const CsvRecord& record, const SettlementLine& line)
{
    const Money gross = line.gross.value(), fee = line.fee.value(), net = line.net.value();
    const Reason mismatch = reason("net_mismatch", gross.decimal(), fee.decimal(), net.decimal());
    std::vector<int> others = m_columns.all(Role::Deduction);
    others.insert(others.end(), m_columns.unknown().begin(), m_columns.unknown().end());
    SettlementLine trial = line;
    const auto fits = [&](const Money& sum) { return acceptFee(trial, sum); };
    Reason names;
    for (const int column : findAddends(fee, amountsIn(record, others, fee.currency()), fits)) {
        const Reason name = reasonOf(inQuotes(m_columns.nameAt(column)));
        names = names.empty() ? name : reason("list", names, name);
    }
    if (!names.empty())
        return m_cells.wrong(-1, reason("net_gap_in_column", mismatch, names));
    const Role role = m_columns.has(Role::Net) ? Role::Net : net.minor() < 0 ? Role::NetDebit : Role::NetCredit;
    return m_cells.wrong(m_columns.indexOf(role, record.cells), mismatch);
}

// Gross less fee and reserve is net, wherever a row has them in one currency.
Result<void> RowAmounts::checkArithmetic(const CsvRecord& record, SettlementLine& line)
{
    if (!line.gross || !line.net || !(line.gross->currency() == line.net->currency()))
        return {};
    if (!line.fee) {
        takeDifference(line, m_profile.difference);
        if (line.isFeeAssumed) {
            const Money none(0, line.net->currency());
            const auto isNamed = [&](const Money& sum) {
                return sum.minor() == line.fee->minor() || -sum.minor() == line.fee->minor();
            };
            const auto named = amountsIn(record, m_columns.all(Role::Deduction), none.currency());
            line.isFeeAssumed = findAddends(none, named, isNamed).empty();
        }
        return {};
    }
    const Money fee = *line.fee;
    if (!(fee.currency() == line.net->currency()) || acceptFee(line, fee))
        return {};
    const auto deductions = amountsIn(record, m_columns.all(Role::Deduction), fee.currency());
    if (!findAddends(fee, deductions, [&](const Money& sum) { return acceptFee(line, sum); }).empty())
        return {};
    return netMismatch(record, line);
}

Result<void> RowAmounts::read(const CsvRecord& record, SettlementLine& line)
{
    m_read.clear();
    const auto currency = m_cells.currency(record);
    if (!currency)
        return currency.error();
    const auto netCurrency = currencyAt(Role::NetCurrency, record, *currency);
    if (!netCurrency)
        return netCurrency.error();
    const bool hasTwo = m_profile.sign == SignRule::DebitCredit;
    const bool isItem = m_profile.itemRows && isOfCustomer(line.kind) && !line.refs.modification.empty();
    std::int64_t* remainder = isItem ? &line.itemRemainder.emplace(0) : nullptr;
    const auto gross = hasTwo ? readTwoColumns(record, Role::GrossDebit, Role::GrossCredit, *currency, remainder)
                              : readOneColumn(record, Role::Gross, *currency, line, remainder);
    if (!gross)
        return gross.error();
    const auto net = hasTwo ? readTwoColumns(record, Role::NetDebit, Role::NetCredit, *netCurrency, &line.netRemainder)
                            : readOneColumn(record, Role::Net, *netCurrency, line, &line.netRemainder);
    if (!net)
        return net.error();
    line.gross = *gross;
    line.net = *net;
    if (auto original = readOriginal(record, line); !original)
        return original;
    if (auto fee = readFee(record, *netCurrency, line); !fee)
        return fee;
    if (!line.gross && !line.net) {
        // A fee of its own may be in the column of costs alone.
        if (!line.fee || isOfCustomer(line.kind) || line.kind == LineKind::Payout || line.kind == LineKind::Entry)
            return m_cells.wrong(m_columns.indexOf(hasTwo ? Role::GrossCredit : Role::Gross, record.cells),
                                 reason("amount_missing"));
        line.gross = Money(0, line.fee->currency());
    }
    if (auto reserve = readReserve(record, *netCurrency, line); !reserve)
        return reserve;
    return checkArithmetic(record, line);
}

} // namespace tekil::reconciliation
