// The bodies and the signature of iyzico's requests, member for member as its own SDK writes them.
#pragma once

#include "core/providers/adapter.h"

namespace tekil::providers::iyzico {

struct Keys {
    std::string_view apiKey, secretKey;
};
Keys keysOf(std::string_view secret); // "apiKey:secretKey"

// The page's e-mail address stands in for the buyer's.
std::string_view buyerField(const Subject& subject, std::string_view name);

std::string paymentBody(const Subject& subject);
std::string formBody(const Subject& subject);
std::string formDetailBody(const Subject& subject);
std::string captureBody(const Subject& subject);
std::string paymentIdBody(const Subject& subject); // names the payment that the subject acts on
std::string cancellationBody(const Subject& subject);
std::string refundBody(const Subject& subject);
std::string detailBody(const Subject& subject);
// The path is signed without its query.
std::string signatureOf(std::string_view secretKey, std::string_view nonce, std::string_view path,
                        std::string_view body);

} // namespace tekil::providers::iyzico
