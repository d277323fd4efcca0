// An audit entry as one sentence: "finance1 approved a request: refund of 90.40 TRY, invoice 4319601".
#pragma once

#include "ui/toolkit/db/session.h"

namespace tekil::ui::audit {

// Of a row of sql/console/audit/list.sql.
QString auditSentence(const Row& entry);
QString requestOf(const Row& entry); // the id of the request that it is about, or empty
QString paymentOf(const Row& entry);

} // namespace tekil::ui::audit
