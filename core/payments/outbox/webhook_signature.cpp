#include "core/payments/outbox/webhook_signature.h"

#include "core/base/check.h"
#include "core/base/digest.h"

#include <openssl/rand.h>

#include <array>

namespace tekil::messages {

std::string newWebhookSecret()
{
    std::array<std::uint8_t, 32> bytes{};
    TEKIL_CHECK(RAND_bytes(bytes.data(), static_cast<int>(bytes.size())) == 1);
    return {bytes.begin(), bytes.end()};
}

std::string secretText(std::string_view secret)
{
    return "whsec_" + base64(secret);
}

std::string signWebhook(std::string_view id, std::int64_t timestamp, std::string_view body,
                        std::span<const std::string> secrets)
{
    const std::string content = std::string(id) + "." + std::to_string(timestamp) + "." + std::string(body);
    std::string header;
    for (const std::string& secret : secrets) {
        const Sha256 code = hmacSha256(secret, content);
        header += (header.empty() ? "v1," : " v1,") + base64(std::string(code.begin(), code.end()));
    }
    return header;
}

} // namespace tekil::messages
