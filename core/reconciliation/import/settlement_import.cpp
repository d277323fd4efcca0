#include "core/reconciliation/import/settlement_import.h"

#include "core/base/json.h"
#include "core/db/timeouts.h"
#include "core/reconciliation/import/converted_rows.h"
#include "core/reconciliation/import/import_transaction.h"
#include "core/reconciliation/import/layout_review.h"
#include "core/reconciliation/import/line_batch.h"
#include "core/reconciliation/import/profile_store.h"
#include "core/reconciliation/import/row_confirmation.h"
#include "core/reconciliation/import/schema27_imports.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/storable.h"
#include "sql_queries.h"

#include <spdlog/spdlog.h>

#include <sys/stat.h>

#include <algorithm>
#include <utility>

namespace tekil::reconciliation {

namespace {

constexpr std::int64_t kAnalyzedLines = 5'000; // a file with so many changes the planner's statistics
constexpr std::chrono::milliseconds kReadingStep{50};
constexpr std::size_t kStepLines = 1'000;
constexpr std::size_t kStepEntries = 10'000; // of a statement, whose equal entries are told apart within a batch
constexpr std::size_t kLookupsPerLine = 5; // a step looks up so many rows in the time that it stores one line
constexpr std::size_t kMostRejects = 1'000; // in one statement
constexpr std::size_t kRejectBytes = 4'096; // that are kept of a record
constexpr std::int64_t kMostStrangers = 1'000; // charges that no payment here is, in a file without any other
constexpr std::int64_t kMostLines = 50'000'000; // their keys take 1.3 GB in a temporary file
// A file system's clock ticks; a file's time may lie a little before the instant at which it was written.
constexpr std::int64_t kTickUs = 1'000'000;

struct Provider {
    std::int64_t id = 0;
    std::string name;
    bool isTrusted = false;
    std::optional<std::string> zone, cutOff; // of its days; none: as the profile says
    Zone ledgerZone;
};

// A time whose zone the file does not state is read in the ledger's, so that its row falls on the day that it prints.
void placeInLedgerZone(SettlementLine& line, const Zone& ledgerZone)
{
    if (line.localTime)
        line.eventUs = ledgerZone.toUtcUs(*line.localTime);
}

// Of a profile that a person wrote; none of any other.
std::optional<std::int64_t> writtenVersion(const FileReport& file)
{
    return file.profileVersion > 0 ? std::optional<std::int64_t>(file.profileVersion) : std::nullopt;
}

// Whose file it is.
Result<Provider> providerOf(db::Connection& connection, const ImportOptions& options, const FileReport& file)
{
    std::vector<Uuid> operations;
    std::vector<std::string> merchants;
    for (const SettlementLine& line : file.firstLines) {
        // An order number may be an operation id. That can find the provider, but never overrules a named one.
        const bool byOrder = line.refs.operation.empty() && options.provider.empty();
        if (const auto id = Uuid::fromText(byOrder ? line.refs.merchant : line.refs.operation))
            operations.push_back(*id);
        if (!line.refs.merchant.empty())
            merchants.push_back(storable(line.refs.merchant));
    }
    db::Params params;
    params.add(options.provider).add(file.profile).add(operations).add(merchants).add(nameOf(options.channel));
    params.add(writtenVersion(file));
    const auto rows = connection.run(sql::settlement::findProvider, params, db::Mode::Reads);
    if (!rows)
        return rows.error();
    if (rows->count() == 1) {
        if (rows->boolean(0, 5))
            return failure(ErrorCode::Refused, reason("provider_mismatch", rows->text(0, 1)));
        const auto ledgerZone = Zone::fromName(std::string(rows->text(0, 6)));
        if (!ledgerZone)
            return ledgerZone.error();
        Provider provider{rows->int64(0, 0), std::string(rows->text(0, 1)), rows->boolean(0, 2), {}, {}, *ledgerZone};
        if (!rows->isNull(0, 3)) {
            provider.zone = std::string(rows->text(0, 3));
            provider.cutOff = std::string(rows->text(0, 4));
        }
        return provider;
    }
    std::string names;
    for (int row = 0; row < rows->count(); ++row)
        names += (row == 0 ? "" : ", ") + std::string(rows->text(row, 1));
    if (!options.provider.empty())
        return failure(ErrorCode::Refused, reason("provider_not_found", options.provider));
    return failure(ErrorCode::Refused,
                   rows->count() == 0 ? reason("no_providers") : reason("provider_not_detected", names));
}

// ANALYZE holds locks until its transaction ends, so it ends the step.
Result<void> analyze(ImportTransaction& steps, const FileReport& file)
{
    if (file.lines < kAnalyzedLines)
        return {};
    const auto done = steps.current().run(sql::settlement::learnSizes);
    return done ? steps.endStep() : done.error();
}

// Takes the lines of the second reading into the database, a batch in each step. After an error it stores nothing.
class Storing : public LineSink {
public:
    Storing(ImportTransaction& steps, std::size_t stepLines, ImportReport& report, const Provider& provider,
            const Profile& profile, const Schema27Lines& earlier)
        : m_steps(steps), m_stepLines(stepLines), m_report(report), m_provider(provider), m_earlier(earlier),
          m_identities(profile, report.file.lines), m_dialect(report.file.dialect), m_batch(report.file.unreadColumn)
    {
    }

