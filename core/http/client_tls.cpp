#include "core/http/client_tls.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/ssl.h>

#include <memory>
#include <vector>

namespace tekil::http {

namespace {

using Bio = std::unique_ptr<BIO, decltype(&BIO_free)>;
using Certificate = std::unique_ptr<X509, decltype(&X509_free)>;

Bio bioOf(std::string_view pem)
{
    return {BIO_new_mem_buf(pem.empty() ? "" : pem.data(), static_cast<int>(pem.size())), BIO_free};
}

// Without this, OpenSSL would prompt on the terminal.
int noPassphrase(char* /*buffer*/, int /*size*/, int /*writes*/, void* /*user*/)
{
    return -1;
}

std::vector<Certificate> certificatesOf(std::string_view pem)
{
    const Bio bio = bioOf(pem);
    std::vector<Certificate> certificates;
    while (X509* next = PEM_read_bio_X509(bio.get(), nullptr, noPassphrase, nullptr))
        certificates.emplace_back(next, X509_free);
    ERR_clear_error();
    return certificates;
}

Error invalid(const char* what)
{
    ERR_clear_error();
    return {ErrorCode::InvalidArgument, what};
}

} // namespace

Result<void> trustCa(ssl_ctx_st* context, std::string_view pem)
{
    const auto certificates = certificatesOf(pem);
    if (certificates.empty())
        return invalid("the CA file contains no PEM certificate");
    if (pem.find("PRIVATE KEY") != std::string_view::npos)
        return invalid("the CA file contains a private key; give only its certificates");
    for (const Certificate& certificate : certificates)
        if (context && X509_STORE_add_cert(SSL_CTX_get_cert_store(context), certificate.get()) != 1)
            return invalid("a CA certificate cannot be used");
    return {};
}

Result<void> useClientCertificate(ssl_ctx_st* context, std::string_view pem)
{
    const auto chain = certificatesOf(pem);
    if (chain.empty())
        return invalid("the client certificate file contains no PEM certificate");
    const std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> key(
        PEM_read_bio_PrivateKey(bioOf(pem).get(), nullptr, noPassphrase, nullptr), EVP_PKEY_free);
    if (!key)
        return invalid("the client certificate needs its private key, in PEM and without a passphrase");
    if (X509_check_private_key(chain.front().get(), key.get()) != 1)
        return invalid("the private key does not belong to the client certificate");
    if (!context)
        return {};
    bool isUsed = SSL_CTX_use_certificate(context, chain.front().get()) == 1
                  && SSL_CTX_use_PrivateKey(context, key.get()) == 1;
    for (std::size_t i = 1; i < chain.size(); ++i)
        isUsed = isUsed && SSL_CTX_add1_chain_cert(context, chain[i].get()) == 1;
    return isUsed ? Result<void>() : invalid("OpenSSL refuses the client certificate; its key may be too short");
}

} // namespace tekil::http
