#include "ui/pages/audit/chain_check.h"

#include "sql_console.h"
#include "ui/pages/audit/chain_reader.h"
#include "ui/toolkit/db/list_query.h"

#include <QCoreApplication>

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(ChainCheck)
};

Result<void> addStoredKeys(TaskContext& context, tekil::audit::PublicKeys& keys, Findings& findings)
{
    const Result<Rows> stored = context.connection().run(statement(sql::console::audit::keys));
    if (!stored)
        return stored.error();
    for (const Row& key : *stored)
        if (!keys.add(key.text(0).toStdString()))
            findings.add(Text::tr("A public key in the database is invalid."));
    return {};
}

} // namespace

Result<void> checkChain(TaskContext& context, tekil::audit::PublicKeys keys, ChainCheck& result)
{
    result = {};
    Findings& findings = result.findings;
    if (const Result<void> added = keys.isEmpty() ? addStoredKeys(context, keys, findings) : Result<void>(); !added)
        return added;
    const Result<Rows> size = context.connection().run(statement(sql::console::audit::size));
    if (!size)
        return size.error();
    result.unsealedEntries = size->front().int64(1);
    tekil::audit::SealJudge judge(keys);
    Sha256 previous = tekil::audit::kNoHash;
    std::int64_t expected = 1;
    Result<void> read = readChain(context, 1, size->front().int64(0), [&](const ChainLink& link) {
        if (link.entry.number != expected)
            findings.add(Text::tr("Entry %1 is missing.").arg(expected));
        else if (tekil::audit::hashAfter(previous, link.entry) != link.hash)
            findings.add(Text::tr("Entry %1 was changed after it was sealed.").arg(expected));
        if (link.seal && link.seal->head != link.hash)
            findings.add(Text::tr("The seal at entry %1 does not match the entries.").arg(link.entry.number));
        if (link.entry.act == tekil::audit::kCountersignAct)
            judge.seeCountersignature(link.entry.facts);
        if (link.seal)
            judge.see(*link.seal);
        previous = link.hash;
        expected = link.entry.number + 1;
        ++result.entries;
    });
    if (!read)
        return read;
    judge.end();
    for (const tekil::audit::SealProblem& problem : judge.problems())
        findings.add(Text::tr("The seal at entry %1 has no valid signature from a trusted key.").arg(problem.last));
    result.seals = judge.seals();
    result.unsignedSeals = judge.unsignedSeals();
    result.lastSeal = judge.last();
    // The database's own check also finds rows outside the chain, but would repeat the findings above.
    return findings.count == 0 ? runCheck(context, u"audit"_s, findings) : Result<void>();
}

} // namespace tekil::ui::audit
