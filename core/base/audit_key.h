// The key that signs seals (Ed25519), and the public keys that they are checked with; PEM, as OpenSSL's programs have
// it.
#pragma once

#include "core/base/result.h"

#include <map>
#include <memory>
#include <string>
#include <string_view>

struct evp_pkey_st;

namespace tekil::audit {

class SigningKey {
public:
    static SigningKey make();
    // InvalidArgument: no private Ed25519 key.
    static Result<SigningKey> fromPem(std::string_view pem);

    std::string privatePem() const;
    std::string publicPem() const;
    const std::string& id() const { return m_id; } // the first 16 hex digits of SHA-256 of the public key
    std::string sign(std::string_view text) const; // 64 bytes

private:
    explicit SigningKey(std::shared_ptr<evp_pkey_st> key);

    std::shared_ptr<evp_pkey_st> m_key;
    std::string m_id;
};

class PublicKeys {
public:
    // Takes every public key in the text. InvalidArgument: there is none, or one is no Ed25519 key.
    Result<void> add(std::string_view pem);
    bool isEmpty() const { return m_keys.empty(); }
    bool has(const std::string& id) const { return m_keys.contains(id); }
    // False where there is no such key.
    bool verifies(const std::string& id, std::string_view text, std::string_view signature) const;
    std::string pem() const;

private:
    std::map<std::string, std::shared_ptr<evp_pkey_st>> m_keys;
};

} // namespace tekil::audit
