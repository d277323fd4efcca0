#include "core/admin/audit/sealer.h"

#include "core/admin/audit/store.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>
#include <unistd.h>

namespace tekil::audit {

namespace {

using namespace std::chrono_literals;

constexpr auto kTellEvery = 30s;

} // namespace

Sealer::Sealer(std::optional<Files> files, std::optional<SigningKey> key)
    : m_files(std::move(files)), m_key(std::move(key))
{
}

Result<Sealer> Sealer::open(std::optional<Files> files)
{
    if (!files) {
        spdlog::warn("the audit log gets no signature from this engine: name a key with --audit-key or audit_key");
        return Sealer(std::nullopt, std::nullopt);
    }
    auto key = openKey(*files);
    if (!key)
        return key.error();
    return Sealer(std::move(files), *std::move(key));
}

Result<void> Sealer::seal(db::Connection& connection)
{
    auto more = look(connection);
    while (more && *more)
        more = sealBatch(connection);
    keepHead();
    if (!more)
        return more.error();
    tellHead();
    return {};
}

// Whether anything waits that this sealer may seal; and whether the log still has what was remembered of it.
Result<bool> Sealer::look(db::Connection& connection)
{
    const auto read = m_files ? readHead(*m_files) : Result<std::optional<Head>>(std::nullopt);
    const std::optional<Head> remembered = read ? *read : std::nullopt;
    const auto number = remembered ? std::optional(remembered->number) : std::nullopt;
    const auto rows = connection.run(sql::audit::state, db::Params().add(number), db::Mode::Reads);
    if (!rows)
        return rows.error();
    m_headProblem = {};
    if (!read)
        m_headProblem = {"unusable", "cannot read the audit head: " + read.error().detail};
    else if (remembered && rows->optionalText(0, 1) != hex(remembered->hash))
        m_headProblem = {
            "lost", fmt::format("the audit log was changed: it does not have its head {} any more, which {} remembers",
                                textOf(*remembered), m_files->head.string())};
    else if (m_files && access((m_files->head.parent_path() / ".").c_str(), W_OK) != 0)
        m_headProblem = {"unusable", "cannot write the audit head " + m_files->head.string()
                                         + ": name a file in a writable folder with --audit-head"};
    const auto hasKey = hasKeyOfLog(connection, std::nullopt);
    return hasKey ? Result<bool>(*hasKey && rows->boolean(0, 0)) : hasKey;
}

// Another key may continue the log only if its holder trusts the log's key, as after a rotation or a restore.
Result<bool> Sealer::hasKeyOfLog(db::Connection& connection, std::optional<std::int64_t> before)
{
    const auto rows = connection.run(sql::audit::currentKey, db::Params().add(before), db::Mode::Reads);
    if (!rows)
        return rows.error();
    m_keyProblem = {};
    if (rows->count() == 0 || (m_key && rows->text(0, 0) == m_key->id()))
        return true;
    const std::string logKey(rows->text(0, 0));
    if (const auto trusted = m_files ? trustedKeys(*m_files) : PublicKeys(); trusted && trusted->has(logKey))
        return true;
    m_keyProblem = {m_key ? "wrong" : "missing",
                    fmt::format("this engine does not seal the audit log, which is signed with the key {}: it has {}",
                                logKey, m_key ? "the key " + m_key->id() : "no audit key")};
    return false;
}

Result<bool> Sealer::sealBatch(db::Connection& connection)
{
    auto transaction = db::Transaction::begin(connection);
    const auto seal = transaction ? writeSeal(*transaction, m_key) : transaction.error();
    if (!seal)
        return seal.error();
    if (!*seal)
        return false;
    // Again, because another sealer may have signed before this one had its turn.
    if (auto hasKey = hasKeyOfLog(connection, (*seal)->first); !hasKey || !*hasKey)
        return hasKey;
    if (const auto committed = transaction->commit(); !committed)
        return committed.error();
    m_head = Head{(*seal)->last, (*seal)->head};
    m_isHeadDue = m_files.has_value();
    return true;
}

void Sealer::keepHead()
{
    // Whatever does not go on from what was remembered must not take its place: it is the evidence.
    if (!m_isHeadDue || !m_headProblem.cause.empty())
        return;
    const auto kept = advanceHead(*m_files, *m_head);
    m_isHeadDue = !kept;
    if (!kept)
        m_headProblem = {"unusable", "cannot write the audit head: " + kept.error().detail};
}

void Sealer::tellHead()
{
    const auto now = std::chrono::steady_clock::now();
    if (!m_head || m_head == m_toldHead || (m_toldAt && now - *m_toldAt < kTellEvery))
        return;
    spdlog::info("audit log sealed, head {}{}", textOf(*m_head), m_key ? ", key " + m_key->id() : ", not signed");
    m_toldHead = m_head;
    m_toldAt = now;
}

} // namespace tekil::audit
