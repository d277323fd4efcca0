#include "core/reconciliation/readers/common/container.h"

#include "core/base/digest_stream.h"
#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"
#include "core/reconciliation/readers/workbook/workbook.h"

#include <sys/stat.h>
#include <unistd.h>
#include <zlib.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstring>
#include <vector>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kPiece = 65'536;
constexpr std::string_view kCompoundFile = "\xD0\xCF\x11\xE0";

Error refused(Reason why)
{
    return failure(ErrorCode::Refused, std::move(why));
}

// pread until the piece is full or the file ends.
Result<std::size_t> readAt(int fd, std::span<char> target, std::int64_t offset)
{
    std::size_t have = 0;
    while (have < target.size()) {
        const ssize_t got = pread(fd, target.data() + have, target.size() - have,
                                  static_cast<off_t>(offset + static_cast<std::int64_t>(have)));
        if (got < 0 && errno == EINTR)
            continue;
        if (got < 0)
            return failure(ErrorCode::IoFailed, reason("file_unreadable", std::strerror(errno)));
        if (got == 0)
            break;
        have += static_cast<std::size_t>(got);
    }
    return have;
}

class PlainSource : public ByteSource {
public:
    explicit PlainSource(int fd) : m_fd(fd) {}
    Result<std::size_t> read(std::span<char> target) override
    {
        const auto got = readAt(m_fd, target, m_offset);
        if (got)
            m_offset += static_cast<std::int64_t>(*got);
        return got;
    }

private:
    int m_fd;
    std::int64_t m_offset = 0;
};

// One gzip member after the other (RFC 1952), each with its checksum.
class GzipSource : public ByteSource {
public:
    GzipSource(int fd, UnpackBudget budget) : m_file(fd), m_budget(budget)
    {
        constexpr int kGzipOnly = 16;
        m_isSet = inflateInit2(&m_stream, MAX_WBITS + kGzipOnly) == Z_OK;
    }
    ~GzipSource() override
    {
        if (m_isSet)
            inflateEnd(&m_stream);
    }
    GzipSource(const GzipSource&) = delete;
    GzipSource& operator=(const GzipSource&) = delete;

    Result<std::size_t> read(std::span<char> target) override;

private:
    Result<bool> fill(); // false: no byte is left

    PlainSource m_file;
    UnpackBudget m_budget;
    z_stream m_stream{};
    std::array<char, kPiece> m_packed{};
    bool m_isSet = false, m_inMember = true, m_ended = false;
};

Result<bool> GzipSource::fill()
{
    if (m_stream.avail_in > 0)
        return true;
    const auto got = m_file.read(m_packed);
    if (!got)
        return got.error();
    m_stream.next_in = reinterpret_cast<Bytef*>(m_packed.data());
    m_stream.avail_in = static_cast<uInt>(*got);
    return *got > 0;
}

Result<std::size_t> GzipSource::read(std::span<char> target)
{
    if (!m_isSet)
        return failure(ErrorCode::IoFailed, reason("gzip_out_of_memory"));
    m_stream.next_out = reinterpret_cast<Bytef*>(target.data());
    m_stream.avail_out = static_cast<uInt>(target.size());
    while (m_stream.avail_out == target.size() && !m_ended) {
        const auto more = fill();
        if (!more)
            return more.error();
        if (!*more) {
            if (m_inMember)
                return refused(reason("gzip_truncated"));
            m_ended = true;
            break;
        }
        if (!m_inMember) {
            inflateReset(&m_stream);
            m_inMember = true;
        }
        const int done = inflate(&m_stream, Z_NO_FLUSH);
        if (done == Z_STREAM_END)
            m_inMember = false;
        else if (done != Z_OK && done != Z_BUF_ERROR)
            return refused(reason("gzip_damaged", (m_stream.msg ? m_stream.msg : "bad data")));
    }
    const std::size_t got = target.size() - m_stream.avail_out;
    if (const auto spent = m_budget.spend(got); !spent)
        return spent.error();
    return got;
}

// Files that macOS and Windows add to a folder or an archive.
bool isMetadata(const std::string& path)
{
    const std::string name = path.substr(path.rfind('/') + 1);
    return ("/" + path).find("/__MACOSX/") != std::string::npos || name.starts_with("._") || name == ".DS_Store"
           || name == "Thumbs.db" || name == "desktop.ini";
}

// At most 255 bytes, cut between characters, and without control characters.
std::string shownName(std::string name)
{
    std::size_t size = std::min<std::size_t>(name.size(), 255);
    while (size > 0 && (static_cast<unsigned char>(name[size]) & 0xC0U) == 0x80U)
        --size;
    name.resize(size);
    std::replace_if(name.begin(), name.end(), [](unsigned char c) { return c < ' '; }, '?');
    return name;
}

Result<std::size_t> listMembers(OpenContainer& container, const std::shared_ptr<ZipArchive>& archive)
{
    if (!archive->isConsistent())
        return refused(reason("zip_damaged"));
    std::vector<ZipEntry> files;
    for (const ZipEntry& entry : archive->files())
        if (!isMetadata(entry.name)) {
            files.push_back(entry);
            container.members.push_back(shownName(entry.name));
        }
    if (files.empty())
        return refused(reason("zip_empty"));
    container.kind = ContainerKind::Zip;
    container.member = container.members.front();
    container.openPart = [archive, files](std::size_t index) { return archive->read(files[index]); };
    return std::size_t{0};
}

