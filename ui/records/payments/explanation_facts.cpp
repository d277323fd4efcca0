#include "ui/records/payments/explanation_facts.h"

#include <QCoreApplication>

namespace tekil::ui::payments {

namespace {

struct ExplanationText {
    Q_DECLARE_TR_FUNCTIONS(ExplanationFacts)
};

QString awaitedText(const QString& reason)
{
    return reason == u"bank_debit"                              ? ExplanationText::tr("a direct debit")
           : reason == u"bank_transfer"                         ? ExplanationText::tr("the customer's bank transfer")
           : reason == u"credit_approval"                       ? ExplanationText::tr("approval of the customer's loan")
           : reason == u"review"                                ? ExplanationText::tr("a fraud review")
           : reason == u"customer_action"                       ? ExplanationText::tr("the customer")
           : reason == u"insufficient_funds"                    ? ExplanationText::tr("funds in the provider account")
           : reason == u"processing" || reason == u"in_transit" ? QString() // the cause says as much
                                                                : reason;
}

} // namespace

QString refusalText(const PaymentRecord& record)
{
    const QString message = record.explanation.value(u"message").toString();
    return message.isEmpty() || record.state == PaymentState::Completed
               ? QString()
               : ExplanationText::tr("The provider's message: %1").arg(message);
}

QVector<Fact> explanationFactsOf(const PaymentRecord& record)
{
    const QJsonObject& said = record.explanation;
    QVector<Fact> facts;
    const auto add = [&facts](const QString& label, const QString& value, bool isKey) {
        if (!value.isEmpty())
            facts << Fact{label, value, false, isKey};
    };
    add(ExplanationText::tr("Order number"), said[u"order_number"].toString(), true);
    add(ExplanationText::tr("Authorization code"), said[u"authorization_code"].toString(), true);
    add(ExplanationText::tr("Waiting for"), awaitedText(said[u"pending_reason"].toString()), false);
    if (said.contains(u"overdue_us"))
        add(ExplanationText::tr("Overdue after"), timeText(said[u"overdue_us"].toInteger()), false);
    if (record.state == PaymentState::Completed)
        return facts;
    if (const QString code = said[u"last_decline_code"].toString(); code != record.declineCode)
        add(ExplanationText::tr("Last decline"), code, true);
    add(ExplanationText::tr("Error code"), said[u"code"].toString(), true);
    add(ExplanationText::tr("Provider request"), said[u"request_id"].toString(), true);
    return facts;
}

} // namespace tekil::ui::payments
