#include "core/reconciliation/readers/common/file_reading.h"

#include "core/base/digest_stream.h"
#include "core/reconciliation/readers/common/archive_report.h"
#include "core/reconciliation/readers/common/empty_lines.h"
#include "core/reconciliation/readers/common/foreign_formats.h"
#include "core/reconciliation/readers/common/profile_choice.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/common/sniff.h"
#include "core/reconciliation/readers/common/text_lines.h"

#include <algorithm>
#include <utility>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kPiece = 65'536;
constexpr std::size_t kMostReasons = 100;

// Counts everything, keeps the first of it, and passes it on.
class Counting : public LineSink {
public:
    Counting(FileReport& report, const ReadingOptions& options, LineSink* next, std::int64_t recordsBefore)
        : m_report(report), m_options(options), m_next(next), m_recordsBefore(recordsBefore)
    {
    }
    void line(SettlementLine line) override
    {
        line.record += m_recordsBefore;
        ++m_report.read;
        ++m_report.lines;
        ++m_report.kinds[std::string(nameOf(line.kind))];
        m_report.provisional += line.state == MoneyState::Pending ? 1 : 0;
        if (m_report.firstLines.size() < m_options.firstLines)
            keep(line);
        if (m_next)
            m_next->line(std::move(line));
    }
    void skipped(SkippedRecord record) override
    {
        record.record += m_recordsBefore;
        ++m_report.read;
        ++m_report.skipped;
        const bool known = m_report.skips.contains(record.why) || m_report.skips.size() < kMostReasons;
        ++m_report.skips[known ? record.why : "another reason"];
        if (m_next)
            m_next->skipped(std::move(record));
    }
    void rejected(RejectedRecord record) override
    {
        record.record += m_recordsBefore;
        ++m_report.read;
        ++m_report.rejected;
        if (m_report.firstRejects.size() < m_options.firstRejects)
            m_report.firstRejects.push_back(
                {record.record, record.physicalLine, record.raw.substr(0, kMostShown), record.why});
        if (m_next)
            m_next->rejected(std::move(record));
    }

private:
    // A record may be as large as its reader takes; people see its beginning.
    void keep(const SettlementLine& line)
    {
        m_report.firstLines.push_back(line);
        m_report.firstLines.back().raw = line.raw.substr(0, kMostShown);
    }

    FileReport& m_report;
    const ReadingOptions& m_options;
    LineSink* m_next;
    std::int64_t m_recordsBefore; // in earlier members of an archive
};

// A report with only the facts of the file around the content.
FileReport reportOf(const OpenContainer& container)
{
    FileReport report;
    report.container = container.kind;
    report.sheets = container.sheets;
    report.fileBytes = container.fileBytes;
    report.fileSha256 = container.fileSha256;
    return report;
}

// Cancellation is not an error of that part of the file.
Error within(const Error& error, Reason placed)
{
    return error.code == ErrorCode::Draining ? error : failure(error.code, std::move(placed));
}

// One stream of content: a whole file, a member of an archive, or a sheet.
struct Content {
    ByteSource& source;
    EmptyLines& emptyLines;
    std::int64_t recordsBefore = 0, bytesBefore = 0;
    std::size_t member = 0;
    std::vector<Reason> notes = {};
};

Result<Profile> profileFor(std::string_view head, const ReadingOptions& options, ContainerKind kind)
{
    const bool isSheet = kind == ContainerKind::Workbook;
    if (head.empty())
        return failure(ErrorCode::Refused, isSheet ? reason("sheet_empty") : reason("file_empty"));
    if (head.starts_with("PK\x03\x04") || head.starts_with("\x1F\x8B"))
        return failure(ErrorCode::Refused, reason("nested_archive"));
    if (Reason foreign = isSheet ? Reason() : foreignFormat(head); !foreign.empty())
        return failure(ErrorCode::Refused, std::move(foreign));
    const auto found = chooseProfile(head, options, isSheet);
    if (!found)
        return found.error();
    Profile profile = **found;
    if (isSheet && profile.format != FileFormat::Csv)
        return failure(ErrorCode::Refused, reason("profile_not_for_tables", profile.name));
    profile.typedCells = isSheet;
    return profile;
}

