// Chooses the items of a lane's next batch.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <unordered_set>
#include <utility>
#include <vector>

namespace tekil::jobs {

struct Placement {
    std::int64_t owner = 0; // usually a merchant
    int kind = 0;
    std::size_t subject = 0; // unless it is 0, a batch holds only one item with it
    bool isBulk = false; // no customer waits for it
};

template <class Item>
struct Waiting {
    Item item;
    Placement placement = {};
    std::chrono::nanoseconds due{}; // its arrival, or the end of its pause
    int conflicts = 0;
};

// Takes due items in their order. If there are too many, each owner and kind gets an equal share.
// With limitsBulk, a share of bulk items is no larger than the other items together, or eight, so the batch stays
// short. An item that waits for its own subject is due anew, because that wait is no sign of overload.
template <class Item>
std::vector<Waiting<Item>> takeFairly(std::deque<Waiting<Item>>& queue, std::size_t most, std::chrono::nanoseconds now,
                                      bool limitsBulk = false)
{
    std::unordered_set<std::size_t> subjects;
    std::map<std::pair<std::int64_t, int>, std::size_t> shares;
    std::vector<std::pair<std::size_t, std::size_t>> turns; // place in its share, and in the queue
    for (std::size_t at = 0; at < queue.size(); ++at) {
        const auto [owner, kind, subject, bulk] = queue[at].placement;
        if (queue[at].due <= now && (subject == 0 || subjects.insert(subject).second))
            turns.emplace_back(shares[{owner, kind}]++, at);
        else
            queue[at].due = std::max(queue[at].due, now);
    }
    const auto isBulk = [&queue](const auto& turn) { return queue[turn.second].placement.isBulk; };
    const auto limit = std::max<std::size_t>(8, turns.size() - std::ranges::count_if(turns, isBulk));
    std::erase_if(turns, [&](const auto& turn) { return limitsBulk && isBulk(turn) && turn.first >= limit; });
    std::ranges::sort(turns);
    std::vector<bool> isTaken(queue.size());
    for (std::size_t turn = 0; turn < std::min(most, turns.size()); ++turn)
        isTaken[turns[turn].second] = true;
    std::vector<Waiting<Item>> batch;
    for (std::size_t at = 0; Waiting<Item> & waiting : std::exchange(queue, {}))
        isTaken[at++] ? batch.push_back(std::move(waiting)) : queue.push_back(std::move(waiting));
    return batch;
}

} // namespace tekil::jobs
