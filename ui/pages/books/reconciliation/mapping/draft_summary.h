// The totals and the first problem of a draft's preview, as two lines of text.
#pragma once

#include "ui/pages/books/reconciliation/imports/import_job.h"
#include "ui/toolkit/texts/act_words.h"

namespace tekil::ui::reconciliation {

// Failed: the file would not be imported with this draft. Warning: it would, without some of its rows.
ActMessage summaryOf(const ImportJob& preview);

} // namespace tekil::ui::reconciliation
