// A provider's connection pool. It adds the credentials to each request, and removes them from each response.
#pragma once

#include "core/providers/provider.h"

namespace tekil::providers {

// InvalidArgument: the base URL, the proxy or a credential cannot be used.
Result<std::shared_ptr<Provider>> makeHttpProvider(http::Loop& loop, const Adapter& adapter,
                                                   std::shared_ptr<const ProviderRow> row);

} // namespace tekil::providers
