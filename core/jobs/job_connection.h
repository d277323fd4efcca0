// A background job's database connection: opened on first use and again after a failure.
#pragma once

#include "core/db/connection.h"

#include <chrono>
#include <mutex>

namespace tekil::jobs {

// Session settings for short, set-based statements that must use indexes.
db::ConnectionSettings batchSettings(const std::string& name,
                                     std::chrono::milliseconds statementTimeout = std::chrono::seconds(5));

class JobConnection {
public:
    JobConnection(std::string dsn, db::ConnectionSettings settings);

    // These three from one thread at a time.
    Result<db::Connection*> get();
    Result<db::Rows> run(const sql::Statement& statement, const db::Params& params = {},
                         db::Mode mode = db::Mode::Writes);
    void close(); // the next use opens a new one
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
