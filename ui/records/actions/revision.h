// The form that edits and resubmits a request that was sent back.
#pragma once

#include "ui/records/actions/request_dialog.h"

namespace tekil::ui::actions {

// False for setup changes, which the Setup page edits in its own forms.
bool isRevisable(const RequestHead& head);
RequestDialog* revisionDialog(Session* session, const RequestRecord& request, QWidget* over);

} // namespace tekil::ui::actions
