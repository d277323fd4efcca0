#include "core/messages/webhook_signature.h"

#include "core/base/check.h"
#include "core/base/digest.h"

#include <openssl/evp.h>
#include <openssl/rand.h>

#include <array>
#include <vector>

namespace tekil::messages {

namespace {

std::string base64(std::span<const std::uint8_t> bytes)
{
    std::vector<std::uint8_t> text(((bytes.size() + 2) / 3 * 4) + 1);
    const int length = EVP_EncodeBlock(text.data(), bytes.data(), static_cast<int>(bytes.size()));
    return {text.begin(), text.begin() + length};
}

} // namespace

std::string newWebhookSecret()
{
    std::array<std::uint8_t, 32> bytes{};
    TEKIL_CHECK(RAND_bytes(bytes.data(), static_cast<int>(bytes.size())) == 1);
    return {bytes.begin(), bytes.end()};
}

std::string secretText(std::string_view secret)
{
    return "whsec_" + base64(std::vector<std::uint8_t>(secret.begin(), secret.end()));
}

std::string signWebhook(std::string_view id, std::int64_t timestamp, std::string_view body,
                        std::span<const std::string> secrets)
{
    const std::string content = std::string(id) + "." + std::to_string(timestamp) + "." + std::string(body);
    std::string header;
    for (const std::string& secret : secrets)
        header += (header.empty() ? "v1," : " v1,") + base64(hmacSha256(secret, content));
    return header;
}

} // namespace tekil::messages
