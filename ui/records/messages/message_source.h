// The two lists of messages.
#pragma once

#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/exports/table_export.h"

namespace tekil::ui::messages {

enum class MessageList : std::uint8_t { Parked, Waiting };

void adjustMessageExport(TableExport& table);

// The first `limit` messages that match a valid filter and that a retry would change. The first column is the id.
Query retryableQuery(MessageList list, const QString& filter, int limit);

class MessageSource : public ListSource {
    Q_OBJECT
public:
    MessageSource(Session* session, MessageList list);

private:
    std::optional<RecordTotal> totalOf(const PageRequest& request, const Page& page,
                                       const Answer& answer) const override;
};

} // namespace tekil::ui::messages
