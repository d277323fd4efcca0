#include "ui/toolkit/lists/cell_filter.h"

#include "ui/toolkit/db/filter.h"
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
    const QString text = cellValue(column, value);
    const FilterField* field = syntax.field(column.id);
    if (const auto titled = std::ranges::find(syntax.fields, column.title, &FilterField::label);
        !field && !column.title.isEmpty() && titled != syntax.fields.end())
        field = &*titled;
    if (!field || text.isEmpty() || text.startsWith(u"•••"_s))
        return {};
    return Filter::parse(syntax, quotedTerm(field->name + u':', text), {nowUs, formatter().zone()}).text;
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
