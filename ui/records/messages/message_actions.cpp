#include "ui/records/messages/message_actions.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(MessageActions)
};

} // namespace

Act messageAct(MessageAction action, const QStringList& ids, const QString& reason)
{
    const bool retries = action == MessageAction::Retry;
    const QByteArray json = QJsonDocument(QJsonArray::fromStringList(ids)).toJson(QJsonDocument::Compact);
    return {statement(sql::console::messages::work,
                      {{u":act"_s, retries ? u"retry"_s : u"discard"_s},
                       {u":ids"_s, QString::fromUtf8(json)},
                       {u":reason"_s, reason.isEmpty() ? QVariant(QMetaType::fromType<QString>()) : reason}}),
            (retries ? Text::tr("retry messages (%1)") : Text::tr("discard messages (%1)"))
                .arg(formatter().count(ids.size()))};
}

ActMessage resultOf(MessageAction action, const ActState& state)
{
    const QJsonObject facts = state.answer.value(u"facts"_s).toObject();
    if (!facts.contains(u"done"_s))
        return messageOf(state); // refused as a whole
    const bool retries = action == MessageAction::Retry;
    const int done = facts.value(u"done"_s).toInt(), skipped = facts.value(u"skipped"_s).toInt();
    ActMessage result;
    result.kind = done > 0 ? MessageBand::Kind::Quiet : MessageBand::Kind::Warning;
    result.sentence = (retries ? Text::tr("Messages queued for retry: %1.") : Text::tr("Messages discarded: %1."))
                          .arg(formatter().count(done));
    if (skipped > 0)
        result.whatToDo = (retries ? Text::tr("Skipped: %1 (already due, busy or gone).")
                                   : Text::tr("Skipped: %1 (no longer parked)."))
                              .arg(formatter().count(skipped));
    return result;
}

} // namespace tekil::ui::messages
