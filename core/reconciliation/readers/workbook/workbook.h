// An .xlsx workbook (ECMA-376, strict or transitional): finds its parts and opens its visible worksheets.
#pragma once

#include "core/reconciliation/readers/common/zip_archive.h"
#include "core/reconciliation/readers/workbook/sheet_source.h"

namespace tekil::reconciliation {

// True for any office document, including the kinds that Workbook::open refuses by name.
bool isOfficeDocument(const ZipArchive& archive);

class Workbook {
public:
    static Result<Workbook> open(std::shared_ptr<ZipArchive> archive, std::int64_t fileBytes,
                                 const ContainerLimits& limits);

    const std::vector<std::string>& sheetNames() const { return m_names; } // in tab order; never empty
    Result<std::unique_ptr<ByteSource>> openSheet(std::size_t index) const;

private:
    struct Relationship;
    Result<std::unique_ptr<XmlPart>> openPart(const std::string& path) const;
    Result<std::vector<Relationship>> relationshipsOf(const std::string& path) const;
    Result<void> readSheetList(const std::string& path, const std::vector<Relationship>& relationships);
    Result<void> readTable(const Relationship& relationship);

    std::shared_ptr<ZipArchive> m_archive;
    std::int64_t m_fileBytes = 0;
    ContainerLimits m_limits;
    std::shared_ptr<WorkbookTables> m_tables = std::make_shared<WorkbookTables>();
    std::vector<std::string> m_names, m_paths;
};

} // namespace tekil::reconciliation
