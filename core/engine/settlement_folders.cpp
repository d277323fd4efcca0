#include "core/engine/settlement_folders.h"

#include "core/reconciliation/import/profile_store.h"
#include "core/reconciliation/import/settlement_import.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace tekil::engine {

namespace {

using namespace std::chrono_literals;
using reconciliation::WatchedFolder;

constexpr auto kLook = 500ms;

std::string number(std::int64_t count)
{
    return std::to_string(count);
}

std::string wordsFor(const reconciliation::ImportReport& report)
{
    if (report.state == reconciliation::ImportState::KnownContent)
        return (report.released ? "its held effects are applied" : "nothing changed")
               + std::string(": the same content was imported before, as ") + report.known;
    return "imported as file " + number(report.fileId) + " (" + report.file.profile + ", "
           + std::string(nameOf(report.file.proof)) + ", " + std::string(nameOf(report.file.completeness)) + "): read "
           + number(report.file.read) + " = new " + number(report.inserted) + " + known " + number(report.alreadyKnown)
           + " + skipped " + number(report.file.skipped) + " + rejected " + number(report.file.rejected)
           + (report.held ? "; approval required" : "") + (report.why.empty() ? "" : ", since " + report.why);
}

std::string refusal(const Result<reconciliation::ImportReport>& report)
{
    if (!report)
        return "refused: " + report.error().detail;
    return "refused: " + report->why + " (read " + number(report->file.read) + ", taken 0, skipped "
           + number(report->file.skipped) + ", rejected " + number(report->file.rejected) + ")";
}

} // namespace

SettlementFolders::SettlementFolders(jobs::ConnectionPool& pool, const std::string& dsn, int niceness,
                                     std::chrono::milliseconds quietTime)
    : PeriodicTask({.name = "folders",
                    .period = std::min(kLook, quietTime),
                    .niceness = niceness,
                    .startsAtOnce = true,
                    .onHold = [this] { m_importer.shutDown(); },
                    .interrupt = [this] { m_importer.shutDown(); }},
                   [this] { return look(); }),
      m_quietTime(quietTime), m_pool(pool), m_importer(dsn, reconciliation::importSettings())
{
}

Result<void> SettlementFolders::look()
{
    Result<db::Rows> rows = db::Rows();
    const auto list = [&rows](db::Connection& connection) {
        rows = connection.run(sql::settlement::folders, {}, db::Mode::Reads);
        return rows ? Result<void>() : rows.error();
    };
    if (auto listed = m_pool.use(list, [this] { return isHeld(); }); !listed)
        return listed;
    for (int row = 0; row < rows->count(); ++row) {
        const auto text = [&](int column) {
            const auto value = rows->optionalText(row, column);
            return value ? std::optional(std::string(*value)) : std::nullopt;
        };
        lookInto({*text(0), *text(1), text(2).value_or(""), text(3), text(4)});
    }
    m_importer.close();
    return {};
}

void SettlementFolders::lookInto(const Source& source)
{
    WatchedFolder& folder = m_folders.try_emplace(source.folder, source.folder, m_quietTime).first->second;
    const auto taken = folder.look([&](int fd, const std::string& name) { return take(source, fd, name); });
    tell(source.folder, taken ? "" : taken.error().detail);
}

WatchedFolder::Outcome SettlementFolders::take(const Source& source, int fd, const std::string& name)
{
    if (isHeld())
        return {WatchedFolder::Fate::Later, {}};
    const auto opened = m_importer.get();
    if (!opened) {
        spdlog::warn("{} of {} is deferred: {}", name, source.provider, opened.error().detail);
        return {WatchedFolder::Fate::Later, {}};
    }
    db::Connection& connection = **opened;
    reconciliation::ImportOptions options{
        .provider = source.provider, .name = name, .channel = reconciliation::Channel::Folder, .by = "folder"};
    std::optional<reconciliation::Profile> profile;
    if (!source.profile.empty()) {
        auto named = reconciliation::findProfile(connection, source.profile);
        if (!named) {
            spdlog::warn("{} of {} is deferred: {}", name, source.provider, named.error().detail);
            return {WatchedFolder::Fate::Later, {}};
        }
        profile = *std::move(named);
        profile->dayZone = source.zone.value_or(profile->dayZone);
        if (source.cutOff)
            profile->cutOffMinute = reconciliation::readCutOff(*source.cutOff).value_or(profile->cutOffMinute);
        options.profile = &*profile;
    }
    const auto report = reconciliation::importFile(connection, fd, options);
    if (!report && !reconciliation::isTheFiles(report.error().code)) {
        spdlog::warn("{} of {} will be retried: {}", name, source.provider, report.error().detail);
        return {WatchedFolder::Fate::Later, {}};
    }
    const bool sound = report && report->state != reconciliation::ImportState::Quarantined;
    const std::string words = sound ? wordsFor(*report) : refusal(report);
    spdlog::log(sound ? spdlog::level::info : spdlog::level::warn, "{} of {}: {}", name, source.provider, words);
    return {sound ? WatchedFolder::Fate::Done : WatchedFolder::Fate::Refused, words};
}

// A problem is told once, and again when it is another one.
void SettlementFolders::tell(const std::string& folder, const std::string& problem)
{
    std::string& told = m_told[folder];
    if (!problem.empty() && problem != told)
        spdlog::warn("cannot import settlement files yet: {}", problem);
    told = problem;
}

} // namespace tekil::engine
