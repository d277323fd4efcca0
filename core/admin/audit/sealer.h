// Seals the audit log: numbers what is new, signs the new head, and remembers it outside the database. Any number of
// engines may be at it; the database lets one at a time, and nobody waits. For one thread.
#pragma once

#include "core/admin/audit/seal.h"
#include "core/db/connection.h"

#include <chrono>
#include <optional>

namespace tekil::audit {

class Sealer {
public:
    // Without files it seals without a signature, as long as the log has never had one. IoFailed, InvalidArgument: the
    // key cannot be read.
    static Result<Sealer> open(std::optional<Files> files);

    // Seals all that waits, in batches. A remembered head that the log no longer has stays remembered until people take
    // its file away, and the sealing goes on.
    Result<void> seal(db::Connection& connection);

    // What the last seal() found. The cause is empty if nothing is wrong.
    struct Problem {
        std::string cause = {}, detail = {};
    };
    const Problem& keyProblem() const { return m_keyProblem; } // missing | wrong: nothing is sealed
    const Problem& headProblem() const { return m_headProblem; } // lost | unusable: sealing goes on

private:
    Sealer(std::optional<Files> files, std::optional<SigningKey> key);

    Result<bool> sealBatch(db::Connection& connection);
    Result<bool> look(db::Connection& connection);
    Result<bool> hasKeyOfLog(db::Connection& connection, std::optional<std::int64_t> before);
    void keepHead();
    void tellHead();

    std::optional<Files> m_files;
    std::optional<SigningKey> m_key;
    Problem m_keyProblem, m_headProblem;
    bool m_isHeadDue = false; // m_head is not in its file yet
    std::optional<Head> m_head;
    std::optional<Head> m_toldHead;
    std::optional<std::chrono::steady_clock::time_point> m_toldAt;
};

} // namespace tekil::audit
