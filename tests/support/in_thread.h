// std::async on a new thread. It compiles about 150 functions for each callable, and this only for each result type.
#pragma once

#include <functional>
#include <future>
#include <type_traits>
#include <utility>

namespace tekil::test {

template <class Work>
auto inThread(Work work)
{
    return std::async(std::launch::async, std::function<std::invoke_result_t<Work>()>(std::move(work)));
}

} // namespace tekil::test
