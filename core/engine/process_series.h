// Copies the counts that an engine's parts keep for themselves into the registry, at each scrape.
#pragma once

#include "core/payments/api/merchant_api.h"

namespace tekil::engine {

void updateProcessSeries(metrics::Registry& registry, const operations::Pipeline& pipeline, const api::MerchantApi& api,
                         const http::ServerCounts& server, bool databaseUp);

} // namespace tekil::engine
