#include "core/payments/pipeline/saved_method.h"

#include "core/base/json.h"

namespace tekil::operations {

std::string withSavedMethod(std::string json, const std::optional<SecretsKey>& key)
{
    constexpr std::string_view kMember = R"(,"encryptedPaymentMethod":)";
    const std::size_t start = json.rfind(kMember);
    if (start == std::string::npos)
        return json;
    const std::size_t value = start + kMember.size(), end = json.find_last_not_of('}') + 1;
    const auto stored = parseJson(std::string_view(json).substr(value, end - value));
    if (!stored || !stored->isString())
        return json;
    const auto method = openToken(stored->text, key);
    return json.replace(start, end - start, method ? R"(,"paymentMethod":)" + *method : "");
}

} // namespace tekil::operations
