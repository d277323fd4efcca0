#include "ui/toolkit/db/filter_syntax.h"

#include "core/base/uuid.h"
#include "ui/toolkit/db/list_query.h"

#include <QCoreApplication>

#include <algorithm>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr QStringView kLiteralQuote = u"\"\"\"";

struct FieldLabel {
    Q_DECLARE_TR_FUNCTIONS(FilterFields)
};

} // namespace

const FilterField* FilterSyntax::field(const QString& name) const
{
    const auto found = std::ranges::find(fields, name, &FilterField::name);
    return found == fields.end() ? nullptr : &*found;
}

QStringList FilterSyntax::completions() const
{
    QStringList names, values;
    for (const FilterField& one : fields) {
        if (!one.isOffered)
            continue;
        const QString prefix = one.name + u':';
        names << prefix;
        for (const FilterChoice& choice : one.choices)
            values << prefix + (one.offersLabels ? typedLabel(choice) : choice.code);
        const bool isDay = one.type == FilterField::Type::From || one.type == FilterField::Type::Until;
        if (isDay || (one.type == FilterField::Type::Period && !one.label.isEmpty()))
            values << prefix + u"today"_s << prefix + u"yesterday"_s;
    }
    return names + values;
}

QVector<FilterField> commonFields(QStringView names)
{
    using Type = FilterField::Type;
    const FilterSyntax all{{{u"created"_s, Type::Period, FieldLabel::tr("Created")},
                            {u"merchant"_s, Type::Name, FieldLabel::tr("Merchant")},
                            {u"provider"_s, Type::Name, FieldLabel::tr("Provider")},
                            {u"currency"_s, Type::Currency, FieldLabel::tr("Currency")},
                            {u"amount"_s, Type::Amount, FieldLabel::tr("Amount")},
                            {u"invoice"_s, Type::Prefix, FieldLabel::tr("Invoice")},
                            {u"assignee"_s, Type::Text, FieldLabel::tr("Assignee")},
                            {u"account"_s, Type::Number, FieldLabel::tr("Account")},
                            {u"key"_s, Type::Prefix},
                            {u"reference"_s},
                            {u"metadata"_s, Type::Metadata},
                            {.name = u"id"_s, .type = Type::Id, .fragment = u"operation"_s}}};
    QVector<FilterField> fields;
    for (const QStringView name : names.split(u' ')) {
        const FilterField* field = all.field(name.toString());
        TEKIL_CHECK(field != nullptr);
        fields << *field;
    }
    return fields;
}

FilterSyntax recordSyntax(QVector<FilterField> fields, QVector<PresetView> presets, QString hint)
{
    const auto fieldOfWord = [](const QString& word) {
        return Uuid::fromText(word.toStdString()).ok() ? u"id"_s : QString();
    };
    const auto search = [](const QString& word) {
        return FilterTerm{u"word"_s, {{u":word_prefix"_s, QString(likeEscaped(word) + u'%')}, {u":word"_s, word}}};
    };
    return {std::move(fields), std::move(presets), std::move(hint), FilterSyntax::Words::One, fieldOfWord, search};
}

QStringList splitTerms(const QString& text)
{
    QStringList terms{QString()};
    bool isQuoted = false;
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (QStringView(text).mid(at).startsWith(kLiteralQuote)) {
            terms.last() += kLiteralQuote;
            at += kLiteralQuote.size() - 1;
            continue;
        }
        isQuoted = isQuoted != (text.at(at) == u'"');
        if (text.at(at).isSpace() && !isQuoted)
            terms.emplaceBack();
        else
            terms.last() += text.at(at);
    }
    terms.removeAll(QString());
    return terms;
}

QString unquoted(const QString& term)
{
    return term.split(kLiteralQuote.toString()).replaceInStrings(u"\""_s, QString()).join(u'"');
}

QString quotedTerm(const QString& prefix, const QString& value)
{
    const QString escaped = QString(value).replace(u'"', kLiteralQuote.toString());
    return prefix + (value.contains(u' ') ? QString(u'"' + escaped + u'"') : escaped);
}

// Unicode's own lower case of İ is two characters, which nobody types.
QString typedLabel(const FilterChoice& choice)
{
    return QString(choice.label).replace(u'İ', u'i').toLower().replace(u' ', u'_');
}

} // namespace tekil::ui
