#include "ui/records/operation/operation.h"

#include "sql_console.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QRegularExpression>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct OperationText {
    Q_DECLARE_TR_FUNCTIONS(OperationText)
};

} // namespace

QJsonObject jsonOf(const QString& text)
{
    return QJsonDocument::fromJson(text.toUtf8()).object();
}

Operation operationOf(const QJsonObject& row)
{
    const auto text = [&row](QStringView name) { return row.value(name).toString(); };
    const auto number = [&row](QStringView name) { return row.value(name).toInteger(); };
    return {.operationId = text(u"record_id"),
            .kind = text(u"kind"),
            .paymentId = text(u"payment_id"),
            .merchantStatus = text(u"status"),
            .shownStatus = text(u"shown_status"),
            .amountMinor = number(u"requested_minor"),
            .effectiveMinor = number(u"amount_minor"),
            .currency = text(u"currency"),
            .exponent = row.value(u"exponent").toInt(),
            .invoice = text(u"reference"),
            .key = text(u"idempotency_key"),
            .merchant = text(u"merchant"),
            .provider = text(u"provider"),
            .providerReference = text(u"provider_reference"),
            .accountId = number(u"account_id"),
            .toAccountId = number(u"to_account_id"),
            .failureCode = text(u"failure_code"),
            .unknownReason = text(u"unknown_reason"),
            .reason = text(u"reason"),
            .destination = text(u"destination"),
            .description = text(u"description"),
            .createdUs = number(u"created_us"),
            .completedUs = number(u"completed_us"),
            .returnedUs = number(u"returned_us"),
            .deadlineUs = number(u"deadline_us")};
}

ListQuery operationList()
{
    return ListQuery(sql::console::records::list);
}

StateWord statusWord(const QString& shownStatus)
{
    using enum Shape;
    static const QHash<QString, std::pair<Shape, const char*>> words{
        {u"CanceledButCharged"_s, {Warning, QT_TRANSLATE_NOOP("OperationText", "Canceled, but charged")}},
        {u"FailedButCharged"_s, {Warning, QT_TRANSLATE_NOOP("OperationText", "Failed, but charged")}},
        {u"CorrectedFailed"_s, {Failed, QT_TRANSLATE_NOOP("OperationText", "Failed (corrected)")}},
        {u"CorrectedCompleted"_s, {Completed, QT_TRANSLATE_NOOP("OperationText", "Paid (corrected)")}},
        {u"ChargedTwice"_s, {Warning, QT_TRANSLATE_NOOP("OperationText", "Charged twice")}},
        {u"Disputed"_s, {Warning, QT_TRANSLATE_NOOP("OperationText", "Disputed")}},
        {u"RefundFailed"_s, {Warning, QT_TRANSLATE_NOOP("OperationText", "Refund failed")}},
        {u"ChargedBack"_s, {Completed, QT_TRANSLATE_NOOP("OperationText", "Charged back")}},
        {u"PartlyRefunded"_s, {Completed, QT_TRANSLATE_NOOP("OperationText", "Partly refunded")}},
        {u"Refunded"_s, {Completed, QT_TRANSLATE_NOOP("OperationText", "Refunded")}},
        {u"Adjusted"_s, {Completed, QT_TRANSLATE_NOOP("OperationText", "Amount adjusted")}},
        {u"DuplicateRefunded"_s, {Completed, QT_TRANSLATE_NOOP("OperationText", "Duplicate refunded")}},
        {u"AwaitingApproval"_s, {Waiting, QT_TRANSLATE_NOOP("OperationText", "Awaiting approval")}},
        {u"Returned"_s, {Warning, QT_TRANSLATE_NOOP("OperationText", "Returned")}},
        {u"Open"_s, {Waiting, QT_TRANSLATE_NOOP("OperationText", "Disputed")}},
        {u"Inquiry"_s, {Waiting, QT_TRANSLATE_NOOP("OperationText", "Issuer inquiry")}},
        {u"UnderReview"_s, {Waiting, QT_TRANSLATE_NOOP("OperationText", "Under review")}},
        {u"Won"_s, {Completed, QT_TRANSLATE_NOOP("OperationText", "Merchant won")}},
        {u"Lost"_s, {Failed, QT_TRANSLATE_NOOP("OperationText", "Merchant lost")}},
        {u"Closed"_s, {Completed, QT_TRANSLATE_NOOP("OperationText", "Inquiry closed")}},
        {u"Voided"_s, {Released, QT_TRANSLATE_NOOP("OperationText", "Voided")}}};
    if (const std::optional<Shape> shape = statusFromName(shownStatus))
        return {*shape, wordOf(*shape), shownStatus};
    if (const auto known = words.find(shownStatus); known != words.end())
        return {known->first, OperationText::tr(known->second), shownStatus};
    static const QRegularExpression repeated(u"\\ACharged([0-9]+)Times\\z"_s);
    const QRegularExpressionMatch times = repeated.match(shownStatus);
    return {Warning, times.hasMatch() ? OperationText::tr("Charged %1 times").arg(times.captured(1)) : shownStatus,
            shownStatus};
}

QString operationTitle(const QString& kind, const QString& reference)
{
    return (kind == u"refund"       ? OperationText::tr("Refund of invoice %1")
            : kind == u"dispute"    ? OperationText::tr("Dispute of invoice %1")
            : kind == u"withdrawal" ? OperationText::tr("Withdrawal %1")
            : kind == u"transfer"   ? OperationText::tr("Transfer %1")
                                    : OperationText::tr("Invoice %1"))
        .arg(reference);
}

QString amountText(const Amount& amount)
{
    return formatter().money(amount.minor, amount.exponent, amount.currency);
}

QString timeText(std::int64_t us)
{
    return formatter().date(us) + u' ' + formatter().shortTime(us);
}

} // namespace tekil::ui
