// The filter of the message lists: "stage:webhook merchant:shop type:payment.completed payment:<id> invoice:45982".
// A word without a field is a payment id if it is a UUID, and otherwise an invoice.
#pragma once

#include "ui/toolkit/lists/filter_bar.h"

#include <QMap>

namespace tekil::ui::messages {

struct MessageFilter {
    QMap<QString, QString> terms; // each field has a fragment of its name in sql/console/messages/list.sql
    QString error = {};
    bool isInvoicePrefix = false; // it was a word without a field
};

MessageFilter parseMessageFilter(const QString& text);
FilterSyntax messageFilterSyntax();

} // namespace tekil::ui::messages
