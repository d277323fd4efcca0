// iyzico's daily transactions, as the profile iyzico-sftp reads them.
#pragma once

#include "core/reconciliation/fetch/source.h"

namespace tekil::fetch {

Result<std::string> fetchIyzico(const Session& session, const Slice& slice);

} // namespace tekil::fetch
