// Secrets and signatures in the Standard Webhooks 1.0 format.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace tekil::messages {

std::string newWebhookSecret();                  // 32 random bytes
std::string secretText(std::string_view secret); // "whsec_" and base64

// The value of the webhook-signature header: one signature for each secret.
std::string signWebhook(std::string_view id, std::int64_t timestamp, std::string_view body,
                        std::span<const std::string> secrets);

} // namespace tekil::messages
