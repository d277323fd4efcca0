#include "core/admin/audit/export.h"

#include "core/admin/audit/store.h"
#include "core/admin/workspace/workspace_files.h"
#include "core/base/json.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <vector>

namespace tekil::audit {

namespace fs = std::filesystem;

namespace {

constexpr std::int64_t kPage = 5'000;

struct CloseFile {
    void operator()(std::FILE* file) const { std::fclose(file); }
};
using File = std::unique_ptr<std::FILE, CloseFile>;

Error ioError(const fs::path& file)
{
    return {ErrorCode::IoFailed, "cannot write " + file.string() + ": " + std::strerror(errno)};
}

// A file beside, which takes its name when it is whole.
class NewFile {
public:
    explicit NewFile(const fs::path& file) : m_file(file), m_beside(file.string() + ".partial")
    {
        ::unlink(m_beside.c_str());
        const int fd = ::open(m_beside.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, 0600);
        if (fd >= 0)
            m_out.reset(::fdopen(fd, "w"));
    }
    NewFile(const NewFile&) = delete;
    NewFile& operator=(const NewFile&) = delete;
    ~NewFile() { ::unlink(m_beside.c_str()); }

    bool isOpen() const { return m_out != nullptr; }
    void line(const std::string& text)
    {
        std::fwrite(text.data(), 1, text.size(), m_out.get());
        std::fputc('\n', m_out.get());
    }
    Result<void> keep()
    {
        if (std::fflush(m_out.get()) != 0 || std::ferror(m_out.get()) != 0 || ::fsync(::fileno(m_out.get())) != 0)
            return ioError(m_file);
        return workspace::renameToNew(m_beside, m_file);
    }

private:
    fs::path m_file, m_beside;
    File m_out;
};

// The seals that cover the range; the last one's end is the export's.
Result<std::vector<Seal>> sealsOf(db::Connection& connection, std::int64_t from, std::optional<std::int64_t> to)
{
    std::vector<Seal> seals;
    const auto read = readSeals(connection, from - 1, [&](const Seal& seal) {
        if (to && seal.first > *to)
            return false;
        seals.push_back(seal);
        return true;
    });
    if (!read)
        return read.error();
    if (seals.empty())
        return Error{ErrorCode::NotFound, "the audit log has no sealed entry there"};
    return seals;
}

Result<Sha256> hashBefore(db::Connection& connection, std::int64_t from)
{
    if (from == 1)
        return kNoHash;
    const auto before = readEntries(connection, from - 1, from - 1);
    if (!before)
        return before.error();
    if (before->empty())
        return Error{ErrorCode::NotFound, "the audit log has no entry " + std::to_string(from - 1)};
    return before->front().hash;
}

Result<void> writeEntries(db::Connection& connection, NewFile& out, std::int64_t first, std::int64_t last)
{
    for (std::int64_t at = first; at <= last; at += kPage) {
        const auto entries = readEntries(connection, at, std::min(last, at + kPage - 1));
        if (!entries)
            return entries.error();
        for (const ChainedEntry& each : *entries)
            out.line(lineOf(each.entry, each.hash));
    }
    return {};
}

ExportReport reportOf(std::int64_t from, const Seal& last)
{
    return {from, last.last, {last.last, last.head}, last.sealedAt, last.keyId};
}

// Reads an export line by line and follows its chain.
class Checker {
public:
    explicit Checker(const PublicKeys& keys) : m_judge(keys) {}

    // Empty: the line is in order.
    std::string see(const std::string& line);
    std::string end();
    ExportReport report() const { return reportOf(m_from, m_judge.last()); }

private:
    std::string seeHeader(const std::string& line, const JsonValue& json);
    std::string seeEntry(const std::string& line, const JsonValue& json);
    std::string seeSeal(const std::string& line, const JsonValue& json);

