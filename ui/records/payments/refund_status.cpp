#include "ui/records/payments/refund_status.h"

#include <QCoreApplication>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

StateWord paymentStatus(PaymentState state, std::int64_t chargedMinor, std::int64_t refundedMinor)
{
    const Shape shape = shapeOf(state);
    if (refundedMinor == 0)
        return {shape, wordOf(shape), QString::fromStdString(std::string(nameOf(state)))};
    if (refundedMinor < chargedMinor)
        return {shape, QCoreApplication::translate("PaymentStatus", "Partly refunded"), u"PartlyRefunded"_s};
    return {shape, QCoreApplication::translate("PaymentStatus", "Refunded"), u"Refunded"_s};
}

} // namespace tekil::ui::payments
