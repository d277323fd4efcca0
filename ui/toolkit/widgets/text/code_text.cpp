#include "ui/toolkit/widgets/text/code_text.h"

namespace tekil::ui {

std::optional<QString> textOfCode(const char* context, std::span<const CodeText> table, const QString& code)
{
    for (const CodeText& entry : table)
        if (code == QLatin1StringView(entry.code))
            return QCoreApplication::translate(context, entry.source.text, entry.source.comment);
    return std::nullopt;
}

} // namespace tekil::ui
