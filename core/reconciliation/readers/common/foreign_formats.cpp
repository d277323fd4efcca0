#include "core/reconciliation/readers/common/foreign_formats.h"

#include "core/reconciliation/readers/common/folded_text.h"
#include "core/reconciliation/readers/common/reasons.h"

namespace tekil::reconciliation {

Reason foreignFormat(std::string_view head)
{
    constexpr std::size_t kInspected = 16'384;
    // Without its zero bytes, UTF-16 reads like ASCII.
    std::string text = upperCase(head.substr(0, kInspected));
    std::erase(text, '\0');
    text.erase(0, text.find_first_not_of(" \t\r\n\xEF\xBB\xBF\xFF\xFE"));
    const auto has = [&text](std::string_view mark) { return text.find(mark) != std::string::npos; };
    const bool isMarkup = text.starts_with('<') && !has("BKTOCSTMR");
    if (text.starts_with("OFXHEADER") || (isMarkup && (has("<?OFX") || has("<OFX>") || has("<OFX "))))
        return reason("format_not_read", "OFX");
    if (text.starts_with("%PDF-"))
        return reason("format_not_read", "PDF");
    if (text.starts_with("!TYPE:") || text.starts_with("!ACCOUNT"))
        return reason("format_not_read", "QIF");
    if (isMarkup && has("<WORKBOOK") && has("OFFICE:SPREADSHEET"))
        return reason("workbook_xml");
    if (text.starts_with("MIME-VERSION:") || (isMarkup && (has("<HTML") || has("<!DOCTYPE HTML") || has("<TABLE"))))
        return reason("workbook_html");
    return {};
}

} // namespace tekil::reconciliation
