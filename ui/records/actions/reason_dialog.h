// Asks why: a request is rejected or sent back with words for its maker.
#pragma once

#include "ui/records/actions/action_record.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

class QPlainTextEdit;

namespace tekil::ui::actions {

class ReasonDialog : public FormDialog {
    Q_OBJECT
public:
    ReasonDialog(QWidget* over, const QString& decision, const RequestHead& head); // "reject" or "send_back"
    QPlainTextEdit* reasonField() const { return m_reason; }

Q_SIGNALS:
    void reasonGiven(const QString& reason);

private:
    void finish();

    QPlainTextEdit* m_reason;
    FormRow* m_row;
};

// A field for some lines of text, with the borders of a field.
QPlainTextEdit* linesField(int lines);

} // namespace tekil::ui::actions
