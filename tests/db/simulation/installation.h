// The Tekil that the simulation runs on: a database with its sessions. Seeds share one, because a new session takes
// longer to compile the routines than a seed takes to run. Each seed has its own parties and leaves nothing open.
#pragma once

#include "core/payments/recovery/event_worker.h"
#include "tests/db/payments/outgoing/treasury.h"

#include <stdexcept>

namespace tekil::test::simulation {

struct Violation : std::runtime_error {
    using std::runtime_error::runtime_error;
};

// These throw a Violation.
void require(bool holds, const std::string& otherwise);
using Row = std::vector<std::string>; // NULL is empty
std::vector<Row> rowsOf(const Result<db::Rows>& result);

class Installation : public Treasury {
public:
    Installation();
    Installation(const Installation&) = delete;
    Installation& operator=(const Installation&) = delete;
    ~Installation() override { m_lane.stop(); }

    // As the superuser. The statement is prepared once, so its text must not vary.
    std::vector<Row> query(const char* statement, const std::vector<std::string>& parameters = {});
    std::string value(const char* statement, const std::vector<std::string>& parameters = {});
    // Runs the engine's event worker until no event waits.
    void applyEvents();
    // Executes the request that was approved last, and returns its state; "" if there is none.
    std::string executeAction();
    // The part must occur exactly once in the routine.
    void replaceInRoutine(const std::string& routine, const std::string& part, const std::string& replacement);
    void setToday(const std::string& date);
    // The first finding of the checks that cover the whole database, or "".
    std::string problem();

    static constexpr const char* kWalletProvider = "wallets";

private:
    void keepPlans();
    void installCalendar();

    db::Connection m_superuser;
    std::map<std::string, std::string> m_statementNames;
    jobs::ChoreLane m_lane;
    recovery::EventWorker m_events;
};

} // namespace tekil::test::simulation
