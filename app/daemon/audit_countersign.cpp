// tekild audit countersign.
#include "app/daemon/admin_support.h"

#include "core/admin/audit/countersign.h"
#include "core/base/json.h"

namespace tekil::daemon {

namespace {

Result<audit::Head> countersignIn(const Target& target, const AuditOptions& options)
{
    auto files = options.key.empty() ? audit::filesIn(target.workspace()->directory())
                                     : audit::filesBeside(options.key);
    if (!files)
        return files.error();
    if (!options.head.empty())
        files->head = options.head;
    // It reads the whole log.
    auto owner = db::Connection::open(target.dsn("tekil_owner"),
                                      {.applicationName = "tekild audit", .statementTimeoutMs = 0});
    return owner ? audit::countersign(*owner, *files, runBy(), options.reason) : owner.error();
}

} // namespace

int auditCountersign(const TargetOptions& targetOptions, const AuditOptions& options, bool json)
{
    constexpr std::size_t kLongestReason = 2'000;
    if (options.reason.find_first_not_of(" \t\r\n") == std::string::npos || options.reason.size() > kLongestReason)
        return usage("--reason: use 1 to 2,000 bytes of text");
    auto target = Target::open(targetOptions);
    if (!target)
        return fail(target.error());
    if (options.key.empty() && !target->workspace())
        return usage("name the engines' audit key with --file");
    const auto head = countersignIn(*target, options);
    if (const auto closed = head ? target->close() : head.error(); !closed)
        return fail(closed.error());
    return tell(json, JsonWriter().number("to", head->number).member("hash", hex(head->hash)).take(),
                "countersigned the audit log up to entry " + audit::textOf(*head));
}

} // namespace tekil::daemon
