#include "ui/records/operation/dispute_text.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QHash>

namespace tekil::ui::disputes {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(DisputeWords)
};

const QHash<QString, const char*>& reasonNames()
{
    static const QHash<QString, const char*> names{
        {u"fraudulent"_s, QT_TRANSLATE_NOOP("DisputeWords", "Fraud")},
        {u"unrecognized"_s, QT_TRANSLATE_NOOP("DisputeWords", "Charge not recognized")},
        {u"duplicate"_s, QT_TRANSLATE_NOOP("DisputeWords", "Charged twice")},
        {u"product_not_received"_s, QT_TRANSLATE_NOOP("DisputeWords", "Product not received")},
        {u"product_unacceptable"_s, QT_TRANSLATE_NOOP("DisputeWords", "Product not as described")},
        {u"credit_not_processed"_s, QT_TRANSLATE_NOOP("DisputeWords", "Refund not received")},
        {u"subscription_canceled"_s, QT_TRANSLATE_NOOP("DisputeWords", "Subscription canceled")}};
    return names;
}

QString statusAdvice(const Operation& dispute, std::int64_t nowUs)
{
    if (dispute.merchantStatus == u"voided"_s)
        return Words::tr("The settlement line that reported it was voided or unmatched. Its postings were reversed.");
    if (dispute.merchantStatus == u"won"_s)
        return dispute.shownStatus == u"Closed" ? Words::tr("The inquiry closed without a chargeback.")
                                                : Words::tr("The dispute was decided for the merchant.");
    if (dispute.merchantStatus == u"lost"_s)
        return Words::tr("The cardholder keeps the money.");
    if (dispute.shownStatus == u"UnderReview")
        return Words::tr("Evidence was submitted. The card issuer decides next.");
    if (dispute.deadlineUs == 0)
        return Words::tr("The deadline is not known. Look it up at the provider, and enter it with Update.");
    if (dispute.deadlineUs < nowUs)
        return Words::tr("The deadline has passed. If the provider sends no event, enter the outcome with Update.");
    return Words::tr("Submit evidence at the provider within %1, or accept the dispute there.", "a duration")
        .arg(formatter().age(dispute.deadlineUs - nowUs));
}

} // namespace

QString disputeReason(const QString& reason)
{
    const auto& names = reasonNames();
    return names.contains(reason) ? Words::tr(names.value(reason)) : reason;
}

QStringList disputeReasonsWith(const QString& word)
{
    QStringList codes = reasonNames().keys();
    codes.removeIf([&word](const QString& code) {
        return !QString(u' ' + disputeReason(code)).contains(u' ' + word, Qt::CaseInsensitive);
    });
    return codes;
}

QString disputeAdvice(const payments::PaymentRecord& dispute, std::int64_t nowUs)
{
    QStringList sentences{statusAdvice(dispute, nowUs)};
    if (dispute.dispute[u"case_id"].isDouble())
        sentences << Words::tr("The ledger does not match the provider yet. Post the difference from its case.");
    if (dispute.dispute[u"is_of_extra_charge"].toBool())
        sentences << Words::tr("It concerns an extra charge, so the merchant does not see it.");
    return sentences.join(u' ');
}

QVector<Fact> disputeFacts(const payments::PaymentRecord& dispute)
{
    const QJsonObject& row = dispute.dispute;
    const QString source = row[u"source"].toString();
    return {{Words::tr("Evidence due"), dispute.deadlineUs == 0 ? u"–"_s : timeText(dispute.deadlineUs), true},
            {Words::tr("Reason"), dispute.reason.isEmpty() ? u"–"_s : disputeReason(dispute.reason)},
            {Words::tr("Withdrawn"), amountText({row[u"taken_minor"].toInteger(), dispute.exponent, dispute.currency})},
            {Words::tr("Fee"), amountText({row[u"fee_minor"].toInteger(), row[u"fee_exponent"].toInt(),
                                           row[u"fee_currency"].toString()})},
            {Words::tr("Reported by"), source == u"event"  ? Words::tr("Provider event")
                                       : source == u"line" ? Words::tr("Settlement file")
                                                           : Words::tr("Operator")}};
}

} // namespace tekil::ui::disputes
