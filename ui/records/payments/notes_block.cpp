// Who and when in the second ink, then the words as they were written.
#include "ui/records/payments/notes_block.h"

#include "ui/toolkit/widgets/text/format.h"

#include <QVBoxLayout>

namespace tekil::ui::payments {

NotesBlock::NotesBlock(QWidget* parent) : QWidget(parent), m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(0, px(8), 0, px(8));
    m_column->setSpacing(px(2));
    hide();
}

void NotesBlock::setNotes(const QVector<DeskNote>& notes)
{
    clearLayout(m_column);
    setVisible(!notes.isEmpty());
    setAccessibleName(tr("Notes"));
    m_column->addWidget(new Label(tr("Notes"), Face::Body, QFont::Bold));
    for (const DeskNote& note : notes) {
        const QString when = formatter().date(note.atUs) + QChar(u' ') + formatter().shortTime(note.atUs);
        m_column->addWidget(
            new Label(tr("%1, %2", "a person, when").arg(note.who, when), Face::Second, QFont::Normal, Ink::Second));
        auto* text = new Label(note.text.isEmpty() ? tr("Hidden for your role.") : note.text, Face::Second);
        text->setWordWrap(true);
        text->setSelectable();
        m_column->addWidget(text);
        m_column->addSpacing(px(4));
    }
}

} // namespace tekil::ui::payments
