// /checkouts/{operationId}/return: where a provider that returns customers by POST sends their browser. The route is
// public and proves nothing. It may prompt a status inquiry, and redirects to the checkout's stored return URL.
#pragma once

#include "core/http/server.h"
#include "core/jobs/chore_task.h"

namespace tekil::recovery {

inline constexpr std::string_view kCheckoutsPath = "/checkouts/";

// Runs on a loop thread and does not block; responds now or from the lane.
void handleCustomerReturn(jobs::ChoreLane& lane, std::string_view path, const http::Request& request,
                          const http::Responder& responder);

} // namespace tekil::recovery