    SealJudge m_judge;
    bool m_begun = false;
    std::int64_t m_from = 0, m_to = 0;
    std::int64_t m_number = 0;     // of the last entry
    std::int64_t m_sealed = 0;     // the last entry of the last seal
    Sha256 m_hash{};               // of the last entry
    Sha256 m_sealStart{};          // the hash where the present seal begins
};

// What a line's member says; nothing where it is missing or of another kind.
std::string textIn(const JsonValue& json, std::string_view name)
{
    const JsonValue* const value = json.find(name);
    return value != nullptr && (value->isString() || value->isNumber()) ? value->text : std::string();
}

std::optional<std::string> optionalIn(const JsonValue& json, std::string_view name)
{
    const JsonValue* const value = json.find(name);
    return value != nullptr && value->isString() ? std::optional(value->text) : std::nullopt;
}

// 0 where it is none.
std::int64_t numberIn(const JsonValue& json, std::string_view name)
{
    const std::string text = textIn(json, name);
    std::int64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc() && end == text.data() + text.size() ? number : 0;
}

Sha256 hashIn(const JsonValue& json, std::string_view name)
{
    const auto hash = readHash(textIn(json, name));
    return hash ? *hash : kNoHash;
}

} // namespace

std::string Checker::see(const std::string& line)
{
    const auto json = parseJson(line);
    if (!json || !json->isObject())
        return "is no line of an export";
    if (!m_begun)
        return seeHeader(line, *json);
    return json->find("seal") != nullptr ? seeSeal(line, *json) : seeEntry(line, *json);
}

std::string Checker::seeHeader(const std::string& line, const JsonValue& json)
{
    m_begun = true;
    m_from = numberIn(json, "from");
    m_to = numberIn(json, "to");
    m_hash = hashIn(json, "previous");
    m_sealStart = m_hash;
    m_number = m_from - 1;
    m_sealed = m_number;
    if (line != headerLine(m_from, m_to, m_hash) || m_from < 1 || m_to < m_from || (m_from == 1 && m_hash != kNoHash))
        return "is no beginning of an export";
    return {};
}

std::string Checker::seeEntry(const std::string& line, const JsonValue& json)
{
    const Entry entry{.number = numberIn(json, "number"),
                      .entryId = numberIn(json, "entryId"),
                      .at = textIn(json, "at"),
                      .actorKind = textIn(json, "actorKind"),
                      .actorOid = optionalIn(json, "actorOid"),
                      .actor = textIn(json, "actor"),
                      .act = textIn(json, "act"),
                      .subject = textIn(json, "subject"),
                      .clientActionId = optionalIn(json, "clientActionId"),
                      .facts = textIn(json, "facts")};
    const Sha256 hash = hashAfter(m_hash, entry);
    if (entry.number != m_number + 1)
        return "is entry " + std::to_string(entry.number) + " where " + std::to_string(m_number + 1) + " belongs";
    if (line != lineOf(entry, hash))
        return "is not entry " + std::to_string(entry.number) + " as it was sealed, or what is before it is not";
    if (entry.act == kCountersignAct)
        m_judge.seeCountersignature(entry.facts);
    m_number = entry.number;
    m_hash = hash;
    return {};
}

std::string Checker::seeSeal(const std::string& line, const JsonValue& json)
{
    const auto signature = fromHex(textIn(json, "signature"));
    const Seal seal{.first = numberIn(json, "first"),
                    .last = numberIn(json, "seal"),
                    .previous = hashIn(json, "previous"),
                    .head = hashIn(json, "head"),
                    .sealedAt = textIn(json, "sealedAt"),
                    .keyId = textIn(json, "keyId"),
                    .signature = signature ? *signature : std::string()};
    if (line != lineOf(seal))
        return "is no seal";
    // An export may begin within a seal: then the signature alone says what the seal began with.
    const bool whole = seal.first > m_from || m_from == 1;
    if (seal.last != m_number || seal.head != m_hash
        || (whole && (seal.first != m_sealed + 1 || seal.previous != m_sealStart)))
        return "is a seal of other entries than those before it";
    m_sealed = seal.last;
    m_sealStart = seal.head;
    const std::size_t before = m_judge.problems().size();
    m_judge.see(seal);
    // A problem with the key counts only at the end, because a countersignature may follow.
    return m_judge.problems().size() == before || m_judge.problems().back().isAboutKey
               ? std::string()
               : "seal " + std::to_string(seal.last) + " " + m_judge.problems().back().what;
}

std::string Checker::end()
{
    if (m_number == 0 || m_sealed != m_number || m_number != m_to)
        return "is the end, and the export goes on to entry " + std::to_string(m_to);
    m_judge.end();
    return m_judge.problems().empty()
               ? std::string()
               : "seal " + std::to_string(m_judge.problems().back().last) + " " + m_judge.problems().back().what;
}

Result<ExportReport> writeExport(db::Connection& connection, std::int64_t from, std::optional<std::int64_t> to,
                                 const fs::path& file)
{
    std::error_code failed;
    if (fs::exists(fs::symlink_status(file, failed)))
        return Error{ErrorCode::AlreadyExists, file.string() + " exists already: name a new file"};
    const auto seals = sealsOf(connection, from, to);
    if (!seals)
        return seals.error();
    const auto previous = hashBefore(connection, from);
    if (!previous)
        return previous.error();
    NewFile out(file);
    if (!out.isOpen())
        return ioError(file);
    out.line(headerLine(from, seals->back().last, *previous));
    for (const Seal& seal : *seals) {
        if (const auto written = writeEntries(connection, out, std::max(from, seal.first), seal.last); !written)
            return written.error();
        out.line(lineOf(seal));
    }
    if (const auto kept = out.keep(); !kept)
        return kept.error();
    return reportOf(from, seals->back());
}

Result<ExportReport> checkExport(const fs::path& file, const PublicKeys& keys)
{
    const File in(std::fopen(file.c_str(), "re"));
    if (!in)
        return Error{ErrorCode::IoFailed, "cannot read " + file.string() + ": " + std::strerror(errno)};
    Checker checker(keys);
    std::int64_t number = 0;
    char* buffer = nullptr;
    std::size_t capacity = 0;
    std::string wrong;
    ssize_t size = 0;
    while (wrong.empty() && (size = ::getline(&buffer, &capacity, in.get())) > 0) {
        ++number;
        const std::string line(buffer, static_cast<std::size_t>(size));
        wrong = line.ends_with('\n') ? checker.see(line.substr(0, line.size() - 1)) : "has no end";
    }
    std::free(buffer);
    if (wrong.empty())
        wrong = checker.end();
    if (!wrong.empty())
        return Error{ErrorCode::Refused, file.string() + ": line " + std::to_string(number) + " " + wrong};
    return checker.report();
}

} // namespace tekil::audit
