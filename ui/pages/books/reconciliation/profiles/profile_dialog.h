// Changes a profile's text, or makes a new one of it. It is saved, and the engine says whether it can be used.
#pragma once

#include "ui/pages/books/reconciliation/profiles/profile_record.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include <QTimer>

class QLineEdit;

namespace tekil::ui::reconciliation {

class ProfileText;

class ProfileDialog : public FormDialog {
    Q_OBJECT
public:
    // isNew: another profile with this one's text.
    ProfileDialog(Session* session, const SettlementProfile& from, bool isNew, QWidget* over);
    QLineEdit* nameField() const { return m_name; }
    ProfileText* textField() const { return m_text; }
    FormRow* textRow() const { return m_textRow; }

Q_SIGNALS:
    void saved(const QString& name); // perhaps not the last time: what cannot be used is corrected here

private:
    void save();
    void onSaved(const ActState& state);
    void poll();
    void onVerdict(const SettlementProfile& profile);
    void freeze(bool frozen);

    Session* m_session;
    int m_version; // that the text is of; 0: it has none yet
    QLineEdit* m_name;
    ProfileText* m_text;
    FormRow *m_nameRow, *m_textRow;
    QTimer m_poll;
    int m_polls = 0;
};

} // namespace tekil::ui::reconciliation
