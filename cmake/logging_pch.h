// spdlog, for the precompiled headers. Sources still include spdlog themselves.
#pragma once

#include <spdlog/spdlog.h>

// fmt 9 exports this function but does not declare it extern, so each source that logs would compile all of fmt again.
#if defined(SPDLOG_FMT_EXTERNAL) && defined(FMT_SHARED) && FMT_VERSION / 10000 == 9 && !defined(__clang__)
extern template void fmt::detail::vformat_to(fmt::detail::buffer<char>&, fmt::string_view, fmt::format_args,
                                             fmt::detail::locale_ref);
#endif
