// The certificates of a TLS client, from PEM text.
#pragma once

#include "core/base/result.h"

#include <string_view>

struct ssl_ctx_st;

namespace tekil::http {

// Both return InvalidArgument, without quoting the text. With a null context they only check it.
Result<void> trustCa(ssl_ctx_st* context, std::string_view pem);
Result<void> useClientCertificate(ssl_ctx_st* context, std::string_view pem);

} // namespace tekil::http
