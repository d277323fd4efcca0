#include "app/daemon/commands.h"

#include "core/base/json.h"
#include "core/db/preflight.h"
#include "core/reconciliation/import/file_effects.h"
#include "core/reconciliation/import/profile_store.h"
#include "core/reconciliation/import/progress_text.h"
#include "core/reconciliation/import/settlement_import.h"
#include "core/reconciliation/readers/common/file_reading.h"

#include <fcntl.h>
#include <spdlog/spdlog.h>
#include <sys/resource.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <functional>
#include <utility>

namespace tekil::daemon {

namespace {

using namespace tekil::reconciliation;

void tellLine(const SettlementLine& line)
{
    const std::optional<Money>& money = moneyOf(line);
    const std::string amount = money ? money->decimal() + " " + std::string(money->currency().code()) : "";
    const References& refs = line.refs;
    const std::string& reference = !refs.operation.empty()  ? refs.operation
                                   : !refs.provider.empty() ? refs.provider
                                   : !refs.merchant.empty() ? refs.merchant
                                                            : refs.bank;
    std::printf("  line %-7lld %-20s %20s  %s\n", static_cast<long long>(line.physicalLine),
                std::string(nameOf(line.kind)).c_str(), amount.c_str(), reference.c_str());
}

void printParts(const FileReport& report)
{
    if (!report.sheet.empty())
        std::printf("sheet \"%s\"\n", report.sheet.c_str());
    if (!report.member.empty())
        std::printf("member %s\n", report.member.c_str());
    for (const MemberReport& member : report.members)
        std::printf("member %s: %lld lines, %s\n", member.name.c_str(), static_cast<long long>(member.lines),
                    std::string(nameOf(member.proof)).c_str());
}

// Notes neither prove nor contradict the file: unknown columns, unchecked totals, other sheets.
void printNotes(const FileReport& report)
{
    constexpr std::int64_t kMostNotes = 100;
    std::int64_t count = 0;
    for (const Finding& finding : report.findings) {
        if (!finding.holds || !finding.declared.empty() || ++count > kMostNotes)
            continue;
        const std::string place = finding.physicalLine > 0 ? "line " + std::to_string(finding.physicalLine) + ": " : "";
        std::printf("  note: %s%s\n", place.c_str(), finding.what.text.c_str());
    }
    if (count > kMostNotes)
        std::printf("  and %lld more notes\n", static_cast<long long>(count - kMostNotes));
}

void tell(const FileReport& report)
{
    std::printf("profile %s (%s), %s, %s\n", report.profile.c_str(), report.title.c_str(), report.dialect.c_str(),
                std::string(nameOf(report.container)).c_str());
    printParts(report);
    std::printf("read %lld = lines %lld + skipped %lld + rejected %lld\n", static_cast<long long>(report.read),
                static_cast<long long>(report.lines), static_cast<long long>(report.skipped),
                static_cast<long long>(report.rejected));
    if (report.provisional > 0)
        std::printf("%lld lines are provisional and have no effect\n", static_cast<long long>(report.provisional));
    for (const auto& [code, sums] : report.sums) {
        const auto currency = Currency::fromCode(code);
        const int exponent = currency ? currency->exponent() : 0;
        std::printf("%s: %lld lines, gross %s, fee %s, net %s\n", code.c_str(), static_cast<long long>(sums.count),
                    decimalFromMinor(sums.gross, exponent).c_str(), decimalFromMinor(sums.fee, exponent).c_str(),
                    decimalFromMinor(sums.net, exponent).c_str());
    }
    std::printf("control totals: %s, %s\n", std::string(nameOf(report.proof)).c_str(),
                std::string(nameOf(report.completeness)).c_str());
    for (const Finding& finding : report.findings)
        if (!finding.holds)
            std::printf("  line %lld: %s%s\n", static_cast<long long>(finding.physicalLine), finding.what.text.c_str(),
                        finding.declared.empty()
                            ? ""
                            : (": declared " + finding.declared + ", computed " + finding.computed).c_str());
    printNotes(report);
    for (const LayoutQuestion& question : report.questions)
        std::printf("  question: %s\n", question.what.text.c_str());
    for (const RejectedRecord& reject : report.firstRejects)
        std::printf("  line %lld rejected: %s\n", static_cast<long long>(reject.physicalLine), reject.why.text.c_str());
    if (const auto more = report.rejected - static_cast<std::int64_t>(report.firstRejects.size()); more > 0)
        std::printf("  and %lld more rejected\n", static_cast<long long>(more));
    for (const SettlementLine& line : report.firstLines)
        tellLine(line);
    if (const auto more = report.lines - static_cast<std::int64_t>(report.firstLines.size()); more > 0)
        std::printf("  and %lld more lines\n", static_cast<long long>(more));
}

// What tied lines to payments: tekil.settlement_rule, for people.
std::string_view ruleInWords(std::string_view rule)
{
    constexpr std::array<std::pair<std::string_view, std::string_view>, 7> kWords{{
        {"R3", "by the payment's own id or the provider's reference"},
        {"R4", "as refunds"},
        {"R5", "by the merchant's reference"},
        {"R6", "by the acquirer's reference"},
        {"R7", "as instalments"},
        {"R8", "as one of several captures"},
        {"R9", "with a rounding difference of one minor unit"},
    }};
    const auto* known = std::find_if(kWords.begin(), kWords.end(),
                                     [rule](const auto& each) { return each.first == rule; });
    return known == kWords.end() ? rule : known->second;
}

// What follows, in words: payments that end, and cases by their kind.
void tellConsequences(const std::map<std::string, std::int64_t>& counts, const char* when)
{
    for (const auto& [name, count] : counts) {
        const std::string what = name == "charged"          ? "Unknown payments completed"
                                 : name == "not_charged"    ? "Unknown payments failed as not charged"
                                 : name == "refunded"       ? "Unknown refunds completed"
                                 : name == "withdrawn"      ? "Unknown withdrawals completed"
                                 : name == "returned"       ? "withdrawals returned"
                                 : name == "other_traffic"  ? "lines of other systems"
                                 : name == "wait"           ? "deferred: an operation is still in flight"
                                 : name == "ask"            ? "waiting for a status inquiry"
                                 : name == "payout_arrived" ? "payouts matched to bank deposits"
                                                            : "cases: " + name;
        if (name != "settled")
            std::printf("%s%lld %s\n", when, static_cast<long long>(count), what.c_str());
    }
}

void tell(const ImportReport& report, bool preview)
{
    tell(report.file);
    if (report.state == ImportState::KnownContent) {
        std::printf("the same content was imported before, as file %lld (%s); %s\n",
                    static_cast<long long>(report.fileId), report.known.c_str(),
                    report.released                      ? "its held effects are applied"
                    : report.confirmed > 0               ? "its unconfirmed rows count as evidence now"
                    : report.confirmedLayout && !preview ? "its layout is confirmed"
                                                         : "nothing changed");
        return;
    }
    if (report.state == ImportState::Quarantined)
        return;
    std::printf("%s %s: read %lld = new %lld + known %lld + skipped %lld + rejected %lld\n",
                preview ? "preview, of" : "imported, of", report.provider.c_str(),
                static_cast<long long>(report.file.read), static_cast<long long>(report.inserted),
                static_cast<long long>(report.alreadyKnown), static_cast<long long>(report.file.skipped),
                static_cast<long long>(report.file.rejected));
    for (const auto& [file, count] : report.knownFrom)
        std::printf("known: %lld from %s\n", static_cast<long long>(count), file.c_str());
    for (const auto& [rule, count] : report.matches)
        std::printf("matched: %lld %s (%s)\n", static_cast<long long>(count), std::string(ruleInWords(rule)).c_str(),
                    rule.c_str());
    if (report.matches.empty())
        std::printf("matched: none\n");
    if (report.lacking > 0)
        std::printf("the file omits %lld completed payments of its period: they get cases, and no payment is failed as "
                    "not charged\n",
                    static_cast<long long>(report.lacking));
    if (!report.why.empty())
        std::printf("approval required: %s\n", report.why.c_str());
}

// Reads, maps and proves without a database.
int readOnly(int fd, const Profile* profile, const SettlementOptions& options, bool json)
{
    const auto report = readFile(fd, {.profile = profile, .limits = {}, .sheet = options.sheet});
    if (!report)
        return fail(Error{report.error().code, options.file + ": " + report.error().detail});
    if (json)
        std::printf("%s\n", reportJson(*report).c_str());
    else
        tell(*report);
    if (const auto sound = acceptable(*report); !sound)
        return fail(Error{sound.error().code, options.file + ": validation failed: " + sound.error().detail});
    if (!json)
        std::printf("there is no workspace, so nothing was matched\n");
    return 0;
}

std::function<bool(const ImportProgress&)> progressLog()
{
    return [text = ProgressText(ProgressText::Clock::now())](const ImportProgress& progress) mutable {
        if (const auto line = text.at(ProgressText::Clock::now(), progress))
            spdlog::info("import: {}", *line);
        return true;
    };
}

int import(db::Connection& connection, int fd, const Profile* profile, const SettlementOptions& options, bool json)
{
    constexpr int kNicer = 10; // payments come first
    setpriority(PRIO_PROCESS, 0, kNicer);
    const auto report = importFile(connection, fd,
                                   {.profile = profile,
                                    .provider = options.provider,
                                    .name = options.file,
                                    .channel = Channel::Command,
                                    .by = "tekild settlement, uid " + std::to_string(getuid()),
                                    .hold = options.hold,
                                    .preview = options.preview,
                                    .goesOn = progressLog(),
                                    .sheet = options.sheet,
                                    .confirmsLayout = options.confirmsLayout});
    if (!report)
        return fail(Error{report.error().code, options.file + ": " + report.error().detail});
    std::map<std::string, std::int64_t> applied = report->consequences;
    const bool applies = !options.preview && !report->held
                         && (report->state == ImportState::Imported || report->released || report->confirmed > 0);
    if (applies) {
        // The server's process stands back while it imports; what ends payments holds rows that others wait for.
        const auto fresh = connection.reconnect();
        auto all = fresh ? applyFileEffects(connection, report->fileId) : fresh.error();
        if (!all)
            return fail(
                Error{all.error().code, "imported; an engine with the role reconcile will apply the remaining effects: "
                                            + all.error().detail});
        applied = *std::move(all);
    }
    if (json) {
        std::string text = importJson(*report);
        text.pop_back(); // its closing brace
        std::printf("%s,\"%s\":%s}\n", text.c_str(), applies ? "applied" : "wouldApply", countsJson(applied).c_str());
    } else {
        tell(*report, options.preview);
        tellConsequences(applied, applies ? "" : options.preview ? "would be: " : "approval required: ");
        if (const auto files = applies ? postingProgress(connection) : std::vector<std::string>())
            for (const std::string& file : *files)
                std::printf("%s; an engine with the role reconcile does the rest, and logs its progress\n",
                            file.c_str());
    }
    if (report->state == ImportState::Quarantined)
        return fail(Error{ErrorCode::Refused, options.file + ": quarantined, no line was applied: " + report->why
                                                  + (report->file.questions.empty() ? "" : " with --confirm-layout")});
    return 0;
}

// An account that has no workspace yet may still look at a file.
bool hasTarget(const TargetOptions& target)
{
    const std::filesystem::path directory = workspaceDirectory(target);
    return !target.dsn.empty() || !target.workspace.empty()
           || (!directory.empty() && std::filesystem::exists(directory / "data"));
}

// Runs `run` with the profile that was asked for, or with none.
int withProfile(const std::string& name, const std::function<Result<Profile>(const std::string&)>& find,
                const std::function<int(const Profile*)>& run)
{
    if (name.empty())
        return run(nullptr);
    const auto profile = find(name);
    if (!profile)
        return profile.error().code == ErrorCode::InvalidArgument ? usage("--profile: " + profile.error().detail)
                                                                  : fail(profile.error());
    return run(&*profile);
}

int withDatabase(const TargetOptions& where, int fd, const SettlementOptions& options, bool json)
{
    auto target = Target::open(where);
    if (!target)
        return fail(target.error());
    int code = 0;
    {
        auto connection = connectForImport(target->dsn("tekil_engine"));
        if (connection)
            if (const auto checked = db::checkBeforeChange(*connection, db::Preflight::Schema); !checked)
                connection = checked.error();
        code = !connection
                   ? fail(connection.error())
                   : withProfile(
                         options.profile, [&](const std::string& name) { return findProfile(*connection, name); },
                         [&](const Profile* profile) { return import(*connection, fd, profile, options, json); });
    }
    if (const auto closed = target->close(); !closed)
        return fail(closed.error());
    return code;
}

} // namespace

int importSettlement(const TargetOptions& target, const SettlementOptions& options, bool json)
{
    // Without blocking: a pipe is refused, not waited for.
    const int fd = open(options.file.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
    if (fd < 0)
        return fail(Error{ErrorCode::IoFailed, options.file + " cannot be read: " + std::strerror(errno)});
    const int code = options.preview && !hasTarget(target)
                         ? withProfile(options.profile, profileNamed,
                                       [&](const Profile* profile) { return readOnly(fd, profile, options, json); })
                         : withDatabase(target, fd, options, json);
    close(fd);
    return code;
}

} // namespace tekil::daemon
