#include "core/base/digest.h"

#include "core/base/check.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>

#include <vector>

namespace tekil {

Sha256 sha256(std::string_view bytes)
{
    Sha256 out{};
    static const EVP_MD* const method = EVP_MD_fetch(nullptr, "SHA256", nullptr); // costs more than a short hash
    TEKIL_CHECK(EVP_Digest(bytes.data(), bytes.size(), out.data(), nullptr, method, nullptr) == 1);
    return out;
}

Sha256 hmacSha256(std::string_view key, std::string_view text)
{
    Sha256 out{};
    unsigned int size = 0;
    TEKIL_CHECK(HMAC(EVP_sha256(), key.data(), static_cast<int>(key.size()),
                     reinterpret_cast<const unsigned char*>(text.data()), text.size(), out.data(), &size)
                != nullptr);
    TEKIL_CHECK(size == out.size());
    return out;
}

bool sameInConstantTime(std::string_view a, std::string_view b)
{
    return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

std::string base64(std::string_view bytes)
{
    std::string text(((bytes.size() + 2) / 3 * 4) + 1, '\0');
    EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()), reinterpret_cast<const unsigned char*>(bytes.data()),
                    static_cast<int>(bytes.size()));
    text.pop_back();
    return text;
}

std::string hex(const Sha256& digest)
{
    return hex(std::string_view(reinterpret_cast<const char*>(digest.data()), digest.size()));
}

std::string hex(std::string_view bytes)
{
    static constexpr char kHex[] = "0123456789abcdef";
    std::string out;
    out.reserve(bytes.size() * 2);
    for (const char c : bytes) {
        const auto byte = static_cast<std::uint8_t>(c);
        out += kHex[byte >> 4];
        out += kHex[byte & 0x0F];
    }
    return out;
}

std::string randomToken(std::size_t bytes)
{
    static constexpr char kAlphabet[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    std::vector<unsigned char> raw(bytes);
    TEKIL_CHECK(RAND_bytes(raw.data(), static_cast<int>(raw.size())) == 1);
    std::string out;
    std::uint32_t bits = 0;
    int held = 0;
    for (const unsigned char byte : raw) {
        bits = bits << 8 | byte;
        held += 8;
        while (held >= 6) {
            held -= 6;
            out += kAlphabet[bits >> held & 0x3F];
        }
    }
    if (held > 0)
        out += kAlphabet[bits << (6 - held) & 0x3F];
    return out;
}

} // namespace tekil
