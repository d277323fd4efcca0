#include "ui/toolkit/lists/cell_filter.h"

#include "ui/toolkit/widgets/text/day.h"
#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

QString cellValue(const Column& column, const QVariant& value)
{
    switch (column.kind) {
    case ColumnKind::Time:
    case ColumnKind::Age: return dayAt(value.toLongLong(), formatter().zone()).toString(Qt::ISODate);
    case ColumnKind::State:
    case ColumnKind::Reservation:
        return value.canConvert<StateWord>() ? value.value<StateWord>().word : wordOf(shapeIn(value));
    case ColumnKind::Money: return machineTextOf(value, column.kind);
    default: return value.toString();
    }
}

} // namespace

QString termOfCell(const FilterSyntax& syntax, const Column& column, const QVariant& value, std::int64_t nowUs)
{
    if (!value.isValid())
        return {};
    QString field = column.id, text = cellValue(column, value);
    if (text.isEmpty() || text.contains(u'"') || text.startsWith(u"•••"_s))
        return {};
    const QStringList offered = syntax.completions();
    for (const FilterControl& control : syntax.controls ? syntax.controls() : QVector<FilterControl>()) {
        if (control.field != column.id && (control.label != column.title || offered.contains(column.id + u':')))
            continue;
        field = control.field;
        const auto choice = std::ranges::find(control.choices, text, &std::pair<QString, QString>::second);
        if (choice != control.choices.end())
            text = choice->first;
    }
    if (!offered.contains(field + u':'))
        return {};
    const ParsedFilter parsed = syntax.parse(syntax.display(quotedTerm(field + u':', text)), nowUs);
    return parsed.error.isEmpty() ? parsed.filter : QString();
}

QString withTerm(const QString& filter, const QString& term)
{
    const auto fieldOf = [](QString one) {
        return one.contains(u':') ? one.remove(u'"').section(u':', 0, 0) : QString();
    };
    QStringList terms = splitTerms(filter);
    terms.removeIf([&](const QString& one) { return fieldOf(one) == fieldOf(term); });
    return (terms << term).join(u' ');
}

} // namespace tekil::ui
