#include "ui/records/assignments/work_text.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/operation/dispute_text.h"
#include "ui/records/payments/payment_words.h"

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
    return u"payment refund withdrawal dispute case request payout file suggestion message"_s.split(u' ');
}

QString itemKindText(const QString& kind)
{
    const QStringList texts{ItemText::tr("Payment"), ItemText::tr("Refund"), ItemText::tr("Withdrawal"),
                            ItemText::tr("Dispute"), ItemText::tr("Case"),   ItemText::tr("Approval"),
                            ItemText::tr("Payout"),  ItemText::tr("File"),   ItemText::tr("Suggestion"),
                            ItemText::tr("Message")};
    return texts.value(itemKinds().indexOf(kind), kind);
}

QString itemCauseText(const QJsonObject& item)
{
    const QString kind = item[u"kind"].toString(), cause = item[u"cause"].toString();
    if (kind == u"dispute")
        return disputes::disputeReason(cause);
    if (kind == u"case")
        return cases::caseWords(cause).name;
    if (kind == u"request")
        return item[u"status"] == u"sent_back"_s ? ItemText::tr("Sent back: %1").arg(actions::kindWord(cause))
                                                 : actions::kindWord(cause);
    if (cause == u"quarantined")
        return ItemText::tr("Quarantined");
    return kind == u"payout"       ? ItemText::tr("Late payout")
           : kind == u"file"       ? ItemText::tr("Results not applied")
           : kind == u"suggestion" ? ItemText::tr("Suggested match")
           : kind == u"message"    ? ItemText::tr("Parked message")
                                   : payments::reasonInShort(cause);
}

QString itemAdvice(const QJsonObject& item)
{
    const QString kind = item[u"kind"].toString();
    if (kind == u"case")
        return cases::caseWords(item[u"cause"].toString()).sentence;
    if (kind == u"request")
        return item[u"status"] == u"sent_back"_s ? ItemText::tr("The requester can edit it and submit it again.")
                                                 : ItemText::tr("Another operator must approve or reject it.");
    if (item[u"cause"] == u"quarantined"_s)
        return ItemText::tr(
            "Nothing was imported. Read the reason in the file's record, then import a corrected file.");
    return kind == u"payout"
               ? ItemText::tr("Match this payout to a bank deposit. If there is none, contact the provider.")
           : kind == u"file"       ? ItemText::tr("The results of an uploaded file take effect only after approval.")
           : kind == u"suggestion" ? ItemText::tr("Compare the two sides, then accept or reject the match.")
                                   : ItemText::tr("Its delivery failed too often. Retry or discard it.");
}

} // namespace tekil::ui::recovery
