#include "ui/records/messages/message_source.h"

#include "sql_console.h"
#include "ui/records/messages/message_filter.h"
#include "ui/records/messages/message_record.h"
#include "ui/toolkit/widgets/text/moment.h"

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

namespace {

QVector<Column> messageColumns(MessageList list)
{
    using enum ColumnKind;
    const QString time = list == MessageList::Parked ? MessageSource::tr("Parked at")
                                                     : MessageSource::tr("Next attempt");
    return {Column{u"state"_s, MessageSource::tr("Status"), State, 112}.pinned(),
            Column{u"stage"_s, MessageSource::tr("Stage"), Text, 108}.required(),
            Column{u"type"_s, MessageSource::tr("Type"), Text, 144},
            Column{u"merchant"_s, MessageSource::tr("Merchant"), Text, 88}.dropped(2),
            Column{u"invoice"_s, MessageSource::tr("Invoice"), Text, 148}.from("invoice_id").dropped(3),
            Column{u"payment"_s, MessageSource::tr("Payment"), Id}.from("operation_id").dropped(5),
            Column{u"age"_s, MessageSource::tr("Age"), Age}.from("created_us").dropped(4),
            Column{u"attempts"_s, MessageSource::tr("Attempts"), Number, 76}.from("tries"),
            Column{u"next"_s, time, Text, 168}.withSort(),
            Column{u"error"_s, MessageSource::tr("Last error"), Text, 150}.dropped(1)};
}

ListQuery messageStatement(MessageList list)
{
    return ListQuery(sql::console::messages::list).where(list == MessageList::Parked ? u"parked"_s : u"waiting"_s, {});
}

Cells messageCells(const Row& row, std::int64_t nowUs)
{
    const Message message = messageFrom(row);
    return {{"state", stateOf(message)},
            {"stage", stageText(message.stage)},
            {"next", message.isParked ? momentText(message.nextUs, nowUs) : nextAttemptText(message, nowUs)},
            {"error", message.lastError.simplified()}};
}

} // namespace

Query retryableQuery(MessageList list, const QString& filter, int limit)
{
    ListQuery query = messageStatement(list);
    const Filter terms = Filter::parse(messageSyntax(), filter, {});
    TEKIL_CHECK(terms.error.isEmpty());
    terms.applyTo(query);
    if (list == MessageList::Waiting)
        query.where(u"not_due"_s, {});
    return query.order(u"oldest"_s).value(u":limit"_s, limit).build();
}

void adjustMessageExport(TableExport& table)
{
    table.useField(u"next"_s, ColumnKind::Time, "next_us");
}

MessageSource::MessageSource(Session* session, MessageList list)
    : ListSource(session, {.statement = messageStatement(list),
                           .columns = messageColumns(list),
                           .cursor = {{u":cursor_us"_s, "next_us"}, {u":cursor_id"_s, "id"}},
                           .cells = [session](const Row& row) { return messageCells(row, session->serverNowUs()); },
                           .filter = messageSyntax()})
{
}

// A lower bound, which replaces the exact total of a list that has outgrown its page.
std::optional<RecordTotal> MessageSource::totalOf(const PageRequest& /*request*/, const Page& page,
                                                  const Answer& /*answer*/) const
{
    return RecordTotal{page.rows.size(), false};
}

} // namespace tekil::ui::messages
