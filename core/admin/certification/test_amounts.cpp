#include "core/admin/certification/test_amounts.h"

#include "core/providers/adapters.h"

#include <cmath>

namespace tekil::certify {

Money awkwardAmount(Money from, std::string_view adapterName)
{
    const double scale = std::pow(10, from.currency().exponent());
    const auto unit = static_cast<std::int64_t>(scale);
    Money best = from;
    for (std::int64_t minor = from.minor(); minor < from.minor() + unit; ++minor) {
        const Money amount(minor, from.currency());
        if (minor % unit == 0
            || !providers::checkSubject(adapterName,
                                        {.kind = OperationKind::Refund, .operationId = {}, .amount = amount}))
            continue;
        if (static_cast<std::int64_t>(static_cast<double>(minor) / scale * scale) != minor)
            return amount;
        best = amount;
    }
    return best;
}

} // namespace tekil::certify
