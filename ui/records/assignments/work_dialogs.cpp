// Both give their answer by signal and close; what becomes of it stands on the page.
#include "ui/records/assignments/work_dialogs.h"

#include "ui/records/actions/reason_dialog.h"
#include "ui/records/assignments/work_store.h"
#include "ui/toolkit/texts/act_words.h"

#include <QComboBox>
#include <QPlainTextEdit>
#include <QVBoxLayout>

namespace tekil::ui::recovery {

NoteDialog::NoteDialog(QWidget* over, const QString& subject) : FormDialog(over), m_note(actions::linesField(4))
{
    setHeading(tr("Add note"), subject);
    auto* row = new FormRow(tr("Note"), m_note);
    body()->addWidget(row);
    actButton()->setText(tr("Add note"));
    connect(actButton(), &Button::clicked, this, [this, row] {
        const QString note = m_note->toPlainText().trimmed();
        if (note.isEmpty()) {
            row->setNote(FieldNote::Kind::Wrong, tr("Enter a note."));
            return m_note->setFocus();
        }
        Q_EMIT noteGiven(note);
        accept();
    });
    m_note->setFocus();
}

HandOverDialog::HandOverDialog(Session* session, QWidget* over, const QString& subject)
    : FormDialog(over), m_person(new QComboBox)
{
    setHeading(tr("Reassign"), subject);
    m_person->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    auto* row = new FormRow(tr("New assignee"), m_person);
    body()->addWidget(row);
    actButton()->setText(tr("Reassign"));
    actButton()->setEnabled(false);
    session->ask(Lane::Inspector, {peopleQuery()}, this, [this, row](const Answer& got) {
        if (got.failed())
            return row->setNote(FieldNote::Kind::Wrong, tr("Could not load the operators."));
        for (const Row& person : got.rows.front())
            m_person->addItem(person.text(0) + QStringLiteral(" · ") + roleName(person.text(1)), person.text(0));
        actButton()->setEnabled(m_person->count() > 0);
        if (m_person->count() == 0)
            row->setNote(FieldNote::Kind::Plain, tr("No other operator can be assigned."));
    });
    connect(actButton(), &Button::clicked, this, [this] {
        Q_EMIT personChosen(m_person->currentData().toString());
        accept();
    });
}

} // namespace tekil::ui::recovery
