#include "core/providers/adapters.h"

#include "core/providers/generic/generic_adapter.h"
#include "core/providers/iyzico/iyzico_adapter.h"
#include "core/providers/stripe/stripe_adapter.h"

#include <algorithm>
#include <array>

namespace tekil::providers {

namespace {

bool internalSupports(OperationKind operation)
{
    switch (operation) {
    case OperationKind::Charge:
    case OperationKind::Refund:
    case OperationKind::Authorization:
    case OperationKind::Capture:
    case OperationKind::Cancellation: return true;
    case OperationKind::Checkout:
    case OperationKind::Withdrawal: return false;
    }
    return false;
}

bool takesFunds(const Kind& kind, const Subject& subject)
{
    switch (subject.kind) {
    case OperationKind::Charge:
    case OperationKind::Authorization:
        return kind.funds != (subject.method.empty() ? Kind::Funds::Token : Kind::Funds::Account);
    case OperationKind::Checkout:
    case OperationKind::Withdrawal:
    case OperationKind::Refund:
    case OperationKind::Capture:
    case OperationKind::Cancellation: return true;
    }
    return false;
}

// The adapter is null for the internal provider.
Result<void> checkWith(const Adapter* adapter, const Subject& subject)
{
    const Flow* flow = adapter ? adapter->findFlow(subject.kind) : nullptr;
    if (adapter ? flow == nullptr : !internalSupports(subject.kind))
        return Error{ErrorCode::RequestInvalid, "provider: does not support " + std::string(nameOf(subject.kind))};
    if (!takesFunds(adapter ? adapter->kind() : kInternal, subject))
        return Error{ErrorCode::RequestInvalid,
                     subject.method.empty() ? "paymentMethod: is missing; this provider takes only token payments"
                                            : "paymentMethod: an internal provider only spends accounts"};
    return flow ? flow->check(subject) : Result<void>();
}

} // namespace

// To add a provider, add its adapter here.
std::span<const Adapter* const> adapters()
{
    static const std::array all{&genericAdapter(Protocol::V1), &genericAdapter(Protocol::V2), &stripeAdapter(),
                                &iyzicoAdapter()};
    return all;
}

const Flow& Adapter::flowOf(const Subject& subject) const
{
    const Flow* flow = findFlow(subject.kind);
    TEKIL_CHECK(flow != nullptr);
    return *flow;
}

Result<void> Adapter::checkSecret(std::string_view secret) const
{
    constexpr std::size_t kLongestSecret = 4'096;
    if (secret.empty() || secret.size() > kLongestSecret
        || std::ranges::any_of(secret, [](char c) { return c <= ' ' || c > '~'; }))
        return Error{ErrorCode::InvalidArgument, "a secret is 1 to 4096 ASCII characters, without spaces"};
    return {};
}

const Adapter* findAdapter(std::string_view name)
{
    for (const Adapter* adapter : adapters())
        if (adapter->name() == name)
            return adapter;
    return nullptr;
}

std::vector<Kind> kinds()
{
    std::vector<Kind> all;
    for (const Adapter* adapter : adapters())
        if (adapter->name() == adapter->kind().name)
            all.push_back(adapter->kind());
    all.push_back(kInternal);
    return all;
}

Result<void> checkSubject(std::string_view kind, const Subject& subject)
{
    return checkWith(findAdapter(kind), subject);
}

std::string refusingKinds(const Subject& subject)
{
    std::string names(checkWith(nullptr, subject) ? "" : kInternal.name);
    for (const Adapter* adapter : adapters())
        if (!checkWith(adapter, subject))
            names.append(names.empty() ? "" : ",").append(adapter->name());
    return names;
}

} // namespace tekil::providers
