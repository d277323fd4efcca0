// Several lanes that run one step side by side, each with its own thread and connection.
#pragma once

#include "core/jobs/lane.h"

namespace tekil::jobs {

template <class Item>
class LaneGroup {
public:
    // The second lane of "finish" is named "finish 2".
    LaneGroup(const LaneOptions& options, std::size_t workers, const Lane<Item>::Run& run,
              const Lane<Item>::Refuse& refuse, const Lane<Item>::Place& place = {})
    {
        TEKIL_CHECK(workers > 0);
        for (std::size_t worker = 1; worker <= workers; ++worker) {
            LaneOptions own = options;
            if (worker > 1)
                own.name += " " + std::to_string(worker);
            m_lanes.push_back(std::make_unique<Lane<Item>>(std::move(own), run, refuse, place));
        }
    }

    // Items with the same route go to the same lane, and so keep their order.
    Lane<Item>& at(std::size_t route) const { return *m_lanes[route % m_lanes.size()]; }
    const std::vector<std::unique_ptr<Lane<Item>>>& lanes() const { return m_lanes; }

    // The longest of its lanes.
    std::chrono::nanoseconds delay(std::chrono::nanoseconds now) const
    {
        std::chrono::nanoseconds longest{};
        for (const auto& lane : m_lanes)
            longest = std::max(longest, lane->delay(now));
        return longest;
    }

    void stop()
    {
        for (const auto& lane : m_lanes)
            lane->stop();
    }

private:
    std::vector<std::unique_ptr<Lane<Item>>> m_lanes;
};

} // namespace tekil::jobs
