#include "core/reconciliation/readers/workbook/workbook.h"

#include "core/reconciliation/readers/common/reasons.h"

#include <QDir>
#include <QUrl>

#include <algorithm>

namespace tekil::reconciliation {

namespace {

constexpr std::size_t kMostRelationships = 10'000;
constexpr std::size_t kMostSheets = 256;
constexpr std::size_t kMostNameBytes = 255; // of a sheet, a part or a relationship

Error refused(Reason why)
{
    return failure(ErrorCode::Refused, std::move(why));
}

std::string folderOf(const std::string& path)
{
    return path.substr(0, path.rfind('/') + 1);
}

// A target is relative to the folder of its source part, unless it starts with a slash.
std::string resolved(const std::string& source, std::string target)
{
    std::replace(target.begin(), target.end(), '\\', '/');
    const std::string path = target.starts_with('/') ? target : "/" + folderOf(source) + target;
    return QDir::cleanPath(QUrl::fromPercentEncoding(QByteArray::fromStdString(path))).mid(1).toStdString();
}

std::string shortAttribute(XmlPart& xml, std::string_view name)
{
    std::string value = xml.attribute(name);
    if (value.size() > kMostNameBytes)
        xml.failAsDamaged(reason("workbook_name_too_long", kMostNameBytes));
    return value;
}

bool isOpenDocument(const ZipArchive& archive)
{
    return archive.find("mimetype") && archive.find("content.xml");
}

} // namespace

struct Workbook::Relationship {
    std::string id, path;
    std::string type; // the last segment, which strict and transitional OOXML share
};

bool isOfficeDocument(const ZipArchive& archive)
{
    return archive.find("[Content_Types].xml") || isOpenDocument(archive);
}

Result<Workbook> Workbook::open(std::shared_ptr<ZipArchive> archive, std::int64_t fileBytes,
                                const ContainerLimits& limits)
{
    if (isOpenDocument(*archive))
        return refused(reason("workbook_ods"));
    Workbook book;
    book.m_archive = std::move(archive);
    book.m_fileBytes = fileBytes;
    book.m_limits = limits;
    const auto roots = book.relationshipsOf("");
    if (!roots)
        return roots.error();
    const auto main = std::find_if(roots->begin(), roots->end(),
                                   [](const Relationship& each) { return each.type == "officeDocument"; });
    if (main == roots->end())
        return refused(reason("workbook_no_document"));
    if (main->path.ends_with(".bin"))
        return refused(reason("workbook_xlsb"));
    const auto parts = book.relationshipsOf(main->path);
    if (!parts)
        return parts.error();
    if (const auto read = book.readSheetList(main->path, *parts); !read)
        return read.error();
    for (const Relationship& part : *parts)
        if (const auto read = book.readTable(part); !read)
            return read.error();
    return book;
}

Result<std::unique_ptr<XmlPart>> Workbook::openPart(const std::string& path) const
{
    const ZipEntry* entry = m_archive->find(path);
    if (!entry)
        return refused(reason("workbook_part_missing", singleLineText(path)));
    auto source = m_archive->read(*entry);
    if (!source)
        return source.error();
    return std::make_unique<XmlPart>(path, *std::move(source));
}

Result<std::vector<Workbook::Relationship>> Workbook::relationshipsOf(const std::string& path) const
{
    const std::string folder = folderOf(path);
    const auto part = openPart(folder + "_rels/" + path.substr(folder.size()) + ".rels");
    if (!part)
        return part.error();
    XmlPart& xml = **part;
    std::vector<Relationship> found;
    xml.nextChild(0);
    while (xml.nextChild(1)) {
        if (xml.attribute("TargetMode") == "External")
            continue;
        const std::string type = shortAttribute(xml, "Type");
        found.push_back({.id = shortAttribute(xml, "Id"),
                         .path = resolved(path, shortAttribute(xml, "Target")),
                         .type = type.substr(type.rfind('/') + 1)});
        if (found.size() > kMostRelationships)
            xml.fail(reason("workbook_too_many_parts", kMostRelationships));
    }
    if (const auto read = xml.finish(); !read)
        return read.error();
    return found;
}

Result<void> Workbook::readSheetList(const std::string& path, const std::vector<Relationship>& relationships)
{
    const auto part = openPart(path);
    if (!part)
        return part.error();
    XmlPart& xml = **part;
    if (xml.nextChild(0) && !xml.is("workbook"))
        return refused(reason("workbook_other_document"));
    while (xml.nextChild(1)) {
        if (const std::string flag = xml.attribute("date1904"); xml.is("workbookPr") && (flag == "1" || flag == "true"))
            m_tables->dateSystem = DateSystem::From1904;
        if (!xml.is("sheets"))
            continue;
        for (std::size_t count = 1; xml.nextChild(2); ++count) {
            const std::string id = xml.attribute("id"), state = xml.attribute("state");
            const auto target = std::find_if(relationships.begin(), relationships.end(),
                                             [&id](const Relationship& each) { return each.id == id; });
            if (count > kMostSheets || m_names.size() == kMostSheets)
                xml.fail(reason("workbook_too_many_sheets", kMostSheets));
            if (state == "hidden" || state == "veryHidden")
                continue;
            if (target == relationships.end()) {
                xml.failAsDamaged(reason("sheet_no_content"));
            } else if (target->type == "worksheet") {
                m_names.push_back(singleLineText(shortAttribute(xml, "name")));
                m_paths.push_back(target->path);
                if (m_names.back().empty() || std::count(m_names.begin(), m_names.end(), m_names.back()) > 1)
                    xml.failAsDamaged(reason("sheet_no_name"));
            }
        }
    }
    if (m_names.empty())
        xml.fail(reason("workbook_no_visible_sheet"));
    return xml.finish();
}

Result<void> Workbook::readTable(const Relationship& relationship)
{
    const bool isStyles = relationship.type == "styles";
    // Some writers list a string table that they leave out. A cell that needs it is refused.
    if (!isStyles && (relationship.type != "sharedStrings" || !m_archive->find(relationship.path)))
        return {};
    const auto part = openPart(relationship.path);
    if (!part)
        return part.error();
    if (isStyles) {
        auto formats = readCellFormats(**part);
        if (!formats)
            return formats.error();
        m_tables->formats = *std::move(formats);
        return {};
    }
    auto strings = SharedStrings::read(**part, m_limits);
    if (!strings)
        return strings.error();
    m_tables->strings = *std::move(strings);
    return {};
}

Result<std::unique_ptr<ByteSource>> Workbook::openSheet(std::size_t index) const
{
    auto part = openPart(m_paths[index]);
    if (!part)
        return part.error();
    return makeSheetSource(*std::move(part), m_tables, m_limits, UnpackBudget(m_limits, m_fileBytes));
}

} // namespace tekil::reconciliation
