#include "core/reconciliation/readers/row_amounts.h"

#include "core/reconciliation/folded_text.h"
#include "core/reconciliation/reasons.h"

#include <algorithm>

namespace tekil::reconciliation {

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
    if (isBlank(cellAt(record.cells, column)) || isBlank(m_columns.of(Role::OriginalCurrency, record.cells))
        || !line.gross || !isOfCustomer(line.kind))
        return {};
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

// Gross less fee is net, wherever a row has all three in one currency.
Result<void> RowAmounts::checkArithmetic(const CsvRecord& record, SettlementLine& line)
{
    if (!line.gross || !line.fee || !line.net || !(line.gross->currency() == line.net->currency())
        || !(line.fee->currency() == line.net->currency()))
        return {};
    const auto holdsWith = [&](const Money& fee) {
        const auto net = line.gross->minus(fee);
        const auto off = net ? net->minus(*line.net) : net;
        return off && off->minor() >= -m_profile.roundingMinor && off->minor() <= m_profile.roundingMinor;
    };
    if (holdsWith(*line.fee))
        return {};
    // In a file without signs, the net amount shows whether a refund's commission is charged or returned.
    const bool isOpen = m_profile.sign != SignRule::Signed && m_profile.sign != SignRule::DebitCredit
                        && !m_columns.has(Role::FeeDirection) && (line.gross->minor() < 0 || line.fee->minor() < 0);
    if (const auto turned = Money(0, line.fee->currency()).minus(*line.fee); isOpen && turned && holdsWith(*turned)) {
        line.fee = *turned;
        for (CellAmount& cell : m_read)
            if (std::ranges::find(m_columns.fees(), cell.column) != m_columns.fees().end())
                cell.withSign = -cell.withSign;
        return {};
    }
    const Role net = m_columns.has(Role::Net) ? Role::Net : line.net->minor() < 0 ? Role::NetDebit : Role::NetCredit;
    return m_cells.wrong(m_columns.indexOf(net, record.cells),
                         reason("net_mismatch", line.gross->decimal(), line.fee->decimal(), line.net->decimal()));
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
    const auto gross = hasTwo ? readTwoColumns(record, Role::GrossDebit, Role::GrossCredit, *currency, nullptr)
                              : readOneColumn(record, Role::Gross, *currency, line, nullptr);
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
    return checkArithmetic(record, line);
}

} // namespace tekil::reconciliation
