#include "ui/toolkit/lists/filter_syntax.h"

namespace tekil::ui {

QStringList splitTerms(const QString& text)
{
    QStringList terms{QString()};
    bool isQuoted = false;
    for (const QChar character : text) {
        isQuoted = isQuoted != (character == u'"');
        if (character.isSpace() && !isQuoted)
            terms.emplaceBack();
        else
            terms.last() += character;
    }
    terms.removeAll(QString());
    return terms;
}

QString quotedTerm(const QString& prefix, const QString& value)
{
    return prefix + (value.contains(u' ') ? QString(u'"' + value + u'"') : value);
}

} // namespace tekil::ui
