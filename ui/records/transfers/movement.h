// A transfer or a withdrawal, as a row of sql/console/transfers/list.sql.
#pragma once

#include "ui/db/list_query.h"
#include "ui/widgets/tables/record_model.h"

namespace tekil::ui::transfers {

struct Movement {
    QString id, kind, status; // kind: transfer | withdrawal
    Amount amount;
    QString reference, key, merchant, provider, providerReference;
    QString destination; // empty: the provider account's default
    QString description, failureCode, unknownReason, returnCode;
    std::int64_t accountId = 0, toAccountId = 0;
    std::int64_t createdUs = 0, completedUs = 0, returnedUs = 0, inquiryUs = 0; // 0: none
    bool canAsk = false, isInTransit = false;
    bool isResolutionRequested = false;

    bool isWithdrawal() const { return kind == u"withdrawal"; }
    bool isUnknown() const { return status == u"Unknown"; }
    QString link() const { return kind + u'/' + id; }
    friend bool operator==(const Movement&, const Movement&) = default;
};

Movement movementOf(const Row& row);
ListQuery movementList(); // without a filter, an order or a limit

} // namespace tekil::ui::transfers
