// The default broker: the worker's queue is a table, written in the relay's own transaction.
#pragma once

#include "core/payments/outbox/broker.h"

namespace tekil::messages {

std::unique_ptr<Broker> makePostgresBroker();

} // namespace tekil::messages
