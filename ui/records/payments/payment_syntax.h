// Connects a parser of payment filters to a list's filter bar.
#pragma once

#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/lists/filter_bar.h"

namespace tekil::ui::payments {

QVector<FilterControl> controlsOf(const FilterTerms& terms);

// False if the text is no valid filter now; a range that begins "today" can become reversed.
bool applyFilter(ListQuery& list, const FilterTerms& terms, const QString& text, std::int64_t nowUs);

template <auto Terms>
FilterSyntax paymentSyntax(QVector<PresetView> (*presets)(), QStringList (*completions)() = nullptr)
{
    const auto parse = [](const QString& typed, std::int64_t nowUs) -> ParsedFilter {
        const auto parsed = PaymentFilter::parseWith(Terms(), typed,
                                                     {nowUs, formatter().zone(), formatter().language()});
        if (const auto* problem = std::get_if<FilterProblem>(&parsed))
            return {{}, sentenceOf(*problem)};
        return {std::get<PaymentFilter>(parsed).text()};
    };
    return {parse, completions ? completions : +[] { return offersOf(Terms()); },
            [](const QString& filter) { return filterFor(filter, formatter().language()); },
            [] { return controlsOf(Terms()); }, presets};
}

} // namespace tekil::ui::payments
