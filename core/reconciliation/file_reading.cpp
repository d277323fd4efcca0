#include "core/reconciliation/file_reading.h"

#include "core/base/digest_stream.h"
#include "core/reconciliation/sniff.h"
#include "core/reconciliation/text_lines.h"

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kPiece = 65'536;
constexpr std::size_t kMostReasons = 100;

// Counts everything, keeps the first of it, and passes it on.
class Counting : public LineSink {
public:
    Counting(FileReport& report, const ReadingOptions& options, LineSink* next)
        : m_report(report), m_options(options), m_next(next)
    {
    }
    void line(SettlementLine line) override
    {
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
        ++m_report.read;
        ++m_report.skipped;
        const bool known = m_report.skips.contains(record.why) || m_report.skips.size() < kMostReasons;
        ++m_report.skips[known ? record.why : "another reason"];
        if (m_next)
            m_next->skipped(std::move(record));
    }
    void rejected(RejectedRecord record) override
    {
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
};

Result<const Profile*> sniffed(std::string_view head, std::span<const Profile> written)
{
    auto shipped = sniff(head, shippedProfiles());
    if (shipped || written.empty() || shipped.error().code == ErrorCode::InvalidArgument)
        return shipped;
    auto own = sniff(head, written);
    return own ? own : shipped;
}

// Reads until the piece is full or the content ends.
Result<std::size_t> fill(ByteSource& source, std::string& piece, std::size_t size)
{
    piece.resize(size);
    std::size_t have = 0;
    while (have < size) {
        const auto got = source.read(std::span(piece.data() + have, size - have));
        if (!got)
            return got.error();
        if (*got == 0)
            break;
        have += *got;
    }
    piece.resize(have);
    return have;
}

} // namespace

Result<FileReport> readFile(int fd, const ReadingOptions& options, LineSink* sink)
{
    auto container = openContainer(fd, options.limits);
    if (!container)
        return container.error();
    FileReport report;
    report.container = container->kind;
    report.member = container->member;
    report.fileBytes = container->fileBytes;
    report.fileSha256 = container->fileSha256;
    std::string piece;
    if (const auto head = fill(*container->content, piece, kSniffed); !head)
        return head.error();
    if (piece.empty())
        return Error{ErrorCode::Refused, "the file is empty"};
    const Profile* profile = options.profile;
    if (!profile) {
        const auto found = sniffed(piece, options.written);
        if (!found)
            return found.error();
        profile = *found;
    }
    report.profile = profile->name;
    report.title = profile->title;
    report.profileVersion = profile->version;
    report.format = profile->format;
    report.kind = profile->kind;

    Counting counting(report, options, sink);
    Proof proof(profile->roundingMinor);
    const auto reader = makeReader(*profile, counting, proof);
    Sha256Stream hash;
    const auto total = container->kind == ContainerKind::Plain ? std::optional(report.fileBytes) : std::nullopt;
    while (!piece.empty()) {
        if (options.goesOn && !options.goesOn(report.contentBytes, total))
            return Error{ErrorCode::Draining, "the reading was ended"};
        hash.add(piece);
        report.contentBytes += static_cast<std::int64_t>(piece.size());
        if (const auto done = reader->read(piece); !done)
            return done.error();
        if (const auto more = fill(*container->content, piece, kPiece); !more)
            return more.error();
    }
    if (const auto finished = reader->finish(); !finished)
        return finished.error();
    report.contentSha256 = hash.take();
    report.dialect = reader->dialect();
    report.charset = reader->charset();
    report.separator = reader->separator();
    report.unknownColumns = reader->unknownColumns();
    report.refusal = proof.refusal();
    report.proof = proof.state();
    report.completeness = proof.completeness();
    report.period = proof.period();
    report.findings = proof.findings();
    report.sums = proof.sums();
    return report;
}

} // namespace tekil::reconciliation
