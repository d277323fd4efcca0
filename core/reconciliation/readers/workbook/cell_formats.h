// The number formats of a workbook's cell styles, reduced to the parts that change a value's meaning.
#pragma once

#include "core/base/currency.h"
#include "core/reconciliation/readers/workbook/xml_part.h"

#include <vector>

namespace tekil::reconciliation {

struct CellFormat {
    bool hasDate = false, hasTime = false;
    std::uint8_t zeros = 0; // the width of a format of only zeros, such as 000000
    std::optional<Currency> currency = {}; // that a number is shown in
};

CellFormat formatOfCode(std::string_view code); // "dd.mm.yyyy"

// Reads styles.xml. The result is indexed by a cell's `s` attribute.
Result<std::vector<CellFormat>> readCellFormats(XmlPart& xml);

} // namespace tekil::reconciliation