Result<std::size_t> listSheets(OpenContainer& container, const std::shared_ptr<ZipArchive>& archive,
                               const ContainerLimits& limits, const std::string& sheet)
{
    const auto workbook = Workbook::open(archive, container.fileBytes, limits);
    if (!workbook)
        return workbook.error();
    container.kind = ContainerKind::Workbook;
    container.sheets = workbook->sheetNames();
    container.openPart = [book = *workbook](std::size_t index) { return book.openSheet(index); };
    auto index = sheet.empty() ? Result<std::size_t>(0) : findSheet(container, sheet);
    if (index)
        container.sheet = container.sheets[*index];
    return index;
}

Result<OpenContainer> openZip(int fd, OpenContainer container, const ContainerLimits& limits, const std::string& sheet)
{
    const auto archive = ZipArchive::open(fd, container.fileBytes, limits);
    if (!archive)
        return archive.error();
    const auto first = isOfficeDocument(**archive) ? listSheets(container, *archive, limits, sheet)
                                                   : listMembers(container, *archive);
    auto content = first ? container.openPart(*first) : first.error();
    if (!content)
        return content.error();
    container.content = *std::move(content);
    return container;
}

// Office stores an encrypted .xlsx in the container format of .xls, as a stream with this UTF-16 name.
bool namesEncryptedPackage(std::string_view bytes)
{
    using namespace std::string_view_literals;
    return bytes.find("E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e\0"sv) != std::string_view::npos;
}

} // namespace

std::string_view nameOf(ContainerKind kind)
{
    switch (kind) {
    case ContainerKind::Plain: return "plain";
    case ContainerKind::Gzip: return "gzip";
    case ContainerKind::Zip: return "zip";
    case ContainerKind::Workbook: return "xlsx";
    }
    return "";
}

Result<OpenContainer> openContainer(int fd, const ContainerLimits& limits, const std::string& sheet)
{
    struct stat found{};
    if (fstat(fd, &found) != 0 || !S_ISREG(found.st_mode))
        return refused(reason("not_regular_file"));
    if (found.st_size == 0)
        return refused(reason("file_empty"));
    if (found.st_size > limits.fileBytes)
        return refused(reason("file_too_large", limits.fileBytes));
    OpenContainer container;
    Sha256Stream hash;
    std::vector<char> piece(kPiece);
    std::string head;
    bool isEncrypted = false;
    for (;;) {
        const auto got = readAt(fd, piece, container.fileBytes);
        if (!got)
            return got.error();
        if (*got == 0)
            break;
        const std::string_view bytes(piece.data(), *got);
        if (head.empty())
            head = bytes.substr(0, 8);
        isEncrypted = isEncrypted || (head.starts_with(kCompoundFile) && namesEncryptedPackage(bytes));
        hash.add(bytes);
        container.fileBytes += static_cast<std::int64_t>(*got);
    }
    container.fileSha256 = hash.take();
    if (isEncrypted)
        return refused(reason("workbook_encrypted"));
    if (head.starts_with(kCompoundFile))
        return refused(reason("workbook_xls"));
    if (head.starts_with("PK\x03\x04") || head.starts_with("PK\x05\x06"))
        return openZip(fd, std::move(container), limits, sheet);
    if (head.starts_with("\x1F\x8B")) {
        container.kind = ContainerKind::Gzip;
        container.content = std::make_unique<GzipSource>(fd, UnpackBudget(limits, container.fileBytes));
        return container;
    }
    container.content = std::make_unique<PlainSource>(fd);
    return container;
}

Result<std::size_t> findSheet(const OpenContainer& workbook, const std::string& name)
{
    const std::vector<std::string>& sheets = workbook.sheets;
    auto found = std::find(sheets.begin(), sheets.end(), name);
    const auto isAlike = [wanted = folded(name)](const std::string& sheet) { return folded(sheet) == wanted; };
    if (found == sheets.end() && std::count_if(sheets.begin(), sheets.end(), isAlike) == 1)
        found = std::find_if(sheets.begin(), sheets.end(), isAlike);
    if (found == sheets.end())
        return refused(reason("sheet_not_found", name, quotedNames(sheets)));
    return static_cast<std::size_t>(found - sheets.begin());
}

Result<void> readPiece(ByteSource& source, std::string& piece, std::size_t size)
{
    piece.resize(size);
    std::size_t have = 0;
    Result<std::size_t> got = size;
    while (have < size && got && *got > 0) {
        got = source.read(std::span(piece.data() + have, size - have));
        have += got ? *got : 0;
    }
    piece.resize(have);
    return got ? Result<void>() : got.error();
}

std::string quotedNames(const std::vector<std::string>& names)
{
    std::string text;
    for (const std::string& name : names)
        text += (text.empty() ? "\"" : ", \"") + name + "\"";
    return text;
}

} // namespace tekil::reconciliation
