// The notes of an inbox item, for a panel whose own queries do not read them.
#pragma once

#include "ui/records/payments/notes_block.h"

namespace tekil::ui::recovery {

class ItemNotes : public payments::NotesBlock {
public:
    explicit ItemNotes(Session* session);
    void read(const QString& kind, const QString& objectId);

private:
    Session* m_session;
    quint64 m_request = 0;
    QVector<payments::DeskNote> m_notes;
};

} // namespace tekil::ui::recovery
