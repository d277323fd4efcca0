#include "core/api/target.h"

#include <vector>

namespace tekil::api {

using enum Target::Kind;

Target targetOf(std::string_view path)
{
    std::vector<std::string> parts;
    while (path.starts_with('/')) {
        path.remove_prefix(1);
        path.remove_prefix(parts.emplace_back(path.substr(0, path.find('/'))).size());
    }
    if (!parts.empty() && parts[0] == "disputes")
        return parts.size() == 1 ? Target{Disputes} : parts.size() == 2 ? Target{Dispute, parts[1]} : Target();
    const bool isPayment = !parts.empty() && parts[0] == "payments";
    if (!isPayment && (parts.empty() || parts[0] != "accounts"))
        return {};
    if (parts.size() == 1)
        return {isPayment ? Payments : Accounts};
    if (parts.size() == 2)
        return {isPayment ? Payment : Account, parts[1]};
    if (parts[2] != (isPayment ? "refunds" : "entries"))
        return {};
    if (parts.size() == 3)
        return {isPayment ? Refunds : Entries, parts[1]};
    return isPayment && parts.size() == 4 ? Target{Refund, parts[1], parts[3]} : Target();
}

std::string_view allowedFor(Target::Kind kind)
{
    return kind == Accounts ? "POST" : kind == Payments || kind == Refunds ? "GET, HEAD, POST" : "GET, HEAD";
}

} // namespace tekil::api
