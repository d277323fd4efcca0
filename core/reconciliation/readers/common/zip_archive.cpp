#include "core/reconciliation/readers/common/zip_archive.h"

#include "core/reconciliation/readers/common/reasons.h"

#include <fcntl.h>
#include <strings.h>
#include <unistd.h>
#include <zip.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

namespace tekil::reconciliation {

namespace {

Error refused(Reason why)
{
    return failure(ErrorCode::Refused, std::move(why));
}

class EntrySource : public ByteSource {
public:
    EntrySource(std::shared_ptr<ZipArchive> archive, zip_file_t* entry, UnpackBudget& budget)
        : m_archive(std::move(archive)), m_entry(entry), m_budget(budget)
    {
    }
    ~EntrySource() override { zip_fclose(m_entry); }
    EntrySource(const EntrySource&) = delete;
    EntrySource& operator=(const EntrySource&) = delete;

    Result<std::size_t> read(std::span<char> target) override
    {
        const zip_int64_t got = zip_fread(m_entry, target.data(), target.size());
        if (got < 0)
            return refused(reason("zip_damaged"));
        const auto bytes = static_cast<std::size_t>(got);
        if (const auto spent = m_budget.spend(bytes); !spent)
            return spent.error();
        return bytes;
    }

private:
    std::shared_ptr<ZipArchive> m_archive; // owns the budget
    zip_file_t* m_entry;
    UnpackBudget& m_budget;
};

// Names are never opened as paths, but no honest archive has such a name.
bool leadsOut(const std::string& name)
{
    return name.starts_with('/') || ("/" + name + "/").find("/../") != std::string::npos;
}

} // namespace

Result<std::shared_ptr<ZipArchive>> ZipArchive::open(int fd, std::int64_t fileBytes, const ContainerLimits& limits)
{
    for (const bool isStrict : {true, false}) {
        const int own = fcntl(fd, F_DUPFD_CLOEXEC, 0);
        if (own < 0)
            return failure(ErrorCode::IoFailed, reason("file_unreadable", std::strerror(errno)));
        lseek(own, 0, SEEK_SET);
        int error = 0;
        zip_t* opened = zip_fdopen(own, isStrict ? ZIP_CHECKCONS : 0, &error);
        if (!opened) {
            close(own);
            continue;
        }
        auto archive = std::make_shared<ZipArchive>(opened, UnpackBudget(limits, fileBytes));
        archive->m_isConsistent = isStrict;
        if (const auto listed = archive->list(limits.entries); !listed)
            return listed.error();
        return archive;
    }
    return refused(reason("zip_damaged"));
}

ZipArchive::~ZipArchive()
{
    zip_discard(m_archive);
}

Result<void> ZipArchive::list(int mostEntries)
{
    const zip_int64_t count = zip_get_num_entries(m_archive, 0);
    if (count > mostEntries)
        return refused(reason("zip_too_many_entries", count, mostEntries));
    for (zip_int64_t i = 0; i < count; ++i) {
        zip_stat_t entry;
        zip_stat_init(&entry);
        if (zip_stat_index(m_archive, static_cast<zip_uint64_t>(i), 0, &entry) != 0 || !(entry.valid & ZIP_STAT_NAME))
            return refused(reason("zip_damaged"));
        std::string name = entry.name;
        std::replace(name.begin(), name.end(), '\\', '/'); // as some Windows tools write folders
        if (leadsOut(name))
            return refused(reason("zip_unsafe_path"));
        if ((entry.valid & ZIP_STAT_ENCRYPTION_METHOD) != 0 && entry.encryption_method != ZIP_EM_NONE)
            return refused(reason("zip_encrypted"));
        if (!name.empty() && name.back() != '/')
            m_files.push_back({std::move(name), entry.index});
    }
    std::sort(m_files.begin(), m_files.end(), [](const ZipEntry& a, const ZipEntry& b) {
        return a.name != b.name ? a.name < b.name : a.index < b.index;
    });
    return {};
}

const ZipEntry* ZipArchive::find(std::string_view name) const
{
    for (const ZipEntry& entry : m_files)
        if (entry.name.size() == name.size() && strncasecmp(entry.name.c_str(), name.data(), name.size()) == 0)
            return &entry;
    return nullptr;
}

Result<std::unique_ptr<ByteSource>> ZipArchive::read(const ZipEntry& entry)
{
    zip_file_t* file = zip_fopen_index(m_archive, entry.index, 0);
    if (!file)
        return refused(reason("zip_member_unreadable"));
    return std::unique_ptr<ByteSource>(std::make_unique<EntrySource>(shared_from_this(), file, m_budget));
}

} // namespace tekil::reconciliation
