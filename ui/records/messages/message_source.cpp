#include "ui/records/messages/message_source.h"

#include "sql_console.h"
#include "ui/records/messages/message_filter.h"
#include "ui/records/messages/message_record.h"
#include "ui/toolkit/widgets/text/moment.h"

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

namespace {

QVector<Column> columnsWith(const QString& timeTitle, int timeWidth)
{
    return {{.id = u"state"_s,
             .title = MessageSource::tr("Status"),
             .kind = ColumnKind::State,
             .width = 112,
             .frozen = true,
             .hideable = false},
            {.id = u"stage"_s, .title = MessageSource::tr("Stage"), .width = 108, .hideable = false},
            {.id = u"type"_s, .title = MessageSource::tr("Type"), .width = 144},
            {.id = u"merchant"_s, .title = MessageSource::tr("Merchant"), .width = 88, .dropOrder = 2},
            {.id = u"invoice"_s, .title = MessageSource::tr("Invoice"), .width = 148, .dropOrder = 3},
            {.id = u"payment"_s, .title = MessageSource::tr("Payment"), .kind = ColumnKind::Id, .dropOrder = 5},
            {.id = u"age"_s, .title = MessageSource::tr("Age"), .kind = ColumnKind::Age, .dropOrder = 4},
            {.id = u"attempts"_s, .title = MessageSource::tr("Attempts"), .kind = ColumnKind::Number, .width = 76},
            {.id = u"next"_s, .title = timeTitle, .width = timeWidth, .sortable = true},
            {.id = u"error"_s, .title = MessageSource::tr("Last error"), .width = 150, .dropOrder = 1}};
}

ListQuery filtered(MessageList list, const MessageFilter& filter)
{
    ListQuery query(sql::console::messages::list);
    query.where(list == MessageList::Parked ? u"parked"_s : u"waiting"_s, {});
    for (auto term = filter.terms.begin(); term != filter.terms.end(); ++term)
        query.where(term.key() == u"invoice" && filter.isInvoicePrefix ? u"word"_s : term.key(),
                    {{u':' + term.key(), term.value()}});
    return query;
}

QVariant orAbsent(const QString& text)
{
    return text.isEmpty() ? QVariant() : text;
}

} // namespace

QVector<Column> parkedColumns()
{
    return columnsWith(MessageSource::tr("Parked at"), 148);
}

QVector<Column> waitingColumns()
{
    return columnsWith(MessageSource::tr("Next attempt"), 168);
}

Query retryableQuery(MessageList list, const QString& filter, int limit)
{
    ListQuery query = filtered(list, parseMessageFilter(filter));
    if (list == MessageList::Waiting)
        query.where(u"not_due"_s, {});
    return query.order(u"oldest"_s).value(u":limit"_s, limit).build();
}

void adjustMessageExport(TableExport& table)
{
    table.setColumn(u"next"_s, ColumnKind::Time, [](const Row& row) { return qint64{messageFrom(row).nextUs}; });
}

std::optional<QVector<Query>> MessageSource::queriesFor(const PageRequest& request) const
{
    const MessageFilter filter = parseMessageFilter(request.query.filter);
    if (!filter.error.isEmpty())
        return std::nullopt;
    // Not ListSource::paged, which splits a cursor at every space: a rejected message's id can contain spaces.
    ListQuery query = filtered(m_list, filter);
    const Direction direction = directionOf(request);
    if (!direction.after.isEmpty())
        query.after(direction.after, {{u":cursor_us"_s, request.cursor.section(u' ', 0, 0).toLongLong()},
                                      {u":cursor_id"_s, request.cursor.section(u' ', 1)}});
    return QVector{query.order(direction.order).value(u":limit"_s, request.limit + 1).build()};
}

// A lower bound, which replaces the exact total of a list that has outgrown its page.
std::optional<RecordTotal> MessageSource::totalOf(const PageRequest& /*request*/, const Page& page,
                                                  const Answer& /*answer*/) const
{
    return RecordTotal{page.rows.size(), false};
}

RecordRow MessageSource::rowOf(const Row& row) const
{
    const Message message = messageFrom(row);
    const std::int64_t nowUs = session()->serverNowUs();
    return {message.id,
            QString::number(message.nextUs) + u' ' + message.id,
            {QVariant::fromValue(stateOf(message)), stageText(message.stage), orAbsent(message.type),
             orAbsent(message.merchant), orAbsent(message.invoice), orAbsent(message.operationId),
             qint64(message.createdUs), qint64(message.attempts),
             message.isParked ? momentText(message.nextUs, nowUs) : nextAttemptText(message, nowUs),
             orAbsent(message.lastError.simplified())}};
}

} // namespace tekil::ui::messages
