#include "ui/records/payments/payment_cost.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

struct CostText {
    Q_DECLARE_TR_FUNCTIONS(PaymentStatus)
};

QString statusText(ExtraCharge::Status status)
{
    switch (status) {
    case ExtraCharge::Status::Due: return CostText::tr("refund due");
    case ExtraCharge::Status::Refunding: return CostText::tr("refund in progress");
    case ExtraCharge::Status::RefundUnknown: return CostText::tr("refund sent, outcome unknown");
    case ExtraCharge::Status::Refunded: return CostText::tr("refunded");
    case ExtraCharge::Status::ChargedBack: return CostText::tr("returned by a chargeback");
    case ExtraCharge::Status::Closed: return CostText::tr("case closed without a refund");
    }
    return {};
}

} // namespace

PaymentCost costOf(const QString& json)
{
    return costOf(jsonOf(json));
}

PaymentCost costOf(const QJsonObject& summary)
{
    const auto number = [&summary](QStringView name) { return summary.value(name).toInteger(); };
    return {.chargedMinor = number(u"charged_minor"),
            .adjustedMinor = number(u"adjusted_minor"),
            .refundedMinor = number(u"refunded_minor"),
            .refundHeldMinor = number(u"refund_held_minor"),
            .chargedBackMinor = number(u"charged_back_minor"),
            .extraCharges = static_cast<int>(number(u"extra_charges")),
            .extraMinor = number(u"extra_minor"),
            .extraRefundedMinor = number(u"extra_refunded_minor"),
            .netMinor = number(u"net_minor"),
            .refundableMinor = number(u"refundable_minor"),
            .isDisputed = summary.value(u"is_disputed").toBool(),
            .disputedMinor = number(u"disputed_minor"),
            .evidenceDueUs = number(u"evidence_due_us"),
            .shownStatus = summary.value(u"shown_status").toString(),
            .failedRefundMinor = number(u"failed_refund_minor")};
}

QVector<ExtraCharge> extraChargesOf(const Rows& rows)
{
    using enum ExtraCharge::Status;
    static const QHash<QString, ExtraCharge::Status> statuses{{u"refunding"_s, Refunding},
                                                              {u"refund_unknown"_s, RefundUnknown},
                                                              {u"refunded"_s, Refunded},
                                                              {u"charged_back"_s, ChargedBack},
                                                              {u"closed"_s, Closed}};
    QVector<ExtraCharge> charges;
    for (const Row& row : rows)
        charges << ExtraCharge{row.int64(0), row.text(1),
                               Amount{row.int64(2), static_cast<int>(row.int64(4)), row.text(3)},
                               statuses.value(row.text(5), Due)};
    return charges;
}

QString extraChargeText(const ExtraCharge& charge)
{
    return CostText::tr("%1, reference %2: %3", "an amount, a reference, the status of its refund")
        .arg(formatter().money(charge.amount.minor, charge.amount.exponent, charge.amount.currency),
             charge.reference.isEmpty() ? u"–"_s : charge.reference, statusText(charge.status));
}

StateWord paymentStatus(Shape status, const PaymentCost& cost)
{
    return statusWord(cost.shownStatus.isEmpty() ? statusName(status) : cost.shownStatus);
}

} // namespace tekil::ui::payments
