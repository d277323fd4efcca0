// Executes approved requests, each once, and follows them to their final state. Any number of engines may.
#pragma once

#include "core/jobs/database_task.h"

namespace tekil::actions {

class Executor {
public:
    Executor(std::string dsn, Uuid instance, std::function<void()> refundStarted)
        : m_dsn(std::move(dsn)), m_instance(instance), m_refundStarted(std::move(refundStarted))
    {
    }

    Result<jobs::NextRun> step(db::Connection& connection);

private:
    Result<bool> execute(db::Connection& connection, Uuid request, std::int64_t epoch, std::string_view kind);

    std::string m_dsn;
    Uuid m_instance;
    std::function<void()> m_refundStarted;
};

} // namespace tekil::actions
