// Turns a cell into a term of its list's filter, for "Filter by this value".
#pragma once

#include "ui/toolkit/db/filter_syntax.h"
#include "ui/toolkit/widgets/tables/record_model.h"

namespace tekil::ui {

// The term for the field that has the column's id, or whose control has its title. Empty if the syntax has no such
// field, or refuses the value.
QString termOfCell(const FilterSyntax& syntax, const Column& column, const QVariant& value, std::int64_t nowUs);

// Adds a term to a filter, in place of any other term for its field.
QString withTerm(const QString& filter, const QString& term);

} // namespace tekil::ui
