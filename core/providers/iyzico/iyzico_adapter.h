// iyzico payments with a stored card. iyzico has no idempotency, so nothing is ever sent twice.
#pragma once

#include "core/providers/adapter.h"

namespace tekil::providers {

const Adapter& iyzicoAdapter();

} // namespace tekil::providers
