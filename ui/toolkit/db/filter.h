// The one parser of typed filters: field:value terms and words, all of which must hold.
#pragma once

#include "ui/toolkit/db/filter_syntax.h"
#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui {

class ListQuery;

// Days begin in `zone`, and amounts follow `language`: 1,250.50 or 1.250,50. Stored filters are in English.
struct FilterClock {
    std::int64_t nowUs = 0;
    QTimeZone zone = QTimeZone::utc();
    Language language = Language::English;
};

struct Filter {
    QString text; // in the notation in which filters are stored
    QVector<FilterTerm> terms;
    QStringList words; // without a field
    QString error; // about the first term that is not valid; then the rest is empty

    static Filter parse(const FilterSyntax& syntax, const QString& typed, const FilterClock& clock);
    void applyTo(ListQuery& query) const;
    QVariant value(const QString& name) const; // that a term binds, such as ":from"; otherwise invalid
};

// A stored filter as the operator would type it.
QString filterFor(const QString& text, Language language);

} // namespace tekil::ui
