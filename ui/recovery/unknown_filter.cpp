// Each of these fields has its fragments in sql/console/recovery/list.sql.
#include "ui/recovery/unknown_filter.h"

#include <QCoreApplication>

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

namespace {

struct PresetText {
    Q_DECLARE_TR_FUNCTIONS(UnknownPresets)
};

QVector<PresetView> unknownPresets()
{
    return {{PresetText::tr("Created today"), u"created:today"_s},
            {PresetText::tr("Created before today"), u"created:..yesterday"_s},
            {PresetText::tr("Older than a week"), u"created:..-8d"_s}};
}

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

FilterSyntax unknownSyntax()
{
    return payments::paymentSyntax<unknownFilter, unknownTerms>([] { return payments::offersOf(unknownTerms()); },
                                                                unknownPresets);
}

} // namespace tekil::ui::recovery
