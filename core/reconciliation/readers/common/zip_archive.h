// The files of a zip archive as streams that share one unpacking budget.
#pragma once

#include "core/reconciliation/readers/common/unpack_budget.h"

#include <vector>

struct zip;

namespace tekil::reconciliation {

struct ZipEntry {
    std::string name; // UTF-8, with forward slashes
    std::uint64_t index = 0;
};

class ZipArchive : public std::enable_shared_from_this<ZipArchive> {
public:
    // Refuses a damaged or encrypted archive, too many entries, and a name that points outside the archive.
    static Result<std::shared_ptr<ZipArchive>> open(int fd, std::int64_t fileBytes, const ContainerLimits& limits);

    ZipArchive(zip* archive, const UnpackBudget& budget) : m_archive(archive), m_budget(budget) {}
    ~ZipArchive();
    ZipArchive(const ZipArchive&) = delete;
    ZipArchive& operator=(const ZipArchive&) = delete;

    const std::vector<ZipEntry>& files() const { return m_files; } // in name order, without directories
    const ZipEntry* find(std::string_view name) const; // ignores ASCII letter case
    // False if the local headers disagree with the directory, as they do in workbooks from some streaming writers.
    bool isConsistent() const { return m_isConsistent; }
    // The source keeps the archive open.
    Result<std::unique_ptr<ByteSource>> read(const ZipEntry& entry);

private:
    Result<void> list(int mostEntries);

    zip* m_archive;
    UnpackBudget m_budget;
    std::vector<ZipEntry> m_files;
    bool m_isConsistent = true;
};

} // namespace tekil::reconciliation
