#include "ui/disputes/dispute_record.h"

#include "ui/widgets/text/format.h"

#include <QCoreApplication>
#include <QHash>

namespace tekil::ui::disputes {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(DisputeWords)
};

} // namespace

// In the order of sql/console/disputes/disputes.sql.
DisputeRecord disputeOf(const Row& row)
{
    const auto exponent = static_cast<int>(row.int64(9));
    return {.id = row.text(0),
            .status = row.text(2),
            .source = row.text(25),
            .reference = row.text(14),
            .reason = row.text(13),
            .url = row.text(23),
            .operationId = row.text(21),
            .invoice = row.text(10),
            .merchant = row.text(11),
            .provider = row.text(12),
            .amount = {row.int64(7), exponent, row.text(8)},
            .withdrawn = {row.int64(17), exponent, row.text(8)},
            .fee = {row.int64(18), static_cast<int>(row.int64(20)), row.text(19)},
            .deadlineUs = row.int64(1),
            .evidenceDueUs = row.int64Or(6, 0),
            .openedUs = row.int64(15),
            .closedUs = row.int64Or(16, 0),
            .accountId = row.int64Or(22, 0),
            .caseId = row.int64Or(24, 0),
            .isInquiry = row.boolean(3),
            .isAnswered = row.boolean(4),
            .isUrgent = row.boolean(5),
            .isOfExtraCharge = row.boolean(26),
            .isAsked = row.boolean(27)};
}

StateWord disputeState(const DisputeRecord& dispute)
{
    if (dispute.status == u"voided"_s)
        return {Shape::Released, Words::tr("Voided", "a dispute"), dispute.status};
    if (dispute.status == u"lost"_s)
        return {Shape::Failed, Words::tr("Lost", "a dispute"), dispute.status};
    if (dispute.status == u"won"_s)
        return {Shape::Completed, dispute.isInquiry ? Words::tr("Closed", "an inquiry") : Words::tr("Won", "a dispute"),
                dispute.status};
    if (dispute.isAnswered)
        return {Shape::Waiting, Words::tr("Under review"), dispute.status};
    return {dispute.isUrgent ? Shape::Warning : Shape::Waiting,
            dispute.isInquiry ? Words::tr("Inquiry", "of a card issuer") : Words::tr("Open", "a dispute"),
            dispute.status};
}

QString disputeReason(const QString& reason)
{
    static const QHash<QString, const char*> names{
        {u"fraudulent"_s, QT_TRANSLATE_NOOP("DisputeWords", "Fraud")},
        {u"unrecognized"_s, QT_TRANSLATE_NOOP("DisputeWords", "Charge not recognized")},
        {u"duplicate"_s, QT_TRANSLATE_NOOP("DisputeWords", "Charged twice")},
        {u"product_not_received"_s, QT_TRANSLATE_NOOP("DisputeWords", "Product not received")},
        {u"product_unacceptable"_s, QT_TRANSLATE_NOOP("DisputeWords", "Product not as described")},
        {u"credit_not_processed"_s, QT_TRANSLATE_NOOP("DisputeWords", "Refund not received")},
        {u"subscription_canceled"_s, QT_TRANSLATE_NOOP("DisputeWords", "Subscription canceled")}};
    return names.contains(reason) ? Words::tr(names.value(reason)) : reason;
}

QString disputeAdvice(const DisputeRecord& dispute, std::int64_t nowUs)
{
    if (dispute.status == u"voided"_s)
        return Words::tr("The settlement line that reported it was voided or unmatched. Its postings were reversed.");
    if (dispute.status == u"won"_s)
        return dispute.isInquiry ? Words::tr("The inquiry closed without a chargeback.")
                                 : Words::tr("The dispute was decided for the merchant.");
    if (dispute.status == u"lost"_s)
        return Words::tr("The cardholder keeps the money.");
    if (dispute.isAnswered)
        return Words::tr("Evidence was submitted. The card issuer decides next.");
    if (dispute.evidenceDueUs == 0)
        return Words::tr("The deadline is not known. Look it up at the provider, and enter it with Update.");
    if (dispute.evidenceDueUs < nowUs)
        return Words::tr("The deadline has passed. If the provider sends no event, enter the outcome with Update.");
    return Words::tr("Submit evidence at the provider within %1, or accept the dispute there.", "a duration")
        .arg(formatter().age(dispute.evidenceDueUs - nowUs));
}

} // namespace tekil::ui::disputes
