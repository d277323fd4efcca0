// A provider's error message as it may be stored and shown.
#pragma once

#include "core/providers/adapter.h"

namespace tekil::providers {

// Masks the subject's tokens and personal data, e-mail addresses, API keys and long numbers, and keeps 500 bytes.
std::string safeMessage(std::string message, const Subject& subject);

} // namespace tekil::providers
