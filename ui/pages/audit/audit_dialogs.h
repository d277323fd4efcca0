// The dialogs of the Audit page's three tasks.
#pragma once

#include "ui/toolkit/db/filter.h"
#include "ui/toolkit/exports/task_dialog.h"

class QLineEdit;

namespace tekil::ui::audit {

void startLedgerCheck(QWidget* owner, const Session& session);
// Only the filter's period applies, because a signed file cannot leave entries out.
void startSignedExport(QWidget* owner, const Session& session, const Filter& filter);

class ChainCheckDialog : public TaskDialog {
    Q_OBJECT
public:
    ChainCheckDialog(QWidget* owner, const Session& session);

    QLineEdit* keyField() const { return m_keyFile; }
    FormRow* keyRow() const { return m_keyRow; }

private:
    void chooseKeyFile();
    void check();

    const Session& m_session;
    QLineEdit* m_keyFile;
    FormRow* m_keyRow;
};

} // namespace tekil::ui::audit
