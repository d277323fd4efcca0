#include "core/reconciliation/readers/common/settlement_line.h"

#include <array>
#include <utility>

namespace tekil::reconciliation {

namespace {

constexpr std::array kNames{
    std::pair{LineKind::Sale, std::string_view("sale")},
    std::pair{LineKind::CaptureReversal, std::string_view("capture_reversal")},
    std::pair{LineKind::Refund, std::string_view("refund")},
    std::pair{LineKind::RefundReversal, std::string_view("refund_reversal")},
    std::pair{LineKind::Void, std::string_view("void")},
    std::pair{LineKind::Chargeback, std::string_view("chargeback")},
    std::pair{LineKind::ChargebackReversal, std::string_view("chargeback_reversal")},
    std::pair{LineKind::Fee, std::string_view("fee")},
    std::pair{LineKind::Tax, std::string_view("tax")},
    std::pair{LineKind::Adjustment, std::string_view("adjustment")},
    std::pair{LineKind::Reserve, std::string_view("reserve")},
    std::pair{LineKind::Conversion, std::string_view("conversion")},
    std::pair{LineKind::Payout, std::string_view("payout")},
    std::pair{LineKind::Withdrawal, std::string_view("withdrawal")},
    std::pair{LineKind::WithdrawalReturn, std::string_view("withdrawal_return")},
    std::pair{LineKind::Entry, std::string_view("entry")},
};

} // namespace

std::string_view nameOf(LineKind kind)
{
    for (const auto& [known, name] : kNames)
        if (known == kind)
            return name;
    return "";
}

std::optional<LineKind> lineKindOf(std::string_view name)
{
    for (const auto& [kind, known] : kNames)
        if (known == name)
            return kind;
    return std::nullopt;
}

const std::optional<Money>& moneyOf(const SettlementLine& line)
{
    return line.gross ? line.gross : line.net;
}

} // namespace tekil::reconciliation
