// The columns and pages of the two message lists.
#pragma once

#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::messages {

enum class MessageList : std::uint8_t { Parked, Waiting };

QVector<Column> parkedColumns();
void adjustMessageExport(TableExport& table);
QVector<Column> waitingColumns();

// The first `limit` messages that match a valid filter and that a retry would change. The first column is the id.
Query retryableQuery(MessageList list, const QString& filter, int limit);

class MessageSource : public ListSource {
    Q_OBJECT
public:
    MessageSource(Session* session, MessageList list) : ListSource(session), m_list(list) {}

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override;
    RecordRow rowOf(const Row& row) const override;
    std::optional<RecordTotal> totalOf(const PageRequest& request, const Page& page,
                                       const Answer& answer) const override;

    MessageList m_list;
};

} // namespace tekil::ui::messages
