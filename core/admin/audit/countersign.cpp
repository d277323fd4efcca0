#include "core/admin/audit/countersign.h"

#include "core/admin/audit/store.h"
#include "sql_queries.h"

namespace tekil::audit {

namespace {

Error tampered(const std::string& finding)
{
    return {ErrorCode::Refused, "the audit log was changed, so it cannot be countersigned: " + finding};
}

Result<void> checkUnchanged(db::Connection& owner, const Files& files)
{
    const auto broken = owner.run(sql::audit::firstProblem, {}, db::Mode::Reads);
    if (!broken)
        return broken.error();
    if (broken->count() > 0)
        return tampered(std::string(broken->text(0, 0)));
    const auto keys = trustedKeys(files);
    const auto remembered = keys ? readHead(files) : keys.error();
    const auto seals = remembered ? checkSeals(owner, *keys, *remembered) : remembered.error();
    if (!seals)
        return seals.error();
    for (const SealProblem& problem : seals->problems)
        if (!problem.isAboutKey)
            return tampered((problem.last == 0 ? "it" : "seal " + std::to_string(problem.last)) + " " + problem.what);
    return {};
}

} // namespace

Result<Head> countersign(db::Connection& owner, const Files& files, const std::string& actor, std::string_view reason)
{
    const auto key = openKey(files);
    auto transaction = key ? db::Transaction::begin(owner) : key.error();
    if (!transaction)
        return transaction.error();
    if (const auto taken = transaction->run(sql::audit::takeTurn); !taken)
        return taken.error();
    const auto checked = checkUnchanged(owner, files);
    const auto head = checked ? readLastHead(owner) : checked.error();
    if (!head)
        return head.error();
    if (!*head)
        return Error{ErrorCode::NotFound, "the audit log has no seal yet"};
    const auto written = writeAct(owner, {"owner", actor, kCountersignAct, "audit log",
                                          countersignatureFacts(*key, (*head)->number, (*head)->hash, reason)});
    // The head file is left to the engine, which may run under another account.
    const auto sealed = written ? writeSeal(*transaction, *key) : written.error();
    const auto committed = sealed ? transaction->commit() : sealed.error();
    return committed ? Result<Head>(**head) : committed.error();
}

} // namespace tekil::audit
