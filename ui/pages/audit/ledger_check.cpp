#include "ui/pages/audit/ledger_check.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

void Findings::add(const QString& problem)
{
    ++count;
    if (listed.size() < kMostListed)
        listed << problem;
}

Result<void> runCheck(TaskContext& context, const QString& name, Findings& findings)
{
    const Result<Rows> problems = context.connection().run(
        statement(sql::console::audit::verify, {{u":name"_s, name}}));
    if (!problems)
        return problems.error();
    for (const Row& problem : *problems)
        findings.add(u"%1: %2 %3"_s.arg(name, problem.text(0), problem.text(1)));
    if (!problems->isEmpty())
        findings.count += problems->front().int64(2) - problems->size();
    return {};
}

Result<void> checkLedger(TaskContext& context, LedgerCheck& result)
{
    result = {};
    const Result<Rows> checks = context.connection().run(statement(sql::console::audit::checks));
    if (!checks)
        return checks.error();
    for (const Row& check : *checks) {
        Result<void> step = context.reportProgress(result.checks.size(), checks->size());
        if (step)
            step = runCheck(context, check.text(0), result.findings);
        if (!step)
            return step;
        result.checks << check.text(0);
    }
    return {};
}

} // namespace tekil::ui::audit
