// The ranges follow IANA's special-purpose address registries.
#include "core/payments/outbox/address_policy.h"

#include "core/http/url/url.h"

#include <arpa/inet.h>
#include <strings.h>

#include <algorithm>
#include <array>
#include <span>

namespace tekil::messages {

namespace {

using Bytes = std::array<std::uint8_t, 16>;

struct Range {
    Bytes prefix;
    std::size_t bits;
};

constexpr auto kPrivateV4 = std::to_array<Range>({{{0}, 8},
                                                  {{10}, 8},
                                                  {{100, 64}, 10},
                                                  {{127}, 8},
                                                  {{168, 63, 129, 16}, 32}, // Azure's host services
                                                  {{169, 254}, 16},
                                                  {{172, 16}, 12},
                                                  {{192, 0, 0}, 24},
                                                  {{192, 0, 2}, 24},
                                                  {{192, 88, 99}, 24},
                                                  {{192, 168}, 16},
                                                  {{198, 18}, 15},
                                                  {{198, 51, 100}, 24},
                                                  {{203, 0, 113}, 24},
                                                  {{224}, 3}});
// IPv4-mapped and NAT64: the last four bytes decide.
constexpr auto kEmbedsV4 = std::to_array<Range>(
    {{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff}, 96}, {{0, 0x64, 0xff, 0x9b}, 96}});
constexpr auto kGlobalV6 = std::to_array<Range>({{{0x20}, 3}});
// Protocol assignments with Teredo, documentation (twice) and 6to4.
constexpr auto kSpecialV6 = std::to_array<Range>(
    {{{0x20, 0x01}, 23}, {{0x20, 0x01, 0x0d, 0xb8}, 32}, {{0x3f, 0xff}, 20}, {{0x20, 0x02}, 16}});

bool isIn(std::span<const std::uint8_t> address, std::span<const Range> ranges)
{
    return std::ranges::any_of(ranges, [address](const Range& range) {
        for (std::size_t bit = 0; bit < range.bits; ++bit)
            if (((address[bit / 8] ^ range.prefix[bit / 8]) & (0x80 >> bit % 8)) != 0)
                return false;
        return true;
    });
}

} // namespace

AddressKind classifyAddress(const std::string& text)
{
    Bytes address{};
    bool isPublic = false;
    if (inet_pton(AF_INET, text.c_str(), address.data()) == 1)
        isPublic = !isIn(address, kPrivateV4);
    else if (inet_pton(AF_INET6, text.c_str(), address.data()) != 1)
        return AddressKind::NotAnAddress;
    else if (isIn(address, kEmbedsV4))
        isPublic = !isIn(std::span(address).last(4), kPrivateV4);
    else
        isPublic = isIn(address, kGlobalV6) && !isIn(address, kSpecialV6);
    return isPublic ? AddressKind::Public : AddressKind::Private;
}

bool isLoopback(const std::string& text)
{
    Bytes address{};
    if (inet_pton(AF_INET, text.c_str(), address.data()) == 1)
        return address[0] == 127;
    return inet_pton(AF_INET6, text.c_str(), address.data()) == 1
           && address == Bytes{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1};
}

bool isLoopbackUrl(const std::string& text)
{
    const auto parts = url::parse(text, url::Mode::Request);
    return parts && (strcasecmp(parts->host.c_str(), "localhost") == 0 || isLoopback(parts->host));
}

} // namespace tekil::messages
