// The text of a workbook's cells: the shared string table, and strings that stand in a cell.
#pragma once

#include "core/reconciliation/readers/workbook/xml_part.h"

#include <vector>

namespace tekil::reconciliation {

// Decodes the _x000D_ escapes of OOXML. Line breaks and other control characters become spaces.
std::string singleLineText(std::string_view stored);

// Reads the current <si> or <is> element as one line: rich text runs are joined, and phonetic runs are left out.
std::string readStringItem(XmlPart& xml, const ContainerLimits& limits);

// Cells refer to these by index, so this is the only large part of a workbook that is held in memory.
class SharedStrings {
public:
    static Result<SharedStrings> read(XmlPart& xml, const ContainerLimits& limits);
    std::optional<std::string_view> at(std::size_t index) const;

private:
    std::string m_text;
    std::vector<std::size_t> m_ends;
};

} // namespace tekil::reconciliation
