#include "core/base/sealed_box.h"

#include "core/base/digest.h"

#include <sodium.h>

namespace tekil {

namespace {

constexpr std::string_view kMark{"\0sealed1", 8};
constexpr std::size_t kHeaderBytes = kMark.size() + crypto_box_PUBLICKEYBYTES;
constexpr std::size_t kShortestKey = 32;

unsigned char* bytesOf(std::string& text)
{
    return reinterpret_cast<unsigned char*>(text.data());
}

const unsigned char* constBytesOf(std::string_view text)
{
    return reinterpret_cast<const unsigned char*>(text.data());
}

} // namespace

Result<SecretsKey> SecretsKey::fromText(std::string_view text)
{
    TEKIL_CHECK(sodium_init() >= 0);
    if (text.size() < kShortestKey)
        return Error{ErrorCode::InvalidArgument, "a secrets key has at least 32 bytes"};
    // An editor or a secret manager may add or drop the last line ending.
    const Sha256 seed = sha256(text.substr(0, text.find_last_not_of("\r\n") + 1));
    SecretsKey key;
    key.m_public.resize(crypto_box_PUBLICKEYBYTES);
    key.m_private.resize(crypto_box_SECRETKEYBYTES);
    TEKIL_CHECK(crypto_box_seed_keypair(bytesOf(key.m_public), bytesOf(key.m_private), seed.data()) == 0);
    return key;
}

std::optional<std::string> SecretsKey::decrypt(std::string_view sealed) const
{
    if (!isSealed(sealed))
        return std::nullopt;
    sealed.remove_prefix(kHeaderBytes);
    std::string secret(sealed.size() - crypto_box_SEALBYTES, '\0');
    if (crypto_box_seal_open(bytesOf(secret), constBytesOf(sealed), sealed.size(), constBytesOf(m_public),
                             constBytesOf(m_private))
        != 0)
        return std::nullopt;
    return secret;
}

Result<std::string> sealSecret(std::string_view secret, std::string_view publicKey)
{
    TEKIL_CHECK(sodium_init() >= 0);
    std::string box(secret.size() + crypto_box_SEALBYTES, '\0');
    if (publicKey.size() != crypto_box_PUBLICKEYBYTES
        || crypto_box_seal(bytesOf(box), constBytesOf(secret), secret.size(), constBytesOf(publicKey)) != 0)
        return Error{ErrorCode::InvalidArgument, "the public key for secrets is invalid"};
    return std::string(kMark) + std::string(publicKey) + box;
}

bool isSealed(std::string_view stored)
{
    return stored.starts_with(kMark) && stored.size() > kHeaderBytes + crypto_box_SEALBYTES;
}

std::optional<std::string> openSecret(std::string_view stored, const std::optional<SecretsKey>& key)
{
    if (!isSealed(stored))
        return std::string(stored);
    return key ? key->decrypt(stored) : std::nullopt;
}

} // namespace tekil
