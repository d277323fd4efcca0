#include "core/payments/cache/generation.h"

#include "core/base/clock.h"
#include "sql_queries.h"

namespace tekil::cache {

namespace {

constexpr std::chrono::milliseconds kValidFor{1'500};
constexpr std::size_t kNameLength = 16;

} // namespace

std::chrono::nanoseconds Generation::age() const
{
    return bootTime() - requestedAt;
}

std::int64_t Generation::nowUs() const
{
    return databaseTimeUs + std::chrono::ceil<std::chrono::microseconds>(age()).count();
}

Result<Generation> GenerationWatch::confirm(db::Connection& connection)
{
    const auto requestedAt = bootTime();
    const auto rows = connection.run(sql::cache::generation, {}, db::Mode::Reads);
    const std::lock_guard lock(m_mutex);
    m_generation.reset();
    if (!rows)
        return rows.error();
    if (rows->count() == 0)
        return Error{ErrorCode::DatabaseUnavailable, "the database server is a standby"};
    m_generation = {hex(sha256(rows->text(0, 0))).substr(0, kNameLength), rows->int64(0, 1), requestedAt};
    return *m_generation;
}

std::optional<Generation> GenerationWatch::current() const
{
    const std::lock_guard lock(m_mutex);
    return m_generation && m_generation->age() < kValidFor ? m_generation : std::nullopt;
}

} // namespace tekil::cache
