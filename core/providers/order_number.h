// A short name of an operation, for banks that take no UUID.
#pragma once

#include "core/base/uuid.h"

namespace tekil::providers {

// 20 digits and capital letters. They hold the id's first 100 bits, so tekil.operation_of_order finds the operation by
// its primary key. Banks store these numbers, so the encoding must never change.
std::string orderNumberOf(Uuid operationId);

} // namespace tekil::providers
