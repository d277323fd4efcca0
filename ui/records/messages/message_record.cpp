#include "ui/records/messages/message_record.h"

#include "ui/toolkit/widgets/text/moment.h"

#include <QCoreApplication>

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Messages)
};

} // namespace

Message messageFrom(const Row& row)
{
    return {.id = row.text("id"),
            .stage = row.text("stage"),
            .operationId = row.text("operation_id"),
            .type = row.text("type"),
            .merchant = row.text("merchant"),
            .invoice = row.text("invoice_id"),
            .isParked = row.text("state") == u"parked"_s,
            .isBlocked = row.boolean("is_blocked"),
            .attempts = row.int64("tries"),
            .nextUs = row.int64("next_us"),
            .createdUs = row.int64("created_us"),
            .lastError = row.text("last_error")};
}

QString stageText(const QString& stage)
{
    if (stage == u"outbox"_s)
        return Text::tr("Outbox");
    return stage == u"queue"_s ? Text::tr("Worker queue") : Text::tr("Webhook");
}

StateWord stateOf(const Message& message)
{
    if (message.isParked)
        return {Shape::Warning, Text::tr("Parked", "a message"), u"parked"_s};
    if (message.isBlocked)
        return {Shape::Waiting, Text::tr("Blocked", "a message"), u"blocked"_s};
    if (message.attempts > 0)
        return {Shape::Processing, Text::tr("Retrying", "a message"), u"retrying"_s};
    return {Shape::Waiting, Text::tr("Waiting", "a message"), u"waiting"_s};
}

QString nextAttemptText(const Message& message, std::int64_t nowUs)
{
    if (message.isBlocked)
        return Text::tr("After an earlier message");
    const QString time = momentText(message.nextUs, nowUs);
    return message.nextUs > nowUs ? time : Text::tr("Due since %1").arg(time);
}

} // namespace tekil::ui::messages
