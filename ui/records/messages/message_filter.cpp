#include "ui/records/messages/message_filter.h"

#include <QCoreApplication>
#include <QRegularExpression>

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(MessageFilter)
};

QStringList fields()
{
    return {u"stage"_s, u"merchant"_s, u"type"_s, u"payment"_s, u"invoice"_s};
}

QStringList stages()
{
    return {u"outbox"_s, u"queue"_s, u"webhook"_s};
}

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

bool isUuid(const QString& text)
{
    static const QRegularExpression uuid(u"\\A[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}\\z"_s);
    return uuid.match(text).hasMatch();
}

QString errorIn(const QString& field, const QString& value)
{
    if (!fields().contains(field))
        return Text::tr("“%1” is not a field. Use one of: %2.").arg(field, fields().join(u", "_s));
    if (value.isEmpty())
        return Text::tr("“%1:” needs a value.").arg(field);
    if (field == u"stage"_s && !stages().contains(value))
        return Text::tr("“%1” is not a stage. Use one of: %2.").arg(value, stages().join(u", "_s));
    if (field == u"type"_s && !types().contains(value))
        return Text::tr("“%1” is not a message type, such as payment.completed.").arg(value);
    if (field == u"payment"_s && !isUuid(value))
        return Text::tr("“%1” is not a complete payment ID.").arg(value);
    return {};
}

QStringList completions()
{
    QStringList offers;
    for (const QString& field : fields())
        offers << field + u':';
    for (const QString& stage : stages())
        offers << u"stage:"_s + stage;
    for (const QString& type : types())
        offers << u"type:"_s + type;
    return offers;
}

QVector<FilterControl> messageControls()
{
    using Kind = FilterControl::Kind;
    QVector<std::pair<QString, QString>> typeChoices;
    for (const QString& type : types())
        typeChoices.append({type, type});
    return {{Kind::Choice,
             u"stage"_s,
             Text::tr("Stage"),
             {{u"outbox"_s, Text::tr("Outbox")}, {u"queue"_s, Text::tr("Queue")}, {u"webhook"_s, Text::tr("Webhook")}}},
            {Kind::Name, u"merchant"_s, Text::tr("Merchant")},
            {Kind::Choice, u"type"_s, Text::tr("Type"), typeChoices},
            {Kind::Text, u"invoice"_s, Text::tr("Invoice")},
            {Kind::Text, u"payment"_s, Text::tr("Payment ID")}};
}

QVector<PresetView> messagePresets()
{
    return {{Text::tr("Webhooks"), u"stage:webhook"_s},
            {Text::tr("Webhooks of completed payments"), u"stage:webhook type:payment.completed"_s},
            {Text::tr("Payment requests in the queue"), u"stage:queue type:payment.requested"_s},
            {Text::tr("Not yet at the broker"), u"stage:outbox"_s}};
}

QString expandMessageFilter(const QString& filter)
{
    const MessageFilter parsed = parseMessageFilter(filter);
    QStringList terms;
    for (const auto& [field, value] : parsed.terms.asKeyValueRange())
        terms << quotedTerm(field + u':', value);
    return terms.join(u' ');
}

} // namespace

MessageFilter parseMessageFilter(const QString& text)
{
    if (text.count(u'"') % 2 != 0)
        return {{}, Text::tr("A quotation mark is not closed.")};
    static const QRegularExpression term(uR"re((?=\S)(?:([A-Za-z]+):)?(?:"([^"]*)"|(\S*)))re"_s);
    MessageFilter filter;
    for (const QRegularExpressionMatch& match : term.globalMatch(text)) {
        const QString value = match.captured(2) + match.captured(3);
        QString field = match.captured(1).toLower();
        filter.isInvoicePrefix = filter.isInvoicePrefix || (field.isEmpty() && !isUuid(value));
        if (field.isEmpty())
            field = isUuid(value) ? u"payment"_s : u"invoice"_s;
        if (const QString error = errorIn(field, value); !error.isEmpty())
            return {{}, error};
        if (filter.terms.contains(field))
            return {{}, Text::tr("“%1:” can be used only once.").arg(field)};
        filter.terms.insert(field, value);
    }
    return filter;
}

FilterSyntax messageFilterSyntax()
{
    return {.parse = [](const QString& typed,
                        std::int64_t) { return ParsedFilter{typed, parseMessageFilter(typed).error}; },
            .completions = completions,
            .controls = messageControls,
            .presets = messagePresets,
            .expand = expandMessageFilter};
}

} // namespace tekil::ui::messages