    const Result<void>& done() const { return m_done; }
    // Lines of other files that this one lists without an unread column.
    const std::vector<std::int64_t>& confirmed() const { return m_confirmed; }
    const ConvertedRows& converted() const { return m_converted; }
    void enterMember(std::size_t member);
    void line(SettlementLine line) override
    {
        if (!m_done)
            return;
        // A notification tells beforehand what the account's statement will book, and that tells it again.
        if (m_dialect.starts_with("camt.054"))
            line.state = MoneyState::Pending;
        m_converted.add(line);
        const LineIdentity identity = m_identities.next(line);
        placeInLedgerZone(line, m_provider.ledgerZone); // only now: an identity does not depend on the ledger's zone
        const auto earlier = m_earlier.stored.find({m_member, line.physicalLine});
        m_batch.add(line, earlier == m_earlier.stored.end() ? identity : earlier->second, m_report.file.kind);
        if (m_batch.size() >= m_stepLines)
            storeLines();
    }
    void skipped(SkippedRecord /*record*/) override {}
    void rejected(RejectedRecord record) override
    {
        record.raw = record.raw.substr(0, kRejectBytes); // a copy: it frees what is not kept
        if (m_member < m_report.file.members.size())
            record.why = reason("within", m_report.file.members[m_member].name, record.why);
        m_rejects.push_back(std::move(record));
        if (m_rejects.size() >= kMostRejects)
            storeRejects();
    }
    Result<void> finish()
    {
        if (m_batch.size() > 0)
            storeLines();
        if (!m_rejects.empty())
            storeRejects();
        return m_done;
    }

private:
    void storeLines();
    void storeRejects();

    ImportTransaction& m_steps;
    std::size_t m_stepLines;
    ImportReport& m_report;
    const Provider& m_provider;
    const Schema27Lines& m_earlier;
    LineIdentities m_identities;
    std::string m_dialect; // of the current member
    std::size_t m_member = 0;
    LineBatch m_batch;
    ConvertedRows m_converted;
    std::vector<RejectedRecord> m_rejects;
    std::vector<std::int64_t> m_confirmed;
    Result<void> m_done;
};

// What a step came to. Refused: what the file tells waits for people already, as another one tells it.
Result<void> countInto(ImportReport& report, const db::Rows& rows)
{
    for (int row = 0; row < rows.count(); ++row) {
        const std::string_view what = rows.text(row, 0);
        const std::string name(rows.text(row, 1));
        if (what == "held")
            return failure(ErrorCode::Refused, reason("overlaps_held_file", name));
        if (what == "match")
            report.matches[name] += rows.int64(row, 2);
        else if (what == "cover")
            report.lacking = rows.int64(row, 2);
        else if (what == "waits") {
            report.held = true;
            report.why = name;
        } else if (what == "known")
            report.knownFrom[name] += rows.int64(row, 2);
        else if (what == "line")
            report.inserted += rows.int64(row, 2);
    }
    return {};
}

// Each member of an archive is stored like a file of its own, so a line that two members share is stored once.
void Storing::enterMember(std::size_t member)
{
    if (m_batch.size() > 0)
        storeLines();
    m_identities.restart();
    m_member = member;
    if (member < m_report.file.members.size()) // otherwise the file has changed, which its hash will show
        m_dialect = m_report.file.members[member].dialect;
}

void Storing::storeLines()
{
    if (m_done)
        m_done = m_identities.status();
    if (!m_done)
        return;
    const bool wasEmpty = m_report.inserted == 0;
    const auto rows = m_steps.current().run(sql::settlement::addLines, m_batch.take(m_report.fileId, m_provider.id));
    m_done = rows ? countInto(m_report, *rows) : rows.error();
    if (!m_done)
        return;
    for (int row = 0; row < rows->count(); ++row)
        if (rows->text(row, 0) == "confirm")
            m_confirmed.push_back(rows->int64(row, 2));
    m_done = m_steps.endStep();
    if (m_done && wasEmpty && m_report.inserted > 0)
        m_done = analyze(m_steps, m_report.file);
}

void Storing::storeRejects()
{
    std::vector<std::int64_t> records, physicalLines;
    std::vector<std::string> whys, reasons, raws;
    for (const RejectedRecord& reject : m_rejects) {
        records.push_back(reject.record);
        physicalLines.push_back(reject.physicalLine);
        whys.push_back(storable(reject.why.text));
        reasons.push_back(reasonJson(reject.why).value_or("null"));
        raws.push_back(reject.raw);
    }
    m_rejects.clear();
    if (!m_done)
        return;
    db::Params params;
    params.add(m_report.fileId).add(records).add(physicalLines).add(whys).addByteaArray(raws).add(reasons);
    const auto stored = m_steps.current().run(sql::settlement::addRejects, params);
    m_done = stored ? m_steps.endStep() : stored.error();
}

std::string lastPart(const std::string& path)
{
    const std::string name = storable(path.substr(path.rfind('/') + 1), 200);
    return name.empty() ? "unnamed" : name;
}

std::string importerOf(const ImportOptions& options)
{
    return options.by.empty() ? "tekild" : storable(options.by, 200);
}

// Absence from a file means something only where it lists every booking of a time that was over when it was written,
// proves itself, and lost no record.
std::optional<Interval> coverOf(const FileReport& file, int fd)
{
    struct stat status{};
    if (!file.period || file.period->fromUs >= file.period->toUs || fstat(fd, &status) != 0)
        return std::nullopt;
    const std::int64_t writtenUs = status.st_mtim.tv_sec * 1'000'000 + status.st_mtim.tv_nsec / 1'000;
    const bool isProved = file.proof == ProofState::Proved || file.proof == ProofState::ProvedWithinRounding;
    const bool isWhole = file.kind == ReportKind::Transactions && isProved
                         && file.completeness == Completeness::Complete && file.rejected == 0;
    return isWhole && writtenUs + kTickUs >= file.period->toUs ? file.period : std::nullopt;
}

// Whether a refund that such a source lacks was not made.
bool listsRefunds(const Profile& profile)
{
    return std::any_of(profile.kinds.begin(), profile.kinds.end(),
                       [](const auto& known) { return known.second == LineKind::Refund; });
}

// Reading's own progress as the import's. `known`: the content's size, where it was read before.
std::function<bool(std::int64_t, std::optional<std::int64_t>)> told(const ImportOptions& options, ImportPhase phase,
                                                                    std::optional<std::int64_t> known)
{
    if (!options.goesOn)
        return {};
    return [&options, phase, known](std::int64_t bytes, std::optional<std::int64_t> total) {
        return options.goesOn({.phase = phase, .doneBytes = bytes, .totalBytes = known ? known : total});
    };
}

ReadingOptions firstReading(const Profile* profile, const ImportOptions& options, std::optional<std::int64_t> known)
{
    return {.profile = profile,
            .limits = {},
            .firstLines = options.firstLines,
            .goesOn = told(options, ImportPhase::Reading, known),
            .sheet = options.sheet};
}

// The same with pauses, for a reading outside any transaction.
ReadingOptions paced(ReadingOptions reading, db::Connection& connection)
{
    reading.goesOn = [&connection, goesOn = std::move(reading.goesOn),
                      pace = ImportPace()](std::int64_t bytes, std::optional<std::int64_t> total) mutable {
        if (pace.worked() >= kReadingStep) {
            // The import's next statement reports a lost connection.
            const auto latest = connection.run(sql::settlement::latestXid, {}, db::Mode::Reads);
            pace.rest(latest ? latest->int64(0, 0) : 0);
        }
        return !goesOn || goesOn(bytes, total);
    };
    return reading;
}

// One file's import on one connection.
class Import {
public:
    Import(db::Connection& connection, int fd, const ImportOptions& options, const Profile& profile,
           ImportReport& report)
        : m_connection(connection), m_fd(fd), m_options(options), m_profile(profile), m_report(report)
    {
    }
    Result<void> run();

private:
    Result<void> readByProvidersDays();
    Result<void> review(db::Transaction& transaction);
    Result<bool> isKnown(db::Transaction& transaction, bool isSound);
    Result<void> release(db::Transaction& transaction);
    Result<void> confirm(db::Transaction& transaction);
    Result<void> addFile(db::Transaction& transaction);
    Result<void> runInTurn(ImportTransaction& steps);
    Result<Schema27Lines> findEarlierLines(ImportTransaction& steps, ReadingOptions reading) const;
    Result<void> storeLines(ImportTransaction& steps, const Profile& profile);
    Result<void> storeFailedPayouts(db::Transaction& transaction) const;
    Result<void> storeCover(db::Transaction& transaction, const Profile& profile);
    Result<void> endMatchingStep(ImportTransaction& steps) const;
    Result<void> runInSteps(ImportTransaction& steps, const sql::Statement& statement) const;
    Result<void> listReferences(ImportTransaction& steps) const;
    Result<void> matchNamedLines(ImportTransaction& steps);
    Result<void> matchPaymentLines(ImportTransaction& steps);
    Result<void> matchInSteps(ImportTransaction& steps);
    Result<std::string> findAbsenceTimes(ImportTransaction& steps) const;
    Result<void> store(ImportTransaction& steps);
    Result<void> finish(db::Transaction& transaction, const std::string& absenceTimes);
    Result<void> commit(db::Transaction& transaction);
    Result<void> lookAgain();
    Result<void> refuseStrangers(db::Transaction& transaction);
    std::function<bool()> goesOnIn(ImportPhase phase) const;
    std::size_t stepLines() const;

