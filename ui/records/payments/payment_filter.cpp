#include "ui/records/payments/payment_filter.h"

#include "core/base/payment_state.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

struct FilterLabel {
    Q_DECLARE_TR_FUNCTIONS(PaymentFilter)
};

// Open states and stages have their own indexes. Ended payments are found in the list's own order.
FilterField stateField()
{
    FilterField field{.name = u"state"_s,
                      .type = FilterField::Type::Choice,
                      .label = FilterLabel::tr("Status"),
                      .offersLabels = true};
    for (const Shape status : kPaymentStatuses) {
        const PaymentState state = stateOfStatus(status);
        const QString fragment = shapeOf(state) != status ? u"stage"_s : isEnd(state) ? u"state"_s : u"open"_s;
        field.choices.append(
            {snakeCase(statusName(status)), wordOf(status), FilterTerm{fragment, {{u":state"_s, statusName(status)}}}});
    }
    for (const auto& [code, label] : {std::pair(u"refunded"_s, FilterLabel::tr("Fully refunded")),
                                      {u"partly_refunded"_s, FilterLabel::tr("Partly refunded")},
                                      {u"expiring"_s, FilterLabel::tr("Expires soon")}})
        field.choices.append({code, label, FilterTerm{code}});
    return field;
}

// Each choice has its own fragment, such as refunded_yes.
FilterField fragmentChoices(const QString& name, const QString& label, QVector<FilterChoice> choices)
{
    for (FilterChoice& choice : choices)
        choice.term = {name + u'_' + choice.code};
    return {name, FilterField::Type::Choice, label, choices};
}

QVector<PresetView> paymentPresets()
{
    return {{FilterLabel::tr("Authorizations that expire soon"), u"state:expiring"_s, {u"expires"_s}},
            {FilterLabel::tr("Today"), u"created:today"_s},
            {FilterLabel::tr("Failed today"), u"state:failed created:today"_s},
            {FilterLabel::tr("Waiting for the customer"), u"state:awaiting_customer"_s, {u"expires"_s}},
            {FilterLabel::tr("Unknown outcome"), u"state:unknown"_s, {u"provider"_s}},
            {FilterLabel::tr("With an open case"), u"case:open"_s},
            {FilterLabel::tr("Slow provider responses today"), u"latency:slow created:today"_s, {u"provider"_s}},
            {FilterLabel::tr("Completed yesterday"), u"state:completed created:yesterday"_s},
            {FilterLabel::tr("Refunded payments of the last 30 days"), u"refunded:yes created:-29d.."_s},
            {FilterLabel::tr("Disputed"), u"disputed:yes"_s}};
}

} // namespace

FilterSyntax paymentSyntax()
{
    using Type = FilterField::Type;
    const QVector<FilterChoice> yesOrNo{{u"yes"_s, FilterLabel::tr("Yes")}, {u"no"_s, FilterLabel::tr("No")}};
    const QVector<FilterField> own{
        {u"reason"_s, Type::Text, FilterLabel::tr("Decline code")},
        fragmentChoices(u"refunded"_s, FilterLabel::tr("Refunded"), yesOrNo),
        fragmentChoices(u"disputed"_s, FilterLabel::tr("Disputed"), yesOrNo),
        fragmentChoices(u"checkout"_s, FilterLabel::tr("Checkout"), yesOrNo),
        fragmentChoices(u"latency"_s, {}, {{u"measured"_s, {}}, {u"slow"_s, {}}}),
        {u"case"_s,
         Type::Text,
         FilterLabel::tr("Case"),
         {{u"open"_s, FilterLabel::tr("Any open case")}, {u"critical"_s, FilterLabel::tr("Critical")}}},
        {u"type"_s},
        {u"customer"_s},
        {u"retried"_s, Type::Period},
        {u"unknown"_s, Type::Period},
        {.name = u"beside"_s, .type = Type::Id, .isOffered = false},
        {.name = u"customerof"_s, .isOffered = false}};
    return recordSyntax(
        QVector{stateField()}
            + commonFields(u"created merchant provider currency amount invoice account key id reference metadata")
            + own,
        paymentPresets(),
        FilterLabel::tr("field:value, for example state:unknown or amount>%1").arg(formatter().amount(100'000, 2)));
}

QString snakeCase(QString name)
{
    static const QRegularExpression laterCapital(u"(?<=.)(?=[A-Z])"_s);
    return name.replace(laterCapital, u"_"_s).toLower();
}

QString statusFilter(Shape status)
{
    return u"state:"_s + snakeCase(statusName(status));
}

QString filterOfAmount(const QString& words, const FilterClock& clock)
{
    static const QRegularExpression currency(u"\\A[A-Za-z]{3}\\z"_s);
    const QStringList parts = words.simplified().split(u' ');
    QStringList terms{u"amount:"_s + parts.front()};
    static const QHash<QString, QString> symbols{{u"TL"_s, u"TRY"_s}, {u"₺"_s, u"TRY"_s}, {u"€"_s, u"EUR"_s}};
    for (const QString& typed : parts.mid(1)) {
        const QString part = symbols.value(typed.toUpper(), typed);
        terms << (currency.match(part).hasMatch() ? u"currency:"_s : u"created:"_s) + part;
    }
    return Filter::parse({commonFields(u"amount currency created")}, terms.join(u' '), clock).text;
}

} // namespace tekil::ui::payments
