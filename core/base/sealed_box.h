// Encrypts values with a key that lies outside the database, through libsodium.
// A secret is a sealed box. Encrypting it needs only the public half, so a console can store what only engines can
// read. Its format is "\0sealed1", the 32 bytes of the public key, then the box.
// Card tokens are too frequent for that, and get a symmetric cipher. Their format is the text "encrypted1:", the key's
// id, ":", then the nonce and the secret box in base64.
#pragma once

#include "core/base/result.h"

#include <string>
#include <string_view>
#include <vector>

namespace tekil {

// The current key, and any old ones, which only decrypt.
class SecretsKey {
public:
    // From a key file's content: at least 32 random bytes or characters. InvalidArgument.
    static Result<SecretsKey> fromText(std::string_view text);
    void addOld(const SecretsKey& old);

    const std::string& publicKey() const { return m_keys.front().publicHalf; } // 32 bytes
    std::vector<std::string> ids() const; // 16 hex digits each, the current key's first
    // These give nothing if the value is for another key, or damaged.
    std::optional<std::string> decrypt(std::string_view sealed) const;
    std::optional<std::string> decryptToken(std::string_view encrypted) const;
    std::string encryptToken(std::string_view token) const;

private:
    struct Key {
        std::string id, publicHalf, privateHalf, symmetric;
    };

    SecretsKey() = default;
    std::vector<Key> m_keys;
};

// InvalidArgument: that is no public key.
Result<std::string> sealSecret(std::string_view secret, std::string_view publicKey);
bool isSealed(std::string_view stored);
// A stored value in clear text, whether or not it was encrypted. Nothing if this key cannot decrypt it.
std::optional<std::string> openSecret(std::string_view stored, const std::optional<SecretsKey>& key);
std::optional<std::string> openToken(std::string_view stored, const std::optional<SecretsKey>& key);

} // namespace tekil
