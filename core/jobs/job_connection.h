// A background job's database connection: opened on first use and again after a failure.
#pragma once

#include "core/db/connection.h"

#include <mutex>

namespace tekil::jobs {

class JobConnection {
public:
    JobConnection(std::string dsn, db::ConnectionSettings settings);

    // From one thread at a time.
    Result<db::Rows> run(const sql::Statement& statement, const db::Params& params = {},
                         db::Mode mode = db::Mode::Writes);
    // Cancels the running statement; later ones fail with Draining. From any thread.
    void shutDown();

private:
    const std::string m_dsn;
    const db::ConnectionSettings m_settings;
    std::mutex m_mutex; // guards the flag and replacing the connection
    bool m_shutDown = false;
    std::optional<db::Connection> m_connection;
};

} // namespace tekil::jobs
