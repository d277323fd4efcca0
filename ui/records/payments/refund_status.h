// A refunded payment stays Completed in the engine. The console shows how much of it was returned.
#pragma once

#include "ui/widgets/tables/record_model.h"

namespace tekil::ui::payments {

// "Refunded" or "Partly refunded" if anything was; otherwise the state's own word.
StateWord paymentStatus(PaymentState state, std::int64_t chargedMinor, std::int64_t refundedMinor);

} // namespace tekil::ui::payments
