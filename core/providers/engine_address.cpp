#include "core/providers/engine_address.h"

#include <array>
#include <ifaddrs.h>
#include <memory>
#include <net/if.h>
#include <netdb.h>

namespace tekil::providers {

namespace {

std::string findAddress()
{
    ifaddrs* first = nullptr;
    const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> list(getifaddrs(&first) == 0 ? first : nullptr, freeifaddrs);
    std::array<char, NI_MAXHOST> text{};
    for (const ifaddrs* each = list.get(); each != nullptr; each = each->ifa_next)
        if (each->ifa_addr != nullptr && each->ifa_addr->sa_family == AF_INET
            && (each->ifa_flags & (IFF_UP | IFF_LOOPBACK)) == IFF_UP
            && getnameinfo(each->ifa_addr, sizeof(sockaddr_in), text.data(), text.size(), nullptr, 0, NI_NUMERICHOST)
                   == 0)
            return text.data();
    return "127.0.0.1";
}

} // namespace

const std::string& engineAddress()
{
    static const std::string address = findAddress();
    return address;
}

} // namespace tekil::providers
