#include "core/base/sealed_box.h"

#include "core/base/digest.h"

#include <sodium.h>

#include <algorithm>

namespace tekil {

namespace {

constexpr std::string_view kMark{"\0sealed1", 8};
constexpr std::size_t kHeaderBytes = kMark.size() + crypto_box_PUBLICKEYBYTES;
constexpr std::size_t kShortestKey = 32;
constexpr std::string_view kTokenMark = "encrypted1:";
constexpr std::size_t kIdLength = 16;
constexpr std::size_t kTokenHeaderBytes = kTokenMark.size() + kIdLength + 1;
constexpr std::size_t kNonceBytes = crypto_secretbox_NONCEBYTES;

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
    Key key;
    key.publicHalf.resize(crypto_box_PUBLICKEYBYTES);
    key.privateHalf.resize(crypto_box_SECRETKEYBYTES);
    TEKIL_CHECK(crypto_box_seed_keypair(bytesOf(key.publicHalf), bytesOf(key.privateHalf), seed.data()) == 0);
    key.id = hex(key.publicHalf).substr(0, kIdLength);
    key.symmetric.resize(crypto_secretbox_KEYBYTES);
    TEKIL_CHECK(crypto_kdf_derive_from_key(bytesOf(key.symmetric), key.symmetric.size(), 1, "tekiltok", seed.data())
                == 0);
    SecretsKey made;
    made.m_keys.push_back(std::move(key));
    return made;
}

void SecretsKey::addOld(const SecretsKey& old)
{
    for (const Key& key : old.m_keys)
        if (std::ranges::count(m_keys, key.id, &Key::id) == 0)
            m_keys.push_back(key);
}

std::vector<std::string> SecretsKey::ids() const
{
    std::vector<std::string> all(m_keys.size());
    std::ranges::transform(m_keys, all.begin(), &Key::id);
    return all;
}

std::optional<std::string> SecretsKey::decrypt(std::string_view sealed) const
{
    if (!isSealed(sealed))
        return std::nullopt;
    const auto key = std::ranges::find(m_keys, sealed.substr(kMark.size(), crypto_box_PUBLICKEYBYTES),
                                       &Key::publicHalf);
    sealed.remove_prefix(kHeaderBytes);
    std::string secret(sealed.size() - crypto_box_SEALBYTES, '\0');
    if (key == m_keys.end()
        || crypto_box_seal_open(bytesOf(secret), constBytesOf(sealed), sealed.size(), constBytesOf(key->publicHalf),
                                constBytesOf(key->privateHalf))
               != 0)
        return std::nullopt;
    return secret;
}

std::string SecretsKey::encryptToken(std::string_view token) const
{
    const Key& key = m_keys.front();
    std::string box(kNonceBytes + crypto_secretbox_MACBYTES + token.size(), '\0');
    randombytes_buf(box.data(), kNonceBytes);
    TEKIL_CHECK(crypto_secretbox_easy(bytesOf(box) + kNonceBytes, constBytesOf(token), token.size(), bytesOf(box),
                                      constBytesOf(key.symmetric))
                == 0);
    return std::string(kTokenMark) + key.id + ":" + base64(box);
}

std::optional<std::string> SecretsKey::decryptToken(std::string_view encrypted) const
{
    if (!encrypted.starts_with(kTokenMark) || encrypted.size() <= kTokenHeaderBytes)
        return std::nullopt;
    const auto key = std::ranges::find(m_keys, encrypted.substr(kTokenMark.size(), kIdLength), &Key::id);
    encrypted.remove_prefix(kTokenHeaderBytes);
    std::string box(encrypted.size(), '\0');
    std::size_t size = 0;
    if (key == m_keys.end()
        || sodium_base642bin(bytesOf(box), box.size(), encrypted.data(), encrypted.size(), nullptr, &size, nullptr,
                             sodium_base64_VARIANT_ORIGINAL)
               != 0
        || size < kNonceBytes + crypto_secretbox_MACBYTES)
        return std::nullopt;
    std::string token(size - kNonceBytes - crypto_secretbox_MACBYTES, '\0');
    if (crypto_secretbox_open_easy(bytesOf(token), bytesOf(box) + kNonceBytes, size - kNonceBytes, bytesOf(box),
                                   constBytesOf(key->symmetric))
        != 0)
        return std::nullopt;
    return token;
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

std::optional<std::string> openToken(std::string_view stored, const std::optional<SecretsKey>& key)
{
    if (!stored.starts_with(kTokenMark))
        return std::string(stored);
    return key ? key->decryptToken(stored) : std::nullopt;
}

} // namespace tekil
