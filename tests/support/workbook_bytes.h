// Builds zip archives and .xlsx workbooks in memory, for tests and the fuzz target.
#pragma once

#include <zlib.h>

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace tekil::test {

using NamedBytes = std::vector<std::pair<std::string, std::string>>;

// An uncompressed archive.
inline std::string storedZip(const NamedBytes& files)
{
    const auto number = [](std::size_t value, int bytes) {
        std::string out;
        for (int i = 0; i < bytes; ++i, value >>= 8U)
            out += static_cast<char>(value & 0xFFU);
        return out;
    };
    std::string body, directory;
    for (const auto& [name, bytes] : files) {
        const uLong checksum = crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size());
        const std::string header = number(20, 2) + number(0, 6) + number(33, 2) + number(checksum, 4)
                                   + number(bytes.size(), 4) + number(bytes.size(), 4) + number(name.size(), 2)
                                   + number(0, 2);
        directory += "PK\x01\x02" + number(20, 2) + header + number(0, 10) + number(body.size(), 4) + name;
        body += "PK\x03\x04" + header + name + bytes;
    }
    return body + directory + "PK\x05\x06" + number(0, 4) + number(files.size(), 2) + number(files.size(), 2)
           + number(directory.size(), 4) + number(body.size(), 4) + number(0, 2);
}

struct TestSheet {
    std::string name, rows;
    std::string state = "visible";
};

// The parts of a workbook. `strings` and `styles` are the children of their parts' root elements.
inline NamedBytes workbookParts(const std::vector<TestSheet>& sheets, const std::string& strings = {},
                                const std::string& styles = {}, const std::string& properties = {})
{
    const auto relationship = [](const std::string& id, const std::string& type, const std::string& target) {
        return "<Relationship Id='" + id
               + "' Type='http://schemas.openxmlformats.org/officeDocument/2006/relationships/" + type + "' Target='"
               + target + "'/>";
    };
    NamedBytes parts{{"[Content_Types].xml", "<Types/>"},
                     {"_rels/.rels",
                      "<Relationships>" + relationship("w", "officeDocument", "xl/workbook.xml") + "</Relationships>"},
                     {"xl/sharedStrings.xml", "<sst>" + strings + "</sst>"},
                     {"xl/styles.xml", "<styleSheet>" + styles + "</styleSheet>"}};
    std::string list;
    std::string targets = relationship("t", "sharedStrings", "sharedStrings.xml")
                          + relationship("s", "styles", "styles.xml");
    for (std::size_t i = 0; i < sheets.size(); ++i) {
        const std::string id = "sheet" + std::to_string(i + 1);
        list += "<sheet name='" + sheets[i].name + "' state='" + sheets[i].state + "' r:id='" + id + "'/>";
        targets += relationship(id, "worksheet", "worksheets/" + id + ".xml");
        parts.emplace_back("xl/worksheets/" + id + ".xml",
                           "<worksheet><sheetData>" + sheets[i].rows + "</sheetData></worksheet>");
    }
    parts.emplace_back("xl/workbook.xml",
                       "<workbook xmlns:r='urn:r'>" + properties + "<sheets>" + list + "</sheets></workbook>");
    parts.emplace_back("xl/_rels/workbook.xml.rels", "<Relationships>" + targets + "</Relationships>");
    return parts;
}

inline std::string textRow(const std::vector<std::string>& cells)
{
    std::string row = "<row>";
    for (const std::string& cell : cells)
        row += "<c t='inlineStr'><is><t>" + cell + "</t></is></c>";
    return row + "</row>";
}

} // namespace tekil::test
