// Each of these fields has its fragments in sql/console/recovery/list.sql.
#include "ui/recovery/unknown_filter.h"

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

namespace {

payments::FilterTerms unknownTerms()
{
    return {{u"invoice"_s, u"key"_s, u"merchant"_s, u"provider"_s, u"currency"_s, u"amount"_s, u"created"_s, u"id"_s}};
}

} // namespace

std::variant<payments::PaymentFilter, payments::FilterProblem> unknownFilter(const QString& text,
                                                                             const payments::FilterClock& clock)
{
    return payments::PaymentFilter::parseWith(unknownTerms(), text, clock);
}

QStringList unknownFilterOffers()
{
    return payments::offersOf(unknownTerms());
}

} // namespace tekil::ui::recovery
