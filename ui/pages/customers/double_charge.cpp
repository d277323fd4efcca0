#include "ui/pages/customers/double_charge.h"

#include "ui/records/cases/case_kinds.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

#include <map>

namespace tekil::ui::customers {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(DoubleCharge)
};

constexpr qsizetype kListedPerVerdict = 3;

// Of customers.findings.
enum FindingField : std::uint8_t {
    Finding,
    State,
    Target,
    Invoice,
    Charged,
    Code,
    Decimals,
    CreatedUs,
    Times,
    Other,
    OtherUs
};

// The most serious first.
enum class Verdict : std::uint8_t {
    ExtraCharge,
    LateCharge,
    Undecided,
    ExtraReported,
    Similar,
    ExtraReturned,
    SimilarRefunded,
    Repeated
};

Verdict verdictOf(const Row& row)
{
    const QString finding = row.text(Finding), status = row.text(State);
    if (finding == u"repeated"_s)
        return Verdict::Repeated;
    if (finding == u"similar"_s)
        return status == u"refunded"_s ? Verdict::SimilarRefunded : Verdict::Similar;
    if (finding == u"open"_s || finding == u"case"_s)
        return Verdict::Undecided;
    if (status == u"closed"_s)
        return Verdict::ExtraReported;
    if (status == u"refunded"_s || status == u"charged_back"_s)
        return Verdict::ExtraReturned;
    return finding == u"late_charge"_s ? Verdict::LateCharge : Verdict::ExtraCharge;
}

DoubleChargeAnswer answerFor(Verdict verdict)
{
    using enum MessageBand::Kind;
    switch (verdict) {
    case Verdict::ExtraCharge:
        return {Failed, Words::tr("Yes. The provider made an extra charge, which is not refunded yet."),
                Words::tr("Operations refunds it from its case. Ask the customer not to pay again.")};
    case Verdict::LateCharge:
        return {Failed, Words::tr("The provider charged a payment that had failed. It is not refunded yet."),
                Words::tr("If the customer paid again, they were charged twice. Operations refunds it from its case.")};
    case Verdict::Undecided:
        return {Unknown, Words::tr("This cannot be answered yet. The outcome of a payment is not confirmed."),
                Words::tr("The customer may have been charged. Ask them not to pay again.")};
    case Verdict::ExtraReported:
        return {Warning, Words::tr("Possibly. The provider reported an extra charge, and no refund is recorded."),
                Words::tr("Its case is closed. Ask operations how it was settled.")};
    case Verdict::Similar:
        return {Warning, Words::tr("Possibly. Separate payments have the same amount, less than a day apart."),
                Words::tr("The merchant requested each of them. Ask the merchant whether they are for one order.")};
    case Verdict::ExtraReturned:
        return {Quiet, Words::tr("There was an extra charge, and it has been returned."),
                Words::tr("The customer's bank may take a few days to show it.")};
    case Verdict::SimilarRefunded:
        return {Quiet, Words::tr("Two separate payments had the same amount, and the money of one has been returned."),
                Words::tr("The customer's bank may take a few days to show it.")};
    case Verdict::Repeated: break;
    }
    return {Confirmed, Words::tr("No. Requests were repeated, but no payment was charged more than once."),
            Words::tr("A repeated request never makes a new charge.")};
}

QString extraChargeOutcome(const QString& status)
{
    if (status == u"refunded"_s)
        return Words::tr("It has been refunded.");
    if (status == u"charged_back"_s)
        return Words::tr("The customer's bank has returned it after a dispute.");
    if (status == u"closed"_s)
        return Words::tr("Its case was closed without a refund.");
    return status == u"due"_s ? Words::tr("It has not been refunded.") : Words::tr("Its refund is not confirmed yet.");
}

QString similarText(const Row& row)
{
    const QString status = row.text(State);
    const QString gap = Words::tr("a separate payment of the same amount as invoice %1, made %2 later.")
                            .arg(row.text(Other), formatter().age(row.int64(CreatedUs) - row.int64(OtherUs)));
    return gap + u' '
           + (status == u"refunded"_s ? Words::tr("At least one was returned in full.")
              : status == u"held"_s   ? Words::tr("At least one is only a hold, which a bank may show as a charge.")
                                      : Words::tr("Both were charged."));
}

QString findingText(const Row& row)
{
    const QString finding = row.text(Finding), status = row.text(State);
    if (finding == u"repeated"_s)
        return Words::tr("%1 requests made this one payment.").arg(formatter().count(row.int64(Times) + 1));
    if (finding == u"similar"_s)
        return similarText(row);
    if (finding == u"case"_s)
        return Words::tr("operations is reviewing the case “%1”.").arg(cases::caseWords(status).name);
    if (finding == u"open"_s)
        return status == u"Unknown"_s ? Words::tr("the provider has not confirmed whether it was charged.")
                                      : Words::tr("it is still being processed.");
    return (finding == u"late_charge"_s ? Words::tr("the payment failed, but the provider charged it.")
                                        : Words::tr("the provider charged it a second time."))
           + u' ' + extraChargeOutcome(status);
}

RelatedRecord evidenceOf(const Row& row)
{
    const QString money = formatter().money(row.int64(Charged), static_cast<int>(row.int64(Decimals)), row.text(Code));
    const QString time = formatter().date(row.int64(CreatedUs)) + u' ' + formatter().shortTime(row.int64(CreatedUs));
    return linkedText(Words::tr("Invoice %1, %2, %3: %4", "an amount, a time, a finding")
                          .arg(row.text(Invoice), money, time, findingText(row)),
                      row.text(Target));
}

} // namespace

RelatedRecord linkedText(const QString& text, const QString& link)
{
    RelatedRecord line = placeOfKind(link.section(u'/', 0, 0), link.section(u'/', 1));
    line.text = text;
    return line;
}

DoubleChargeAnswer answerFrom(const Rows& findings)
{
    std::map<Verdict, Rows> groups;
    for (const Row& row : findings)
        groups[verdictOf(row)] << row;
    if (groups.empty())
        return {
            MessageBand::Kind::Confirmed, Words::tr("No. No payment was charged more than once."),
            Words::tr(
                "Among the payments with this customer ID or wallet, none has an extra charge and no two look alike.")};
    DoubleChargeAnswer answer = answerFor(groups.begin()->first);
    for (const auto& [verdict, rows] : groups) {
        for (const Row& row : rows.mid(0, kListedPerVerdict))
            answer.evidence << evidenceOf(row);
        if (rows.size() > kListedPerVerdict)
            answer.evidence << RelatedRecord{
                Words::tr("Older findings of this kind: %1").arg(formatter().count(rows.size() - kListedPerVerdict)),
                {}};
    }
    return answer;
}

} // namespace tekil::ui::customers
