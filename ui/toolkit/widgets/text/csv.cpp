#include "ui/toolkit/widgets/text/csv.h"

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

bool endsCell(QChar c)
{
    return c == u',' || c == u';' || c == u'\t' || c == u'\r' || c == u'\n';
}

} // namespace

QString csvLine(const QStringList& cells, QChar separator)
{
    QString line;
    for (qsizetype i = 0; i < cells.size(); ++i) {
        const QString& cell = cells.at(i);
        if (i > 0)
            line += separator;
        const bool needsQuotes = std::any_of(cell.begin(), cell.end(), [separator](QChar c) {
            return c == separator || c == u'"' || c == u'\r' || c == u'\n';
        });
        line += needsQuotes ? u'"' + QString(cell).replace(u'"', u"\"\""_s) + u'"' : cell;
    }
    return line + u"\r\n"_s;
}

QString withoutFormula(const QString& text, QChar separator)
{
    QString safe = text.startsWith(u'\t') || text.startsWith(u'\r') ? u"'"_s : QString();
    safe.reserve(text.size());
    bool atCellStart = true;
    for (const QChar c : text) {
        if (atCellStart && (c == u'=' || c == u'+' || c == u'-' || c == u'@'))
            safe += u'\'';
        safe += c;
        atCellStart = (endsCell(c) && c != separator) || (atCellStart && (c.isSpace() || c == u'"'));
    }
    return safe;
}

} // namespace tekil::ui
