// Small forms of the desk: a note, and to whom something is handed over.
#pragma once

#include "ui/toolkit/db/session.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

class QComboBox;
class QPlainTextEdit;

namespace tekil::ui::recovery {

class NoteDialog : public FormDialog {
    Q_OBJECT
public:
    NoteDialog(QWidget* over, const QString& subject);
    QPlainTextEdit* noteField() const { return m_note; }

Q_SIGNALS:
    void noteGiven(const QString& note);

private:
    QPlainTextEdit* m_note;
};

class HandOverDialog : public FormDialog {
    Q_OBJECT
public:
    HandOverDialog(Session* session, QWidget* over, const QString& subject);
    QComboBox* personField() const { return m_person; }

Q_SIGNALS:
    void personChosen(const QString& login);

private:
    QComboBox* m_person;
};

} // namespace tekil::ui::recovery
