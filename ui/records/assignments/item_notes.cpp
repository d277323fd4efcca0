#include "ui/records/assignments/item_notes.h"

namespace tekil::ui::recovery {

ItemNotes::ItemNotes(Session* session) : m_session(session) {}

void ItemNotes::read(const QString& kind, const QString& objectId)
{
    m_session->cancel(m_request);
    m_request = m_session->ask(Lane::Inspector, kept({payments::notesQuery(kind, objectId)}), this,
                               [this](const Answer& got) {
                                   const auto notes = payments::deskNotesOf(got.failed() ? Rows() : got.rows.front());
                                   if (std::exchange(m_notes, notes) != notes)
                                       setNotes(notes);
                               });
}

} // namespace tekil::ui::recovery
