#include "ui/records/metadata/metadata_pair.h"

#include <QRegularExpression>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

QVector<MetadataPair> metadataOf(const Rows& rows)
{
    QVector<MetadataPair> pairs;
    for (const Row& row : rows)
        pairs << MetadataPair{row.text(0), row.text(1), row.text(2)};
    return pairs;
}

std::optional<MetadataPair> metadataTerm(const QString& text)
{
    static const QRegularExpression term(u"\\A(?i:metadata)(?:\\.([^:]+))?:(.*)\\z"_s);
    const QRegularExpressionMatch match = term.match(text);
    if (!match.hasMatch())
        return std::nullopt;
    return MetadataPair{match.captured(1), match.captured(2)};
}

QVector<std::pair<QString, QVariant>> metadataValues(const MetadataPair& wanted)
{
    return {{u":metadata_name"_s, wanted.name}, {u":metadata"_s, wanted.value}};
}

QVector<std::pair<QString, QVariant>> metadataSearch(const QString& text)
{
    return metadataValues(metadataTerm(QString(text).remove(u'"')).value_or(MetadataPair{{}, text}));
}

} // namespace tekil::ui
