#include "ui/records/payments/payment_syntax.h"

#include <QCoreApplication>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

struct ControlText {
    Q_DECLARE_TR_FUNCTIONS(PaymentControls)
};

QVector<std::pair<QString, QString>> statusChoices(const FilterTerms& terms)
{
    QVector<std::pair<QString, QString>> choices;
    for (const auto& [name, label] : terms.statuses)
        choices.append({snakeCase(name), label});
    if (!choices.isEmpty())
        return choices;
    for (const Shape status : kPaymentStatuses)
        choices.append({snakeCase(statusName(status)), wordOf(status)});
    choices.append({u"refunded"_s, ControlText::tr("Fully refunded")});
    choices.append({u"partly_refunded"_s, ControlText::tr("Partly refunded")});
    choices.append({u"expiring"_s, ControlText::tr("Expires soon")});
    return choices;
}

} // namespace

bool applyFilter(ListQuery& list, const FilterTerms& terms, const QString& text, std::int64_t nowUs)
{
    const auto parsed = PaymentFilter::parseWith(terms, text, {nowUs, formatter().zone()});
    if (const auto* filter = std::get_if<PaymentFilter>(&parsed))
        filter->applyTo(list);
    return std::holds_alternative<PaymentFilter>(parsed);
}

QVector<FilterControl> controlsOf(const FilterTerms& terms)
{
    using Kind = FilterControl::Kind;
    const QVector<std::pair<QString, QString>> yesOrNo{{u"yes"_s, ControlText::tr("Yes")},
                                                       {u"no"_s, ControlText::tr("No")}};
    QVector<FilterControl> controls{
        {Kind::Choice, u"state"_s, ControlText::tr("Status"), statusChoices(terms)},
        {Kind::Period, u"created"_s, ControlText::tr("Created")},
        {Kind::Name, u"merchant"_s, ControlText::tr("Merchant")},
        {Kind::Name, u"provider"_s, ControlText::tr("Provider")},
        {Kind::Name, u"currency"_s, ControlText::tr("Currency")},
        {Kind::Text, u"amount"_s, ControlText::tr("Amount"), {}, {u">="_s, u">"_s, u":"_s}},
        {Kind::Text, u"amount"_s, ControlText::tr("Maximum amount"), {}, {u"<="_s, u"<"_s}},
        {Kind::Text, u"invoice"_s, ControlText::tr("Invoice")},
        {Kind::Text, u"assignee"_s, ControlText::tr("Assignee")},
        {Kind::Text, u"account"_s, ControlText::tr("Account")},
        {Kind::Text, u"reason"_s, ControlText::tr("Decline code")},
        {Kind::Choice, u"refunded"_s, ControlText::tr("Refunded"), yesOrNo},
        {Kind::Choice, u"disputed"_s, ControlText::tr("Disputed"), yesOrNo},
        {Kind::Choice, u"checkout"_s, ControlText::tr("Checkout"), yesOrNo},
        {Kind::Choice,
         u"case"_s,
         ControlText::tr("Case"),
         {{u"open"_s, ControlText::tr("Any open case")}, {u"critical"_s, ControlText::tr("Critical")}}}};
    controls.removeIf([&terms](const FilterControl& control) { return !terms.fields.contains(control.field); });
    return terms.choices + controls;
}

} // namespace tekil::ui::payments
