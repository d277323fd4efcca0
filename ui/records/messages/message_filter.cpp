#include "ui/records/messages/message_filter.h"

#include "core/base/uuid.h"

#include <QCoreApplication>

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(MessageFilter)
};

QStringList types()
{
    QStringList all;
    for (const QString& subject : {u"payment."_s, u"refund."_s})
        for (const QString& event : {u"requested"_s, u"completed"_s, u"failed"_s, u"unknown"_s, u"corrected"_s})
            all << subject + event;
    all << u"payment.authorized"_s << u"payment.canceled"_s << u"payment.updated"_s << u"payment.capture_failed"_s
        << u"payment.cancellation_failed"_s;
    for (const QString& event : {u"opened"_s, u"won"_s, u"lost"_s, u"voided"_s, u"updated"_s})
        all << u"dispute."_s + event;
    for (const QString& event : {u"completed"_s, u"failed"_s, u"unknown"_s, u"returned"_s, u"corrected"_s})
        all << u"withdrawal."_s + event;
    return all;
}

QVector<PresetView> messagePresets()
{
    return {{Text::tr("Webhooks"), u"stage:webhook"_s},
            {Text::tr("Webhooks of completed payments"), u"stage:webhook type:payment.completed"_s},
            {Text::tr("Payment requests in the queue"), u"stage:queue type:payment.requested"_s},
            {Text::tr("Not yet at the broker"), u"stage:outbox"_s}};
}

} // namespace

FilterSyntax messageSyntax()
{
    using Type = FilterField::Type;
    QVector<FilterChoice> typeChoices;
    for (const QString& type : types())
        typeChoices.append({type, type});
    const QVector<FilterChoice> stages{
        {u"outbox"_s, Text::tr("Outbox")}, {u"queue"_s, Text::tr("Queue")}, {u"webhook"_s, Text::tr("Webhook")}};
    FilterSyntax syntax = recordSyntax({{u"stage"_s, Type::Choice, Text::tr("Stage"), stages},
                                        {u"type"_s, Type::Choice, Text::tr("Type"), typeChoices},
                                        {u"payment"_s, Type::Id, Text::tr("Payment ID")}},
                                       messagePresets(),
                                       Text::tr("Filter, for example %1").arg(u"stage:webhook merchant:shop"));
    syntax.fields << commonFields(u"merchant invoice");
    syntax.fieldOfWord = [](const QString& word) {
        return Uuid::fromText(word.toStdString()).ok() ? u"payment"_s : QString();
    };
    return syntax;
}

} // namespace tekil::ui::messages
