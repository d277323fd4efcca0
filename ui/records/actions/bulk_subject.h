// What RequestDialog needs for the kinds resolve_many_charged and resolve_many_not_charged.
#pragma once

#include "ui/records/actions/request_dialog.h"

namespace tekil::ui::actions {

// Without payment ids, the form has a field for a pasted list of references.
RequestSubject bulkSubject(const QString& kind, const QStringList& paymentIds);

} // namespace tekil::ui::actions
