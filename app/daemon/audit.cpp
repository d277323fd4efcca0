// tekild audit …: the audit log outside the database.
#include "app/daemon/commands.h"

#include "core/admin/audit/export.h"
#include "core/admin/audit/sealer.h"
#include "core/base/json.h"

#include <cstdio>
#include <fstream>
#include <iterator>

namespace tekil::daemon {

namespace {

int tellExport(const audit::ExportReport& report, const std::string& file, const char* did, bool json)
{
    if (json) {
        std::printf("%s\n", JsonWriter()
                                .member("file", file)
                                .number("from", report.from)
                                .number("to", report.to)
                                .member("hash", hex(report.head.hash))
                                .member("sealedAt", report.sealedAt)
                                .member("keyId", report.keyId)
                                .take()
                                .c_str());
        return 0;
    }
    std::printf("%s: %s entries %lld to %lld\nhead %s, sealed at %s, %s\n", file.c_str(), did,
                static_cast<long long>(report.from), static_cast<long long>(report.to),
                audit::textOf(report.head).c_str(), report.sealedAt.c_str(),
                report.keyId.empty() ? "not signed" : ("key " + report.keyId).c_str());
    return 0;
}

Result<audit::ExportReport> exportFrom(const Target& target, const AuditOptions& options)
{
    // A workspace is ours: what waits for its seal gets it first, also where no engine runs.
    if (target.workspace()) {
        auto files = audit::filesIn(target.workspace()->directory());
        if (!files)
            return files.error();
        auto sealer = audit::Sealer::open(*std::move(files));
        auto engine = db::Connection::open(target.dsn("tekil_engine"), {.applicationName = "tekild audit"});
        if (!sealer || !engine)
            return sealer ? engine.error() : sealer.error();
        if (const auto sealed = sealer->seal(*engine); !sealed)
            return sealed.error();
        for (const audit::Sealer::Problem& problem : {sealer->keyProblem(), sealer->headProblem()})
            if (!problem.cause.empty())
                std::fprintf(stderr, "tekild: %s\n", problem.detail.c_str());
    }
    auto connection = target.connectAsOwner(Target::Use::Reads);
    if (!connection)
        return connection.error();
    return audit::writeExport(*connection, options.from, options.to, options.out);
}

} // namespace

int auditExport(const TargetOptions& targetOptions, const AuditOptions& options, bool json)
{
    auto target = Target::open(targetOptions);
    if (!target)
        return fail(target.error());
    const auto report = exportFrom(*target, options);
    if (!report)
        return fail(report.error());
    if (const auto closed = target->close(); !closed)
        return fail(closed.error());
    return tellExport(*report, options.out, "holds", json);
}

int auditCheck(const AuditOptions& options, bool json)
{
    std::ifstream in(options.keys);
    audit::PublicKeys keys;
    if (const auto added = keys.add(std::string{std::istreambuf_iterator<char>(in), {}}); !added)
        return fail(Error{ErrorCode::InvalidArgument, options.keys + " " + added.error().detail});
    const auto report = audit::checkExport(options.file, keys);
    if (!report)
        return fail(report.error());
    return tellExport(*report, options.file, "unchanged since it was sealed:", json);
}

int auditKey(const TargetOptions& targetOptions, const AuditOptions& options)
{
    const auto print = [](const std::string& pem) {
        std::printf("%s", pem.c_str());
        return 0;
    };
    if (!options.key.empty()) {
        const audit::Files files = audit::filesBeside(options.key);
        if (options.make)
            if (const auto made = audit::makeKey(files); !made)
                return fail(made.error());
        const auto keys = audit::trustedKeys(files);
        if (!keys)
            return fail(keys.error());
        return keys->isEmpty() ? fail(Error{ErrorCode::IoFailed, options.key + " is not there"}) : print(keys->pem());
    }
    if (!targetOptions.dsn.empty())
        return usage("a server's key is a file beside it: name it with --file, and leave --dsn out");
    const std::string directory = workspaceDirectory(targetOptions);
    if (const auto there = workspace::Workspace::status(directory); !there)
        return fail(there.error());
    const auto files = audit::filesIn(directory);
    const auto own = files ? audit::openKey(*files) : Result<audit::SigningKey>(files.error());
    const auto keys = own ? audit::trustedKeys(*files) : Result<audit::PublicKeys>(own.error());
    return keys ? print(keys->pem()) : fail(keys.error());
}

} // namespace tekil::daemon