    db::Connection& m_connection;
    int m_fd;
    const ImportOptions& m_options;
    const Profile& m_profile;
    ConvertedRows m_converted;
    ImportReport& m_report;
    Provider m_provider;
    LayoutReview m_layout;
    std::vector<std::int64_t> m_confirmed; // as Storing::confirmed()
    std::optional<Profile> m_ownDays; // the file's profile, where the provider's days begin at another time
};

Result<void> Import::run()
{
    const auto provider = providerOf(m_connection, m_options, m_report.file);
    if (!provider) {
        const auto readable = acceptable(m_report.file);
        return readable ? provider.error() : readable.error();
    }
    m_provider = *provider;
    if (const auto read = readByProvidersDays(); !read)
        return read;
    m_report.provider = provider->name;
    for (SettlementLine& line : m_report.file.firstLines)
        placeInLedgerZone(line, provider->ledgerZone);
    // A person's own text that nobody named and nobody has released says which column is the money.
    const bool isReadAnyhow = !m_options.profile && m_report.file.profileVersion > 0 && !provider->isTrusted;
    m_report.held = m_options.hold || isReadAnyhow || (m_options.channel != Channel::Command && !provider->isTrusted);
    ImportTransaction steps(m_connection, m_provider.id);
    const bool isStatement = m_report.file.kind == ReportKind::Statement;
    if (const auto begun = steps.begin(isStatement, m_options.lowersPriority, goesOnIn(ImportPhase::Reading)); !begun)
        return begun;
    const auto done = runInTurn(steps);
    if (!done || m_options.preview)
        steps.discard(goesOnIn(ImportPhase::Matching));
    return done;
}

Result<void> Import::runInTurn(ImportTransaction& steps)
{
    db::Transaction& transaction = steps.current();
    if (const auto reviewed = review(transaction); !reviewed)
        return reviewed;
    const auto sound = acceptable(m_report.file);
    // Only now: whoever had the turn may have brought the same.
    const auto known = isKnown(transaction, sound.ok());
    if (!known)
        return known.error();
    if (*known)
        return m_report.released ? release(transaction) : sound ? confirm(transaction) : Result<void>();
    if (!sound) {
        m_report.state = ImportState::Quarantined;
        m_report.why = sound.error().detail;
        m_report.whyJson = reasonJson(reasonOf(sound.error()));
    }
    if (const auto added = addFile(transaction); !added)
        return added;
    if (sound)
        if (const auto stored = store(steps); !stored)
            return stored;
    return m_options.preview ? Result<void>() : commit(transaction);
}

Result<void> Import::review(db::Transaction& transaction)
{
    if (m_options.channel == Channel::Provider) // Tekil has written a fetched file's columns itself
        m_report.file.questions.clear();
    auto layout = reviewLayout(transaction, m_provider.id, lastPart(m_report.file.profile), m_report.file,
                               m_options.confirmsLayout);
    if (!layout)
        return layout.error();
    m_layout = *std::move(layout);
    m_report.confirmedLayout = m_layout.outcome == LayoutReview::Outcome::Confirmed;
    return {};
}

// A file names a day, and when that begins is the provider's to say.
Result<void> Import::readByProvidersDays()
{
    if (!m_provider.zone)
        return {};
    const int cutOff = readCutOff(*m_provider.cutOff).value_or(m_profile.cutOffMinute);
    if (*m_provider.zone == (m_profile.dayZone.empty() ? m_profile.zone : m_profile.dayZone)
        && cutOff == m_profile.cutOffMinute)
        return {};
    m_ownDays = m_profile;
    m_ownDays->dayZone = *m_provider.zone;
    m_ownDays->cutOffMinute = cutOff;
    ReadingOptions again = paced(firstReading(&*m_ownDays, m_options, m_report.file.contentBytes), m_connection);
    again.sheet = m_report.file.sheet;
    auto read = readFile(m_fd, again);
    if (!read)
        return read.error();
    m_report.file = *std::move(read);
    return {};
}

// What a known file concluded waits for two people, and now it comes by the provider's own way, which needs none.
Result<void> Import::release(db::Transaction& transaction)
{
    if (const auto released = transaction.run(sql::settlement::release, db::Params().add(m_report.fileId)); !released)
        return released.error();
    return commit(transaction);
}

// A known file may be read in full by now, by a profile that has mapped or ignored its unknown columns.
Result<void> Import::confirm(db::Transaction& transaction)
{
    if (m_report.state != ImportState::KnownContent)
        return {};
    if (!m_report.held && m_report.file.unreadColumn.empty()) {
        ReadingOptions again = firstReading(&m_profile, m_options, m_report.file.contentBytes);
        again.sheet = m_report.file.sheet;
        again.monthFirst = m_report.file.monthFirst;
        const auto confirmed = confirmRows(transaction, m_report.fileId, m_fd, again);
        if (!confirmed)
            return confirmed.error();
        m_report.confirmed = *confirmed;
    }
    const bool hasChanged = m_report.confirmed > 0 || m_report.confirmedLayout;
    return !hasChanged || m_options.preview ? Result<void>() : commit(transaction);
}

Result<bool> Import::isKnown(db::Transaction& transaction, bool isSound)
{
    db::Params params;
    params.add(m_provider.id).add(m_report.file.contentSha256).add(lastPart(m_report.file.profile));
    params.add(writtenVersion(m_report.file)).add(sumsJson(m_report.file));
    const auto rows = transaction.run(sql::settlement::knownFile, params);
    if (!rows)
        return rows.error();
    // What was refused once may be read rightly by now: by a corrected profile, or with the provider's own days.
    if (rows->count() == 0 || (isSound && rows->text(0, 1) == "quarantined"))
        return false;
    // Nothing has come of it yet, and it is read otherwise now: the new import takes its place.
    // A profile that is detected differently since an upgrade is not such a decision.
    const bool isSchema27 = rows->boolean(0, 7);
    if (rows->text(0, 5) == "held" && !rows->boolean(0, 6) && (!isSchema27 || (isSound && m_options.profile)))
        return false;
    m_report.fileId = rows->int64(0, 0);
    m_report.known = std::string(rows->text(0, 2)) + ", " + std::string(rows->text(0, 3));
    m_report.state = ImportState::KnownContent;
    m_report.alreadyKnown = m_report.file.lines;
    // The provider's own way proves it. A person who types a command is one person, whoever brought it before.
    // What waits for a reason of its own goes on waiting.
    // So does a file that was misread before an upgrade.
    const bool isReadAlike = !isSchema27 || (isSound && rows->boolean(0, 8));
    m_report.released = rows->text(0, 5) == "held" && isReadAlike && rows->isNull(0, 4) && !m_report.held
                        && m_options.channel != Channel::Command && !m_options.preview;
    if (rows->text(0, 1) == "quarantined") {
        m_report.state = ImportState::Quarantined;
        m_report.alreadyKnown = 0;
    }
    if (!rows->isNull(0, 4))
        m_report.why = rows->text(0, 4);
    if (!rows->isNull(0, 9))
        m_report.whyJson = rows->text(0, 9);
    return true;
}

Result<void> Import::addFile(db::Transaction& transaction)
{
    const FileReport& file = m_report.file;
    const bool isSound = m_report.state != ImportState::Quarantined;
    db::Params params;
    params.add(m_provider.id).add(lastPart(file.profile)).add(nameOf(file.format)).add(nameOf(file.kind));
    params.add(lastPart(m_options.name)).add(nameOf(m_options.channel)).add(file.fileSha256).add(file.contentSha256);
    params.add(file.contentBytes).add(nameOf(file.proof)).add(nameOf(file.completeness)).add(findingsJson(file));
    params.add(sumsJson(file)).add(file.read).add(file.skipped);
    params.add(isSound ? std::nullopt : std::optional(storable(m_report.why))).add(file.rejected);
    params.add(m_report.held ? "held" : "at_once").add(importerOf(m_options));
    params.add(writtenVersion(file)).add(file.members.empty() ? std::nullopt : std::optional(membersJson(file)));
    params.add(m_report.whyJson);
    const auto rows = transaction.run(sql::settlement::addFile, params);
    if (!rows)
        return rows.error();
    m_report.fileId = rows->int64(0, 0);
    return {};
}

Result<Schema27Lines> Import::findEarlierLines(ImportTransaction& steps, ReadingOptions reading) const
{
    Result<void> stepped;
    const auto goesOn = told(m_options, ImportPhase::Reading, m_report.file.contentBytes);
    reading.goesOn = [&](std::int64_t bytes, std::optional<std::int64_t> total) {
        stepped = steps.endLongStep();
        return stepped && (!goesOn || goesOn(bytes, total));
    };
    auto earlier = findSchema27Lines(steps.current(), m_provider.id, m_fd, reading);
    if (!stepped)
        return stepped.error();
    return earlier;
}

Result<void> Import::storeLines(ImportTransaction& steps, const Profile& profile)
{
    ReadingOptions again{.profile = &profile,
                         .limits = {},
                         .firstLines = 0,
                         .firstRejects = 0,
                         .goesOn = {},
                         .sheet = m_report.file.sheet};
    const auto earlier = findEarlierLines(steps, again);
    if (!earlier)
        return earlier.error();
    if (const std::vector held(earlier->heldFiles.begin(), earlier->heldFiles.end()); !held.empty()) {
        const auto rows = steps.current().run(sql::settlement::giveWay, db::Params().add(m_report.fileId).add(held));
        if (const auto counted = rows ? countInto(m_report, *rows) : rows.error(); !counted)
            return counted;
    }
    again.monthFirst = m_report.file.monthFirst;
    Storing storing(steps, stepLines(), m_report, m_provider, profile, *earlier);
    const auto goesOn = told(m_options, ImportPhase::Storing, m_report.file.contentBytes);
    again.goesOn = [&](std::int64_t bytes, std::optional<std::int64_t> total) {
        return storing.done() && (!goesOn || goesOn(bytes, total));
    };
    again.onMember = [&storing](std::size_t member) { storing.enterMember(member); };
    const auto read = readFile(m_fd, again, &storing);
    if (!read)
        return storing.done() ? read.error() : storing.done().error();
    if (const auto stored = storing.finish(); !stored)
        return stored;
    m_confirmed = storing.confirmed();
    if (m_options.channel != Channel::Provider) // a fetch has the customer's amount wherever it differs
        m_converted = storing.converted();
    if (read->contentSha256 != m_report.file.contentSha256)
        return failure(ErrorCode::Refused, reason("file_changed"));
    for (const auto& [file, count] : m_report.knownFrom)
        m_report.alreadyKnown += count;
    if (m_report.inserted + m_report.alreadyKnown != m_report.file.lines)
        return failure(ErrorCode::Refused,
                       reason("line_count_mismatch", m_report.file.lines, m_report.inserted, m_report.alreadyKnown));
    return {};
}

Result<void> Import::storeFailedPayouts(db::Transaction& transaction) const
{
    if (m_report.file.failedPayouts.empty())
        return {};
    std::vector<std::string> references, currencies;
    std::vector<std::int64_t> amounts;
    for (const FailedPayout& payout : m_report.file.failedPayouts) {
        references.push_back(storable(payout.reference));
        amounts.push_back(payout.amount.minor());
        currencies.emplace_back(payout.amount.currency().code());
    }
    db::Params params;
    params.add(m_report.fileId).add(m_provider.id).add(references).add(amounts).add(currencies);
    const auto stored = transaction.run(sql::settlement::addFailedPayouts, params);
    return stored ? Result<void>() : stored.error();
}

Result<void> Import::storeCover(db::Transaction& transaction, const Profile& profile)
{
    m_report.covers = coverOf(m_report.file, m_fd);
    if (!m_report.covers)
        return {};
    db::Params params;
    params.add(m_report.fileId).add(m_report.covers->fromUs).add(m_report.covers->toUs).add(listsRefunds(profile));
    const auto done = transaction.run(sql::settlement::cover, params);
    return done ? Result<void>() : done.error();
}

Result<void> Import::endMatchingStep(ImportTransaction& steps) const
{
    if (const auto ended = steps.endStep(); !ended)
        return ended;
    if (!goesOnIn(ImportPhase::Matching)())
        return Error{ErrorCode::Draining, "the import was cancelled"};
    return {};
}

// Repeats a statement about the file's next rows for as long as it returns true.
Result<void> Import::runInSteps(ImportTransaction& steps, const sql::Statement& statement) const
{
    while (true) {
        const auto more = steps.current().run(statement,
                                              db::Params().add(m_report.fileId).add(stepLines() * kLookupsPerLine));
        if (!more || !more->boolean(0, 0))
            return more ? Result<void>() : more.error();
        if (const auto ended = endMatchingStep(steps); !ended)
            return ended;
    }
}

Result<void> Import::listReferences(ImportTransaction& steps) const
{
    const auto window = steps.current().run(sql::settlement::referenceWindow,
                                            db::Params().add(m_report.fileId).add(stepLines()));
    if (!window || window->count() == 0)
        return window ? Result<void>() : window.error();
    for (std::string after(window->text(0, 0));;) {
        db::Params params;
        params.add(m_report.fileId).add(after).add(window->text(0, 1)).add(stepLines() * kLookupsPerLine);
        const auto last = steps.current().run(sql::settlement::listReferences, params);
        if (const auto ended = last ? endMatchingStep(steps) : last.error(); !ended || last->isNull(0, 0))
            return ended;
        after = last->text(0, 0);
    }
}

// The lines that the provider's own references name, which may be all lines of a file.
Result<void> Import::matchNamedLines(ImportTransaction& steps)
{
    const std::size_t portion = stepLines();
    const std::size_t most = portion * kLookupsPerLine;
    for (std::optional<std::int64_t> after;;) {
        const auto found = steps.current().run(sql::settlement::findNamedLines,
                                               db::Params().add(m_report.fileId).add(after).add(most).add(portion));
        if (!found)
            return found.error();
        if (found->count() == 0)
            break;
        after = found->int64(0, 0);
        if (const auto ended = endMatchingStep(steps); !ended)
            return ended;
        for (int row = 0; row < found->count() && !found->isNull(row, 1); ++row) {
            db::Params params;
            params.add(m_report.fileId).add(found->text(row, 1)).add(found->text(row, 2)).add(found->text(row, 3));
            const auto rows = steps.current().run(sql::settlement::matchNamedLines, params);
            if (const auto counted = rows ? countInto(m_report, *rows) : rows.error(); !counted)
                return counted;
            if (const auto ended = endMatchingStep(steps); !ended)
                return ended;
        }
    }
    return {};
}

// Refunds that name only their payment, and the parts of a charge.
Result<void> Import::matchPaymentLines(ImportTransaction& steps)
{
    for (std::optional<std::int64_t> after;;) {
        const auto rows = steps.current().run(sql::settlement::matchPaymentLines,
                                              db::Params().add(m_report.fileId).add(after).add(stepLines()));
        if (const auto counted = rows ? countInto(m_report, *rows) : rows.error(); !counted || rows->count() == 0)
            return counted;
        after = rows->int64(0, 2);
        if (const auto ended = endMatchingStep(steps); !ended)
            return ended;
    }
}

// Before finish(), which does the same for a file that is not staged, once its lines are named.
Result<void> Import::matchInSteps(ImportTransaction& steps)
{
    if (steps.isStaged()) {
        if (const auto listed = listReferences(steps); !listed)
            return listed;
        if (const auto matched = matchNamedLines(steps); !matched)
            return matched;
        if (const auto forgotten = runInSteps(steps, sql::settlement::forgetReferences); !forgotten)
            return forgotten;
    }
    const auto named = steps.current().run(sql::settlement::nameOpenLines, db::Params().add(m_report.fileId));
    if (!named || !steps.isStaged())
        return named ? Result<void>() : named.error();
    if (const auto ended = endMatchingStep(steps); !ended)
        return ended;
    if (const auto matched = matchPaymentLines(steps); !matched)
        return matched;
    return runInSteps(steps, sql::settlement::sumSlice);
}

// When the payments were created that the file may lack, as a tstzmultirange.
Result<std::string> Import::findAbsenceTimes(ImportTransaction& steps) const
{
    if (!steps.isStaged())
        return std::string("{(,)}");
    const std::size_t most = stepLines() * kLookupsPerLine;
    std::string ranges;
    for (std::optional<std::string> after;;) {
        const auto found = steps.current().run(sql::settlement::findAbsenceTimes,
                                               db::Params().add(m_report.fileId).add(after).add(most));
        if (!found)
            return found.error();
        if (found->count() == 0)
            return "{" + ranges + "}";
        after = std::string(found->text(0, 0));
        if (const auto more = found->optionalText(0, 1))
            ranges.append(ranges.empty() ? "" : ",").append(*more);
        if (const auto ended = endMatchingStep(steps); !ended)
            return ended.error();
    }
}

// Until finish(), it writes only rows that a staged file hides.
Result<void> Import::store(ImportTransaction& steps)
{
    const Profile& profile = m_ownDays ? *m_ownDays : m_profile;
    if (std::cmp_greater(m_report.file.read, stepLines()))
        steps.stage(m_report.fileId);
    if (const auto stored = storeLines(steps, profile); !stored)
        return stored;
    if (const auto stored = storeCover(steps.current(), profile); !stored)
        return stored;
    if (const auto ended = endMatchingStep(steps); !ended)
        return ended;
    if (const auto analyzed = analyze(steps, m_report.file); !analyzed)
        return analyzed;
    if (const auto matched = matchInSteps(steps); !matched)
        return matched;
    const auto absenceTimes = findAbsenceTimes(steps);
    return absenceTimes ? finish(steps.current(), *absenceTimes) : absenceTimes.error();
}

// The last transaction: what needs the whole file, and what changes other files, payouts and cases.
Result<void> Import::finish(db::Transaction& transaction, const std::string& absenceTimes)
{
    if (!m_confirmed.empty())
        if (const auto done = transaction.run(sql::settlement::confirmLines,
                                              db::Params().add(m_report.fileId).add(m_confirmed));
            !done)
            return done.error();
    if (const auto stored = storeFailedPayouts(transaction); !stored)
        return stored;
    const auto matched = transaction.run(sql::settlement::match, db::Params().add(m_report.fileId).add(absenceTimes));
    if (!matched)
        return matched.error();
    if (const auto counted = countInto(m_report, *matched); !counted)
        return counted;
    if (const auto checked = m_converted.check(*matched, m_profile); !checked)
        return checked;
    if (m_report.lacking > 0)
        m_report.covers.reset();
    if (m_report.matches.empty())
        if (const auto known = refuseStrangers(transaction); !known)
            return known;
    const auto foreseen = transaction.run(sql::settlement::foresee, db::Params().add(m_report.fileId));
    if (!foreseen)
        return foreseen.error();
    for (int row = 0; row < foreseen->count(); ++row)
        m_report.consequences[std::string(foreseen->text(row, 0))] = foreseen->int64(row, 1);
    const auto ended = transaction.run(
        sql::settlement::endFile, db::Params().add(m_report.fileId).add(m_report.inserted).add(m_report.alreadyKnown));
    return ended ? Result<void>() : ended.error();
}

// Before each of them is judged, and would be a case.
Result<void> Import::refuseStrangers(db::Transaction& transaction)
{
    const auto rows = transaction.run(sql::settlement::strangers, db::Params().add(m_report.fileId));
    if (!rows)
        return rows.error();
    const std::int64_t strangers = rows->int64(0, 0);
    if (strangers < kMostStrangers)
        return {};
    return failure(ErrorCode::Refused, reason("no_charge_matches", strangers, m_provider.name));
}

std::size_t Import::stepLines() const
{
    return m_options.stepLines.value_or(m_report.file.kind == ReportKind::Statement ? kStepEntries : kStepLines);
}

std::function<bool()> Import::goesOnIn(ImportPhase phase) const
{
    return [this, phase] {
        return !m_options.goesOn || m_options.goesOn({.phase = phase, .doneBytes = 0, .totalBytes = {}});
    };
}

Result<void> Import::commit(db::Transaction& transaction)
{
    if (m_report.state != ImportState::KnownContent || m_report.confirmedLayout)
        if (const auto stored = storeLayout(transaction, m_report.fileId, lastPart(m_report.file.profile), m_layout,
                                            importerOf(m_options));
            !stored)
            return stored;
    if (m_options.within)
        if (const auto done = m_options.within(transaction, m_report); !done)
            return done;
    auto committed = transaction.commit();
    if (committed || committed.error().code != ErrorCode::CommitInDoubt)
        return committed;
    return lookAgain();
}

// The answer to the commit was lost: the file's row says whether it happened.
Result<void> Import::lookAgain()
{
    const Error doubt = failure(ErrorCode::CommitInDoubt, reason("commit_in_doubt"));
    if (!m_connection.reconnect())
        return doubt;
    auto transaction = db::Transaction::begin(m_connection);
    if (!transaction)
        return doubt;
    // What the lost connection still does there holds the turn.
    if (!transaction->run(sql::settlement::takeTurn, db::Params().add(m_provider.id)))
        return doubt;
    const ImportReport mine = m_report;
    const auto known = isKnown(*transaction, mine.state != ImportState::Quarantined);
    if (!known)
        return doubt;
    const bool isMine = *known && m_report.fileId == mine.fileId;
    m_report = mine;
    return isMine ? Result<void>() : failure(ErrorCode::DatabaseUnavailable, reason("commit_lost"));
}

} // namespace

std::string_view nameOf(Channel channel)
{
    switch (channel) {
    case Channel::Folder: return "folder";
    case Channel::Provider: return "provider";
    case Channel::Command: return "command";
    case Channel::Hand: return "hand";
    }
    return "";
}

std::string_view nameOf(ImportPhase phase)
{
    switch (phase) {
    case ImportPhase::Reading: return "reading";
    case ImportPhase::Storing: return "storing";
    case ImportPhase::Matching: return "matching";
    }
    return "";
}

Result<db::Connection> connectForImport(const std::string& dsn)
{
    return db::Connection::open(dsn, importSettings());
}

db::ConnectionSettings importSettings()
{
    // The file is read between two statements; a reader that stands still must not hold others up for ever.
    constexpr int kMostIdleMs = 600'000;
    // And who was killed must not go on in the server, with the provider's turn.
    return {.applicationName = "tekil settlement",
            .statementTimeoutMs = 0,
            .lockTimeoutMs = 0,
            .idleInTransactionTimeoutMs = kMostIdleMs,
            .extra = {{"client_connection_check_interval", "5000"}}};
}

Result<ImportReport> importFile(db::Connection& connection, int fd, const ImportOptions& options)
{
    std::vector<Profile> written;
    if (!options.profile) {
        auto stored = writtenProfiles(connection);
        if (!stored)
            return stored.error();
        written = *std::move(stored);
    }
    ReadingOptions reading = paced(firstReading(options.profile, options, std::nullopt), connection);
    reading.written = written;
    auto read = readFile(fd, reading);
    if (!read && !isTheFiles(read.error().code))
        return read.error();
    // Content that was imported before an upgrade stays known, and keeps its provider, however it is read today.
    const auto earlier = findSchema27File(connection, fd, read ? &*read : nullptr, options.provider);
    if (!earlier)
        return earlier.error();
    if (!read)
        return *earlier ? Result<ImportReport>(**earlier) : read.error();
    ImportOptions named = options;
    if (*earlier)
        named.provider = (*earlier)->provider;
    ImportReport report;
    report.file = *std::move(read);
    const Profile* profile = options.profile;
    if (!profile && report.file.profileVersion == 0)
        profile = shippedProfile(report.file.profile);
    for (const Profile& each : written)
        if (!profile && each.name == report.file.profile)
            profile = &each;
    TEKIL_CHECK(profile != nullptr); // the reading chose it
    if (report.file.lines > kMostLines)
        return failure(ErrorCode::Refused, reason("too_many_lines", kMostLines));
    if (const auto done = Import(connection, fd, named, *profile, report).run(); !done)
        return done.error();
    return report;
}

// Matches one batch of payouts. It has no timeout, because a rule compares all candidates in one statement, and a
// deposit is booked with all of its payouts. It locks no account.
static Result<db::Rows> matchPayouts(db::Connection& connection, Uuid instance)
{
    constexpr std::int64_t kMostPayouts = 500;
    auto transaction = db::Transaction::begin(connection);
    if (const auto lifted = transaction ? transaction->run(sql::settlement::liftTimeout) : transaction.error(); !lifted)
        return lifted.error();
    auto outcomes = transaction->run(sql::settlement::matchPayouts, db::Params().add(instance).add(kMostPayouts));
    if (const auto committed = outcomes ? transaction->commit() : outcomes.error(); !committed)
        return committed.error();
    return outcomes;
}

Result<ConsequenceReport> applyConsequences(db::Connection& connection, Uuid instance,
                                            std::optional<std::int64_t> fileId)
{
    // What people have rejected goes before anything is judged beside it. Where that takes too long, the others do not
    // wait.
    if (const auto gone = connection.run(sql::settlement::withdrawRejected); !gone) {
        if (gone.error().code != ErrorCode::SerializationFailed && !db::isTimeout(gone.error()))
            return gone.error();
        spdlog::warn("cannot withdraw a rejected settlement file yet: {}", gone.error().detail);
    }
    constexpr std::int64_t kMostAtOnce = 200; // of at most 500: their accounts stay locked for as long as this takes
    const auto rows = connection.run(sql::settlement::apply, db::Params().add(instance).add(fileId).add(kMostAtOnce));
    if (!rows)
        return rows.error();
    const auto settled = matchPayouts(connection, instance);
    // Postings continue while payout matching fails.
    constexpr std::int64_t kMostFees = 1'000; // the clearing account stays locked while their fees are posted
    const auto cleared = connection.run(sql::settlement::clear, db::Params().add(instance).add(kMostFees));
    if (!settled)
        return settled.error();
    if (!cleared)
        return cleared.error();
    ConsequenceReport report;
    for (const db::Rows* told : {&*rows, &*settled})
        for (int row = 0; row < told->count(); ++row) {
            if (told->text(row, 0) == "looked")
                report.looked += told->int64(row, 2);
            else if (told->text(row, 0) == "more")
                report.more = true;
            else
                report.outcomes[std::string(told->text(row, 1))] = told->int64(row, 2);
        }
    // Consoles look again. Apart from the money's own transaction, as each of these calls.
    if (std::any_of(report.outcomes.begin(), report.outcomes.end(),
                    [](const auto& outcome) { return outcome.first != "wait" && outcome.first != "settled"; }))
        if (const auto rung = connection.run(sql::engine::doorbell, {}, db::Mode::Reads); !rung)
            return rung.error();
    const auto waiting = connection.run(sql::settlement::waiting, db::Params().add(fileId), db::Mode::Reads);
    if (!waiting)
        return waiting.error();
    report.more = report.more || waiting->boolean(0, 0) || cleared->boolean(0, 0);
    return report;
}

std::string countsJson(const std::map<std::string, std::int64_t>& counts)
{
    JsonWriter json;
    for (const auto& [name, count] : counts)
        json.number(name, count);
    return json.take();
}

std::string importJson(const ImportReport& report)
{
    JsonWriter json;
    json.member("state", nameOf(report.state)).number("fileId", report.fileId).member("provider", report.provider);
    if (!report.why.empty())
        json.member("why", storable(report.why));
    if (report.whyJson)
        json.raw("reason", *report.whyJson);
    if (!report.known.empty())
        json.member("known", report.known);
    json.number("inserted", report.inserted)
        .number("alreadyKnown", report.alreadyKnown)
        .number("notTaken", report.state == ImportState::Quarantined ? report.file.lines : 0)
        .raw("knownFrom", countsJson(report.knownFrom))
        .raw("matches", countsJson(report.matches))
        .raw("consequences", countsJson(report.consequences))
        .boolean("held", report.held);
    if (report.confirmed > 0)
        json.number("confirmed", report.confirmed);
    if (report.confirmedLayout)
        json.boolean("confirmedLayout", true);
    if (report.lacking > 0)
        json.number("lacking", report.lacking);
    if (report.covers)
        json.number("coversFromUs", report.covers->fromUs).number("coversToUs", report.covers->toUs);
    std::string file = reportJson(report.file);
    file.pop_back(); // its closing brace
    return file + ",\"import\":" + json.take() + "}";
}

} // namespace tekil::reconciliation
