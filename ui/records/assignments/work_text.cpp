#include "ui/records/assignments/work_text.h"

#include <QCoreApplication>

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

namespace {

struct ItemText {
    Q_DECLARE_TR_FUNCTIONS(InboxItems)
};

} // namespace

QStringList itemKinds()
{
    return u"payment refund withdrawal dispute case request payout file layout suggestion message failed_refund referral"_s
        .split(u' ');
}

QString itemKindText(const QString& kind)
{
    const QStringList texts{ItemText::tr("Payment"),     ItemText::tr("Refund"),  ItemText::tr("Withdrawal"),
                            ItemText::tr("Dispute"),     ItemText::tr("Case"),    ItemText::tr("Approval"),
                            ItemText::tr("Payout"),      ItemText::tr("File"),    ItemText::tr("File layout"),
                            ItemText::tr("Suggestion"),  ItemText::tr("Message"), ItemText::tr("Failed refund"),
                            ItemText::tr("From support")};
    return texts.value(itemKinds().indexOf(kind), kind);
}

} // namespace tekil::ui::recovery
