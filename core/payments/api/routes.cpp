#include "core/payments/api/routes.h"

#include "core/payments/api/handlers.h"

#include <array>

namespace tekil::api {

namespace {

constexpr bool kPublic = true, kRepeatable = true;

constexpr auto kRoutes = std::to_array<Route>({
    {"GET", "/payments", findPayment},
    {"POST", "/payments", createPayment},
    {"GET", "/payments/{operationId}", getPayment},
    {"POST", "/payments/{operationId}/capture", capturePayment},
    {"POST", "/payments/{operationId}/cancel", cancelPayment},
    {"GET", "/payments/{operationId}/refunds", listRefunds},
    {"POST", "/payments/{operationId}/refunds", createRefund},
    {"GET", "/payments/{operationId}/refunds/{refundId}", getRefund},
    {"GET", "/operations", findOperation},
    {"GET", "/accounts", listBalances},
    {"POST", "/accounts", createAccount},
    {"GET", "/accounts/{accountId}", getAccount},
    {"GET", "/accounts/{accountId}/entries", listEntries},
    {"GET", "/balances", listBalances},
    {"GET", "/reports/period", getPeriodReport},
    {"GET", "/refunds", search},
    {"GET", "/transfers", search},
    {"GET", "/withdrawals", search},
    {"GET", "/disputes", search},
    {"GET", "/disputes/{disputeId}", getDispute},
    {"POST", "/transfers", createTransfer},
    {"GET", "/transfers/{transferId}", getTransfer},
    {"POST", "/withdrawals", createWithdrawal},
    {"GET", "/withdrawals/{withdrawalId}", getWithdrawal},
    {"GET", "/events", listEvents},
    {"POST", "/events/test", sendTestEvent, !kPublic, kRepeatable},
    {"GET", "/events/{eventId}", getEvent},
    {"POST", "/events/{eventId}/resend", resendEvent, !kPublic, kRepeatable},
    {"GET", "/openapi.json", getDescription, kPublic},
    {"GET", "/problems", listProblems, kPublic},
    {"GET", "/problems/{name}", getProblem, kPublic},
});

// Removes the first slash and its segment from the path, and returns the segment.
std::string_view takeSegment(std::string_view& path)
{
    const std::string_view segment = path.substr(1, path.find('/', 1) - 1);
    path.remove_prefix(segment.size() + 1);
    return segment;
}

bool matches(std::string_view pattern, std::string_view path)
{
    while (!pattern.empty() && path.starts_with('/')) {
        const std::string_view expected = takeSegment(pattern);
        if (takeSegment(path) != expected && !expected.starts_with('{'))
            return false;
    }
    return pattern.empty() && path.empty();
}

} // namespace

std::span<const Route> routes()
{
    return kRoutes;
}

const Route* findRoute(std::string_view method, std::string_view path)
{
    for (const Route& route : kRoutes)
        if (route.method == (method == "HEAD" ? "GET" : method) && matches(route.path, path))
            return &route;
    return nullptr;
}

std::string allowedMethods(std::string_view path)
{
    std::string allowed;
    for (const Route& route : kRoutes)
        if (matches(route.path, path))
            allowed.append(allowed.empty() ? "" : ", ").append(route.method == "GET" ? "GET, HEAD" : route.method);
    return allowed;
}

std::string_view pathParameter(const Route& route, std::string_view path, std::string_view parameter)
{
    TEKIL_CHECK(route.path.find(parameter) != std::string_view::npos);
    for (std::string_view pattern = route.path; takeSegment(pattern) != parameter;)
        takeSegment(path);
    return takeSegment(path);
}

} // namespace tekil::api
