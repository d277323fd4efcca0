// The kinds of provider operation. Code that depends on the kind switches over it without a default, so a new kind
// does not compile until every such place handles it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string_view>

namespace tekil {

enum class OperationKind : std::uint8_t { Charge, Refund, Authorization, Checkout, Capture, Cancellation, Withdrawal };

inline constexpr std::array kOperationKinds{
    OperationKind::Charge,  OperationKind::Refund,       OperationKind::Authorization, OperationKind::Checkout,
    OperationKind::Capture, OperationKind::Cancellation, OperationKind::Withdrawal};

// Whether it is the first of a payment's several steps. The provider may report on its hold or page long afterwards.
constexpr bool startsStages(OperationKind kind)
{
    return kind == OperationKind::Authorization || kind == OperationKind::Checkout;
}

// Whether the provider's ids for it are ids of its payment's charge.
constexpr bool isPartOfCharge(OperationKind kind)
{
    return kind != OperationKind::Refund && kind != OperationKind::Withdrawal;
}

// As in tekil.idempotency_record.kind.
constexpr std::string_view nameOf(OperationKind kind)
{
    switch (kind) {
    case OperationKind::Charge: return "payment";
    case OperationKind::Refund: return "refund";
    case OperationKind::Authorization: return "authorization";
    case OperationKind::Checkout: return "checkout";
    case OperationKind::Capture: return "capture";
    case OperationKind::Cancellation: return "cancellation";
    case OperationKind::Withdrawal: return "withdrawal";
    }
    return "";
}

constexpr std::optional<OperationKind> operationKindFromName(std::string_view name)
{
    for (const OperationKind kind : kOperationKinds)
        if (nameOf(kind) == name)
            return kind;
    return std::nullopt;
}

} // namespace tekil
