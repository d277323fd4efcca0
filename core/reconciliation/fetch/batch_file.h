// A fetched batch as the settlement readers take it.
#pragma once

#include "core/reconciliation/fetch/source.h"
#include "core/reconciliation/readers/common/profile.h"

#include <sys/mman.h>
#include <unistd.h>

namespace tekil::fetch {

using Places = std::vector<std::size_t>; // of rows in a batch, from 0, ascending

// Calls `read` with a file in memory that has these rows of the batch.
template <class Read>
std::invoke_result_t<Read, int> withFile(const Batch& batch, const Places& places, Read read)
{
    std::string text = batch.header;
    for (const std::size_t place : places)
        text += batch.rows[place];
    const int fd = ::memfd_create("tekil-fetch", MFD_CLOEXEC);
    std::invoke_result_t<Read, int> result = Error{ErrorCode::IoFailed, "cannot buffer " + batch.name};
    if (fd >= 0 && ::pwrite(fd, text.data(), text.size(), 0) == std::ssize(text))
        result = read(fd);
    if (fd >= 0)
        ::close(fd);
    return result;
}

inline reconciliation::Profile profileOf(const Batch& batch)
{
    reconciliation::Profile profile = *reconciliation::shippedProfile(batch.profile);
    profile.detectFormats = false; // no spreadsheet has re-saved these rows
    return profile;
}

} // namespace tekil::fetch
