#include "ui/records/messages/message_record.h"

#include "ui/toolkit/widgets/text/moment.h"

#include <QCoreApplication>

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Messages)
};

enum Field : std::uint8_t { Id, Stage, Payment, Type, State, Tries, Next, Created, Error, Merchant, Invoice, Blocked };
static_assert(Blocked + 1 == kMessageColumns);

} // namespace

Message messageFrom(const Row& row)
{
    return {.id = row.text(Id),
            .stage = row.text(Stage),
            .operationId = row.text(Payment),
            .type = row.text(Type),
            .merchant = row.text(Merchant),
            .invoice = row.text(Invoice),
            .isParked = row.text(State) == u"parked"_s,
            .isBlocked = row.boolean(Blocked),
            .attempts = row.int64(Tries),
            .nextUs = row.int64(Next),
            .createdUs = row.int64(Created),
            .lastError = row.text(Error)};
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
