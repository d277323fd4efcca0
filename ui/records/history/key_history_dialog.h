// Every request under one idempotency key, for a key that may have no payment.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

namespace tekil::ui::history {

class KeyHistoryDialog : public FormDialog {
    Q_OBJECT
public:
    KeyHistoryDialog(Session* session, const QString& key, QWidget* over);
};

} // namespace tekil::ui::history
