// Asks for how long an alarm is silenced, and why.
#pragma once

#include "ui/toolkit/widgets/inputs/form_dialog.h"

class QComboBox;
class QLineEdit;

namespace tekil::ui {

class ShelveDialog : public FormDialog {
    Q_OBJECT
public:
    ShelveDialog(QWidget* over, const QString& alarm);
    QComboBox* timeField() const { return m_time; }
    QLineEdit* reasonField() const { return m_reason; }

Q_SIGNALS:
    void shelved(int minutes, const QString& reason);

private:
    void finish();

    QComboBox* m_time;
    QLineEdit* m_reason;
    FormRow* m_row;
};

} // namespace tekil::ui
