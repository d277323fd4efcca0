// Tekil's own provider protocol (docs/providers.md), for gateways and for tekil-bank.
#pragma once

#include "core/providers/adapter.h"

namespace tekil::providers {

const Adapter& genericAdapter();

} // namespace tekil::providers
