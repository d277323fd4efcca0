#include "ui/records/actions/revision.h"

#include "core/base/uuid.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/bulk_subject.h"
#include "ui/records/actions/journal_fields.h"

#include <QJsonArray>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

bool isRevisable(const RequestHead& head)
{
    using enum ActionObject;
    const ActionObject object = actionKind(head.kind).object;
    return object != Setup && object != Operator && object != Limit && object != Unknown;
}

RequestDialog* revisionDialog(Session* session, const RequestRecord& request, QWidget* over)
{
    const RequestHead& head = request.head;
    RequestSubject subject;
    if (isBulk(head.kind)) {
        const QStringList references = request.members[u"references"].toVariant().toStringList();
        const auto isId = [](const QString& one) { return Uuid::fromText(one.toStdString()).ok(); };
        subject = bulkSubject(head.kind, std::ranges::all_of(references, isId) ? references : QStringList());
    } else if (actionKind(head.kind).object == ActionObject::Voucher) {
        subject = journalSubject(session, request.members[u"entry"].toObject(), head.objectId);
    } else if (actionKind(head.kind).object == ActionObject::Payment && request.members.isEmpty() && head.amount) {
        subject = {head.objectId,
                   head.invoice,
                   head.merchant,
                   head.provider,
                   {head.paymentMinor, head.amount->exponent, head.amount->currency},
                   request.cost.refundableMinor,
                   head.accountId,
                   head.collectionAccountId};
    } else {
        subject = subjectOf(head.kind, [head] { return factsOf(head); });
        subject.beside = request.members;
        if (head.amount && !request.members.isEmpty())
            subject.limitValue = head.amount->minor;
    }
    auto* dialog = new RequestDialog(session, head.kind, subject, over);
    dialog->fillFrom(request);
    return dialog;
}

} // namespace tekil::ui::actions
