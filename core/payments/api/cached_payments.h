// Puts the response cache in front of the payment pipeline. A hit is answered, counted and recorded in the key's
// history like a replay from the database.
#pragma once

#include "core/payments/cache/response_cache.h"
#include "core/payments/pipeline/pipeline.h"

namespace tekil::api {

// From any thread. `apiKey` is the key that authenticated the submission's merchant.
void submitThroughCache(cache::ResponseCache& cache, operations::Pipeline& pipeline, operations::Submission submission,
                        std::string apiKey);

} // namespace tekil::api
