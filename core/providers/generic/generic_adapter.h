// Tekil's own provider protocol (docs/provider-protocol.md), for gateways and for tekil-bank.
#pragma once

#include "core/providers/generic/generic_requests.h"

namespace tekil::providers {

// The versions differ only in their requests.
const Adapter& genericAdapter(Protocol protocol = Protocol::V1);

} // namespace tekil::providers
