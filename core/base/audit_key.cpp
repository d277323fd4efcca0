#include "core/base/audit_key.h"

#include "core/base/digest.h"

#include <openssl/evp.h>
#include <openssl/pem.h>

#include <array>

namespace tekil::audit {

namespace {

constexpr std::size_t kPublicBytes = 32;
constexpr std::size_t kSignatureBytes = 64;

using Bio = std::unique_ptr<BIO, decltype(&BIO_free)>;
using Context = std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)>;

const unsigned char* bytesOf(std::string_view text)
{
    return reinterpret_cast<const unsigned char*>(text.data());
}

std::shared_ptr<EVP_PKEY> owned(EVP_PKEY* key)
{
    return {key, EVP_PKEY_free};
}

// A key that asks for a pass phrase must not stop an engine.
int noPhrase(char*, int, int, void*)
{
    return -1;
}

Bio reading(std::string_view text)
{
    return {BIO_new_mem_buf(text.data(), static_cast<int>(text.size())), BIO_free};
}

std::string contentOf(const Bio& bio)
{
    char* data = nullptr;
    const long size = BIO_get_mem_data(bio.get(), &data);
    return {data, static_cast<std::size_t>(size)};
}

std::string publicPemOf(EVP_PKEY* key)
{
    const Bio out(BIO_new(BIO_s_mem()), BIO_free);
    TEKIL_CHECK(PEM_write_bio_PUBKEY(out.get(), key) == 1);
    return contentOf(out);
}

std::string idOf(EVP_PKEY* key)
{
    std::array<unsigned char, kPublicBytes> raw{};
    std::size_t size = raw.size();
    TEKIL_CHECK(EVP_PKEY_get_raw_public_key(key, raw.data(), &size) == 1 && size == raw.size());
    constexpr std::size_t kDigits = 16;
    return hex(sha256({reinterpret_cast<const char*>(raw.data()), raw.size()})).substr(0, kDigits);
}

} // namespace

SigningKey::SigningKey(std::shared_ptr<evp_pkey_st> key) : m_key(std::move(key)), m_id(idOf(m_key.get())) {}

SigningKey SigningKey::make()
{
    EVP_PKEY* const key = EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519");
    TEKIL_CHECK(key != nullptr);
    return SigningKey(owned(key));
}

Result<SigningKey> SigningKey::fromPem(std::string_view pem)
{
    const Bio in = reading(pem);
    auto key = owned(PEM_read_bio_PrivateKey(in.get(), nullptr, noPhrase, nullptr));
    if (!key || EVP_PKEY_get_id(key.get()) != EVP_PKEY_ED25519)
        return Error{ErrorCode::InvalidArgument, "holds no private Ed25519 key in PEM without a pass phrase"};
    return SigningKey(std::move(key));
}

std::string SigningKey::privatePem() const
{
    const Bio out(BIO_new(BIO_s_mem()), BIO_free);
    TEKIL_CHECK(PEM_write_bio_PrivateKey(out.get(), m_key.get(), nullptr, nullptr, 0, nullptr, nullptr) == 1);
    return contentOf(out);
}

std::string SigningKey::publicPem() const
{
    return publicPemOf(m_key.get());
}

std::string SigningKey::sign(std::string_view text) const
{
    const Context context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    std::array<unsigned char, kSignatureBytes> signature{};
    std::size_t size = signature.size();
    TEKIL_CHECK(EVP_DigestSignInit(context.get(), nullptr, nullptr, nullptr, m_key.get()) == 1);
    TEKIL_CHECK(EVP_DigestSign(context.get(), signature.data(), &size, bytesOf(text), text.size()) == 1);
    return {reinterpret_cast<const char*>(signature.data()), size};
}

Result<void> PublicKeys::add(std::string_view pem)
{
    const Bio in = reading(pem);
    bool found = false;
    while (const auto key = owned(PEM_read_bio_PUBKEY(in.get(), nullptr, noPhrase, nullptr))) {
        if (EVP_PKEY_get_id(key.get()) != EVP_PKEY_ED25519)
            return Error{ErrorCode::InvalidArgument, "holds a public key that is no Ed25519 key"};
        m_keys.emplace(idOf(key.get()), key);
        found = true;
    }
    return found ? Result<void>() : Error{ErrorCode::InvalidArgument, "holds no public Ed25519 key in PEM"};
}

bool PublicKeys::verifies(const std::string& id, std::string_view text, std::string_view signature) const
{
    const auto key = m_keys.find(id);
    if (key == m_keys.end())
        return false;
    const Context context(EVP_MD_CTX_new(), EVP_MD_CTX_free);
    return EVP_DigestVerifyInit(context.get(), nullptr, nullptr, nullptr, key->second.get()) == 1
           && EVP_DigestVerify(context.get(), bytesOf(signature), signature.size(), bytesOf(text), text.size()) == 1;
}

std::string PublicKeys::pem() const
{
    std::string text;
    for (const auto& [id, key] : m_keys)
        text += publicPemOf(key.get());
    return text;
}

} // namespace tekil::audit