Result<FileReport> readContent(const Content& content, FileReport report, const ReadingOptions& options, LineSink* sink)
{
    std::string piece;
    if (const auto head = readPiece(content.source, piece, kSniffed); !head)
        return head.error();
    auto profile = profileFor(piece, options, report.container);
    if (!profile)
        return profile.error();
    // The reader checks the sheet's name like a title, unless the profile has chosen that sheet.
    profile->sheet = !profile->detectFormats && profile->sheet == report.sheet ? std::string() : report.sheet;
    profile->monthFirst = options.monthFirst.contains(content.member);
    report.profile = profile->name;
    report.title = profile->title;
    report.profileVersion = profile->version;
    report.format = profile->format;
    report.kind = profile->kind;

    Counting counting(report, options, sink, content.recordsBefore);
    Proof proof(profile->roundingMinor);
    for (const Reason& note : content.notes)
        proof.note(0, note);
    const auto reader = makeReader(*profile, counting, proof);
    Sha256Stream hash;
    const auto total = report.container == ContainerKind::Plain ? std::optional(report.fileBytes) : std::nullopt;
    while (!piece.empty()) {
        if (options.goesOn && !options.goesOn(content.bytesBefore + report.contentBytes, total))
            return Error{ErrorCode::Draining, "reading was cancelled"};
        if (const auto counted = content.emptyLines.count(piece); !counted)
            return counted.error();
        hash.add(piece);
        report.contentBytes += static_cast<std::int64_t>(piece.size());
        if (const auto done = reader->read(piece); !done)
            return done.error();
        if (const auto more = readPiece(content.source, piece, kPiece); !more)
            return more.error();
    }
    if (const auto finished = reader->finish(); !finished)
        return finished.error();
    report.contentSha256 = hash.take();
    report.dialect = reader->dialect();
    report.charset = reader->charset();
    report.separator = reader->separator();
    TableFacts facts = reader->tableFacts();
    report.unknownColumns = std::move(facts.unknownColumns);
    report.questions = std::move(facts.questions);
    report.unreadColumn = std::move(facts.unreadColumn);
    report.failedPayouts = std::move(facts.failedPayouts);
    if (facts.isMonthFirst || profile->monthFirst)
        report.monthFirst.insert(content.member);
    report.refusal = proof.refusal();
    report.failed = proof.failedRows();
    report.proof = proof.state();
    report.completeness = proof.completeness();
    report.period = proof.period();
    report.findings = proof.findings();
    report.sums = proof.sums();
    return report;
}

Result<FileReport> readWorkbook(const OpenContainer& workbook, const ReadingOptions& options, LineSink* sink)
{
    const auto choice = chooseSheet(workbook, options);
    const auto source = choice ? workbook.openPart(choice->index) : choice.error();
    if (!source)
        return source.error();
    EmptyLines emptyLines(options.limits.emptyLines);
    Content content{.source = **source, .emptyLines = emptyLines};
    for (const std::string& other : choice->others)
        content.notes.push_back(reason("sheet_not_imported", other));
    FileReport report = reportOf(workbook);
    report.sheet = workbook.sheets[choice->index];
    auto read = readContent(content, report, options, sink);
    if (!read)
        return within(read.error(), reason("in_sheet", report.sheet, read.error()));
    return read;
}

// An archive is confirmed as a whole, so each question is asked once.
void addQuestions(FileReport& archive, const std::vector<LayoutQuestion>& questions, const std::string& member)
{
    for (const LayoutQuestion& question : questions)
        if (std::ranges::count(archive.questions, question.key, &LayoutQuestion::key) == 0)
            archive.questions.push_back({question.kind, question.key, reason("within", member, question.what)});
}

Result<FileReport> readArchive(const OpenContainer& container, const ReadingOptions& options, LineSink* sink)
{
    FileReport archive = reportOf(container);
    ReadingOptions ofMember = options;
    ofMember.firstRejects = std::max<std::size_t>(options.firstRejects, 1); // validation names the first one
    EmptyLines emptyLines(options.limits.emptyLines);
    std::vector<Sha256> hashes;
    for (std::size_t index = 0; index < container.members.size(); ++index) {
        const std::string& name = container.members[index];
        const auto source = container.openPart(index);
        if (!source)
            return within(source.error(), reason("within", name, source.error()));
        if (options.onMember)
            options.onMember(index);
        const Content content{.source = **source,
                              .emptyLines = emptyLines,
                              .recordsBefore = archive.read,
                              .bytesBefore = archive.contentBytes,
                              .member = index};
        auto member = readContent(content, reportOf(container), ofMember, sink);
        if (!member)
            return within(member.error(), reason("within", name, member.error()));
        if (index > 0 && member->profile != archive.profile)
            return failure(ErrorCode::Refused,
                           reason("archive_mixed_profiles", container.member, archive.profile, name, member->profile));
        member->member = name;
        hashes.push_back(member->contentSha256);
        addQuestions(archive, std::exchange(member->questions, {}), name);
        addMember(archive, *member, options);
    }
    archive.contentSha256 = archiveHash(std::move(hashes));
    return archive;
}

Result<FileReport> readOnce(int fd, const ReadingOptions& options, LineSink* sink)
{
    const auto container = openContainer(fd, options.limits, options.sheet);
    if (!container)
        return container.error();
    if (container->kind == ContainerKind::Workbook)
        return readWorkbook(*container, options, sink);
    if (!options.sheet.empty())
        return failure(ErrorCode::Refused, reason("sheet_without_workbook"));
    if (container->members.size() > 1)
        return readArchive(*container, options, sink);
    FileReport report = reportOf(*container);
    report.member = container->member;
    EmptyLines emptyLines(options.limits.emptyLines);
    return readContent({.source = *container->content, .emptyLines = emptyLines}, std::move(report), options, sink);
}

} // namespace

Result<FileReport> readFile(int fd, const ReadingOptions& options, LineSink* sink)
{
    auto report = readOnce(fd, options, sink);
    if (!report || sink || report->monthFirst == options.monthFirst)
        return report;
    ReadingOptions again = options;
    again.monthFirst = report->monthFirst;
    return readOnce(fd, again, nullptr);
}

} // namespace tekil::reconciliation
