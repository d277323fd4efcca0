// Applies stored provider events like inquiry results. The database hands out one event of a payment at a time.
#pragma once

#include "core/base/sealed_box.h"
#include "core/jobs/chore_task.h"

namespace tekil::recovery {

class EventWorker : public jobs::ChoreTask {
public:
    EventWorker(jobs::ChoreLane& lane, Uuid instance, const std::optional<SecretsKey>& key);

private:
    struct Event;
    using EventPtr = std::shared_ptr<Event>;

    Result<jobs::NextRun> applyWaiting(db::Connection& connection);
    void plan(Event& event, const db::Rows& subject, int row) const;
    Result<void> applyUnmatched(db::Connection& connection, Event& event, bool mayWait) const;
    void advance(const EventPtr& event);

    jobs::ChoreLane& m_lane;
    const Uuid m_instance;
    const std::optional<SecretsKey>& m_key;
    std::multimap<std::int64_t, std::weak_ptr<Event>> m_inFlight; // by merchant; only the lane's thread uses it
};

} // namespace tekil::recovery
