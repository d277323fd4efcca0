// How the PostgreSQL servers that Tekil starts manage their heap.
#pragma once

namespace tekil::process {

// The planner allocates and frees megabytes for each statement. By default, glibc returns them to the kernel, and the
// next statement pays a fault for each page. With this variable, a process keeps up to 32 MiB of free heap, in huge
// pages.
inline constexpr const char* kPostgresHeap
    = "GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=2097152:"
      "glibc.malloc.trim_threshold=33554432:glibc.malloc.mmap_threshold=16777216";

} // namespace tekil::process
