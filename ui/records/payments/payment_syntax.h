// Connects a parser of payment filters to a list's filter bar.
#pragma once

#include "ui/lists/filter_bar.h"
#include "ui/records/payments/payment_words.h"

namespace tekil::ui::payments {

QVector<FilterControl> controlsOf(const FilterTerms& terms);

template <auto Parse, auto Terms>
FilterSyntax paymentSyntax(QStringList (*completions)(), QVector<PresetView> (*presets)())
{
    const auto parse = [](const QString& typed, std::int64_t nowUs) -> ParsedFilter {
        const auto parsed = Parse(typed, {nowUs, formatter().zone(), formatter().language()});
        if (const auto* problem = std::get_if<FilterProblem>(&parsed))
            return {{}, sentenceOf(*problem)};
        return {std::get<PaymentFilter>(parsed).text()};
    };
    return {parse, completions, [](const QString& filter) { return filterFor(filter, formatter().language()); },
            [] { return controlsOf(Terms()); }, presets};
}

} // namespace tekil::ui::payments
