#include "core/providers/event_signature.h"

#include "core/base/digest.h"

#include <charconv>
#include <optional>
#include <vector>

namespace tekil::providers {

namespace {

std::string codeOf(std::string_view time, std::string_view body, std::string_view secret)
{
    return hex(hmacSha256(secret, std::string(time) + "." + std::string(body)));
}

} // namespace

SignatureCheck checkSignature(std::string_view header, std::string_view body, std::string_view secret,
                              std::chrono::seconds now, OtherSchemes others)
{
    std::optional<std::string_view> time;
    std::vector<std::string_view> codes;
    while (!header.empty()) {
        const std::string_view part = header.substr(0, header.find(','));
        header.remove_prefix(std::min(part.size() + 1, header.size()));
        if (part.starts_with("t=") && !time)
            time = part.substr(2);
        else if (part.starts_with("v1="))
            codes.push_back(part.substr(3));
        else if (others == OtherSchemes::Refused)
            return SignatureCheck::Malformed;
    }
    std::int64_t seconds = 0;
    if (!time || codes.empty())
        return SignatureCheck::Malformed;
    const auto [stop, error] = std::from_chars(time->data(), time->data() + time->size(), seconds);
    if (error != std::errc() || stop != time->data() + time->size() || seconds < 0 || seconds > 99'999'999'999)
        return SignatureCheck::Malformed;
    const std::string wanted = codeOf(*time, body, secret);
    bool good = false;
    for (const std::string_view code : codes)
        good = sameInConstantTime(code, wanted) || good;
    if (!good)
        return SignatureCheck::Wrong;
    const auto age = now - std::chrono::seconds(seconds);
    return age <= kSignatureTolerance && -age <= kSignatureTolerance ? SignatureCheck::Good : SignatureCheck::Stale;
}

std::string signatureOf(std::string_view body, std::string_view secret, std::chrono::seconds at)
{
    const std::string time = std::to_string(at.count());
    return "t=" + time + ",v1=" + codeOf(time, body, secret);
}

} // namespace tekil::providers
