// The random choices of a seed.
#pragma once

#include <cstdint>
#include <numeric>
#include <random>
#include <vector>

namespace tekil::test::simulation {

// The same numbers with every standard library, which its distributions do not promise.
class Dice {
public:
    explicit Dice(std::uint64_t seed) : m_engine(seed) {}
    int below(std::size_t count) { return static_cast<int>(m_engine() % count); }
    bool percent(int chance) { return below(100) < chance; }
    template <class T>
    T oneOf(const std::vector<T>& values)
    {
        return values.empty() ? T() : values[below(values.size())];
    }
    // Null if no element fits.
    template <class Container, class Predicate>
    auto* any(Container& elements, Predicate fits)
    {
        std::vector<decltype(&elements.front())> found;
        for (auto& element : elements)
            if (fits(element))
                found.push_back(&element);
        return oneOf(found);
    }
    std::size_t weightedIndex(const std::vector<int>& weights)
    {
        int drawn = below(std::accumulate(weights.begin(), weights.end(), std::size_t{0}));
        std::size_t index = 0;
        while (drawn >= weights[index])
            drawn -= weights[index++];
        return index;
    }

private:
    std::mt19937_64 m_engine;
};

} // namespace tekil::test::simulation
