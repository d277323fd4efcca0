// The form that edits and resubmits a request that was sent back.
#pragma once

#include "ui/records/actions/request_dialog.h"

namespace tekil::ui::actions {

// False for setup changes: they may carry secrets, which are not kept, so they are entered again on the Setup page.
bool isRevisable(const RequestHead& head);
RequestDialog* revisionDialog(Session* session, const RequestRecord& request, QWidget* over);

} // namespace tekil::ui::actions
