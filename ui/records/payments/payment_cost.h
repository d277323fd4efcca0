// What a payment cost its customer, and the status that follows from it, as tekil.payment_summary computes them.
#pragma once

#include "ui/records/operation/operation.h"
#include "ui/toolkit/db/session.h"

namespace tekil::ui::payments {

struct PaymentCost {
    std::int64_t chargedMinor = 0; // with the adjustment; the amount asked for if the payment is not Completed
    std::int64_t adjustedMinor = 0, refundedMinor = 0, refundHeldMinor = 0, chargedBackMinor = 0;
    int extraCharges = 0;
    std::int64_t extraMinor = 0, extraRefundedMinor = 0;
    std::int64_t netMinor = 0, refundableMinor = 0;
    bool isDisputed = false;
    std::int64_t disputedMinor = 0, evidenceDueUs = 0; // of open disputes; the amount is part of chargedBackMinor
    QString shownStatus = {};
    std::int64_t failedRefundMinor = 0; // neither repeated nor dismissed

    bool hasUnrefundedExtra() const { return extraCharges > 0 && (extraMinor == 0 || extraRefundedMinor < extraMinor); }
    friend bool operator==(const PaymentCost&, const PaymentCost&) = default;
};
PaymentCost costOf(const QJsonObject& summary); // of console.payment_summary
PaymentCost costOf(const QString& json);

// A second charge of a Completed payment, or a charge of a Failed one.
struct ExtraCharge {
    enum class Status : std::uint8_t { Due, Refunding, RefundUnknown, Refunded, ChargedBack, Closed };
    std::int64_t caseId = 0;
    QString reference;
    Amount amount;
    Status status = Status::Due;
    friend bool operator==(const ExtraCharge&, const ExtraCharge&) = default;
};
QVector<ExtraCharge> extraChargesOf(const Rows& rows);
QString extraChargeText(const ExtraCharge& charge); // "531.30 TRY, reference BNK-7: refund due"

// "Charged twice", "Refunded" and the like; the state's own word if nothing has changed the cost.
StateWord paymentStatus(Shape status, const PaymentCost& cost);

} // namespace tekil::ui::payments
