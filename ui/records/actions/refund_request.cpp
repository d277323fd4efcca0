#include "ui/records/actions/refund_request.h"

#include "ui/records/actions/action_words.h"

#include <QCoreApplication>

namespace tekil::ui::actions {

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(RefundRequest)
};

} // namespace

RequestSubject refundSubject(const QString& kind, const UnknownRefund& refund)
{
    RequestSubject subject;
    subject.operationId = refund.id;
    subject.provider = refund.provider;
    subject.words = [kind, refund] {
        return RequestWords{
            kindWord(kind),
            Text::tr("Refund %1 of invoice %2, sent to %3.").arg(refund.id, refund.invoice, refund.provider),
            Text::tr("Request approval"), Text::tr("refund of invoice %1").arg(refund.invoice)};
    };
    return subject;
}

QString refundActionText(const QString& kind)
{
    return kindWord(kind) + u'…';
}

} // namespace tekil::ui::actions
