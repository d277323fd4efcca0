// A row of console.record: a payment, refund, transfer, withdrawal or dispute, as lists and search show it.
#pragma once

#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/tables/record_model.h"

#include <QJsonObject>

namespace tekil::ui {

struct Operation {
    QString operationId;
    QString kind = QStringLiteral("payment");
    QString paymentId; // of a refund or dispute; a payment's own
    QString merchantStatus, shownStatus;
    std::int64_t amountMinor = 0, effectiveMinor = 0; // as requested, and as it was executed
    QString currency;
    int exponent = 2;
    QString invoice; // or the reference of a transfer or withdrawal
    QString key, merchant, provider, providerReference;
    std::int64_t accountId = 0, toAccountId = 0;
    QString failureCode, unknownReason;
    QString reason; // of a dispute, or of a withdrawal's return
    QString destination, description; // an empty destination is the provider account's default
    std::int64_t createdUs = 0, completedUs = 0, returnedUs = 0, deadlineUs = 0; // 0: none

    bool isPayment() const { return kind == u"payment"; }
    bool isUnknown() const { return merchantStatus == u"Unknown"; }
    Amount amount() const { return {effectiveMinor, exponent, currency}; }
    friend bool operator==(const Operation&, const Operation&) = default;
};

QJsonObject jsonOf(const QString& text);
Operation operationOf(const QJsonObject& row);
ListQuery operationList(); // without a filter, an order or a limit

StateWord statusWord(const QString& shownStatus);
QString operationTitle(const QString& kind, const QString& reference); // "Refund of invoice 45982"
QString amountText(const Amount& amount);
QString timeText(std::int64_t us);

} // namespace tekil::ui
