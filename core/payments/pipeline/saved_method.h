// A card that a checkout saved is stored encrypted, also inside responses and webhooks (tekil.staged_json).
#pragma once

#include "core/base/sealed_box.h"

namespace tekil::operations {

// The payment, or the message around it, with its `paymentMethod`. Without it if the key cannot decrypt that.
std::string withSavedMethod(std::string json, const std::optional<SecretsKey>& key);

} // namespace tekil::operations
