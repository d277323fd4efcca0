// Connects a parser of payment filters to a list's filter bar.
#pragma once

#include "ui/lists/filter_bar.h"
#include "ui/records/payments/payment_words.h"

namespace tekil::ui::payments {

template <auto Parse>
FilterSyntax paymentSyntax(QStringList (*completions)())
{
    const auto parse = [](const QString& typed, std::int64_t nowUs) -> ParsedFilter {
        const auto parsed = Parse(typed, {nowUs, formatter().zone(), formatter().language()});
        if (const auto* problem = std::get_if<FilterProblem>(&parsed))
            return {{}, sentenceOf(*problem)};
        return {std::get<PaymentFilter>(parsed).text()};
    };
    return {parse, completions, [](const QString& filter) { return filterFor(filter, formatter().language()); }};
}

} // namespace tekil::ui::payments
