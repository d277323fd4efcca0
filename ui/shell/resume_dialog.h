// Asks an admin to confirm that withdrawals and refunds can resume after a restore.
#pragma once

#include "ui/toolkit/db/acts.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

namespace tekil::ui {

class ResumeDialog : public FormDialog {
    Q_OBJECT
public:
    explicit ResumeDialog(QWidget* over);

Q_SIGNALS:
    void confirmed(const tekil::ui::Act& act);
};

} // namespace tekil::ui
