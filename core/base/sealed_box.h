// Encrypts secrets for a key that lies outside the database (libsodium's sealed boxes). Encrypting needs only the
// public half, so a console can store a secret that only engines can read.
// The format is "\0sealed1", the 32 bytes of the public key, then the box.
#pragma once

#include "core/base/result.h"

#include <string>
#include <string_view>

namespace tekil {

class SecretsKey {
public:
    // From a key file's content: at least 32 random bytes or characters. InvalidArgument.
    static Result<SecretsKey> fromText(std::string_view text);

    const std::string& publicKey() const { return m_public; } // 32 bytes
    std::optional<std::string> decrypt(std::string_view sealed) const; // nothing if it is for another key, or damaged

private:
    SecretsKey() = default;
    std::string m_public, m_private;
};

// InvalidArgument: that is no public key.
Result<std::string> sealSecret(std::string_view secret, std::string_view publicKey);
bool isSealed(std::string_view stored);
// A stored value in clear text, whether or not it was encrypted. Nothing if this key cannot decrypt it.
std::optional<std::string> openSecret(std::string_view stored, const std::optional<SecretsKey>& key);

} // namespace tekil
