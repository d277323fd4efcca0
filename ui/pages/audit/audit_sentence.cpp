#include "ui/pages/audit/audit_sentence.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/actions/setup_text.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QJsonDocument>

namespace tekil::ui::audit {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Sentence {
    Q_DECLARE_TR_FUNCTIONS(AuditSentence)
};

QJsonObject jsonAt(const Row& entry, const char* field)
{
    return QJsonDocument::fromJson(entry.text(field).toUtf8()).object();
}

// %1 is the person and %2 the object. A decision is keyed by "action." and its name.
const char* patternOf(const QString& action)
{
    static const QHash<QString, const char*> patterns{
        {u"action.request"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 made a request: %2")},
        {u"action.approve"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 approved a request: %2")},
        {u"action.reject"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 rejected a request: %2")},
        {u"action.send_back"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 sent back a request: %2")},
        {u"action.decide"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 decided on a request: %2")},
        {u"action.withdraw"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 withdrew a request: %2")},
        {u"action.executing"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 started to execute a request: %2")},
        {u"action.executed"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 executed a request: %2")},
        {u"action.failed"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 could not execute a request: %2")},
        {u"action.stale"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 skipped an outdated request: %2")},
        {u"action.unknown"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 got no outcome for a request: %2")},
        {u"account.credit"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 added funds to %2")},
        {u"account.move"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 transferred funds to %2")},
        {u"account.mode"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 changed the posting mode of %2")},
        {u"alarm.acknowledge"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 acknowledged the alarm %2")},
        {u"alarm.shelve"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 snoozed the alarm %2")},
        {u"data.export"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 exported %2")},
        {u"day.carry"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 carried checklist items of %2")},
        {u"day.close"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 closed the day %2")},
        {u"day.set_zone"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 set the ledger's time zone to %2")},
        {u"desk.take"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 took on %2")},
        {u"desk.hand_over"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 reassigned %2")},
        {u"desk.note"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 added a note to %2")},
        {u"desk.refer"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 sent %2 to operations")},
        {u"desk.dismiss"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 dismissed %2")},
        {u"desk.ask_now"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 requested a status inquiry for %2")},
        {u"desk.payments"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 acted on selected payments")},
        {u"desk.messages"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 acted on selected messages")},
        {u"desk.refuse_proposal"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 rejected a suggested match")},
        {u"evidence.attach"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 attached %2 as evidence")},
        {u"job.start"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 started reading a settlement file")},
        {u"job.cancel"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 cancelled reading a settlement file")},
        {u"merchant.refunds"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 changed the refund permission of %2")},
        {u"merchant.webhook"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 set the webhook of %2")},
        {u"merchant.webhook_off"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 removed the webhook of %2")},
        {u"message.retry"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 retried %2")},
        {u"message.discard"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 discarded %2")},
        {u"operator.change_password"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 changed their password")},
        {u"payment.override"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 resolved %2 without approval")},
        {u"refund.override"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 resolved %2 without approval")},
        {u"payment.reevaluate"_s,
         QT_TRANSLATE_NOOP("AuditSentence", "%1 marked %2 as failed, based on the provider's stored responses")},
        {u"refund.reevaluate"_s,
         QT_TRANSLATE_NOOP("AuditSentence", "%1 marked %2 as failed, based on the provider's stored responses")},
        {u"layout.confirm"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 confirmed the layout of the file %2")},
        {u"profile.save"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 saved the settlement profile %2")},
        {u"provider.certify"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 started the certification of %2")},
        {u"provider.certify_result"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 finished the certification of %2")},
        {u"provider.events_secret"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 rotated the event secret of %2")},
        {u"provider.settlement"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 changed the settlement settings of %2")},
        {u"secrets.rotate_key"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 rotated the secrets key")},
        {u"audit.countersign"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 countersigned the audit log")},
        {u"server.restore_detected"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 detected a database restore")},
        {u"server.restored"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 reported a database restore")},
        {u"server.resume"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 resumed withdrawals and refunds")},
        {u"server.failover_confirmed"_s,
         QT_TRANSLATE_NOOP("AuditSentence", "%1 confirmed that a failover lost nothing")},
        {u"session.open"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 signed in")},
        {u"setup.change"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 changed the setup of %2")},
        {u"storage.set"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 changed the storage settings")},
        {u"upload.begin"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 started uploading %2")},
        {u"upload.end"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 finished an upload")},
        {u"upload.drop"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 discarded an upload")},
        {u"workspace.restore"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 restored the workspace")},
        {u"workspace.upgrade"_s, QT_TRANSLATE_NOOP("AuditSentence", "%1 upgraded the workspace")}};
    return patterns.value(action);
}

QString requestText(const QJsonObject& request, bool isAsRequested)
{
    actions::RequestHead head;
    head.kind = request[u"kind"].toString();
    head.objectId = request[u"objectId"].toString();
    head.invoice = request[u"invoice"].toString();
    head.about = request[u"about"].toObject();
    if (isAsRequested)
        head.about.remove(u"current"_s);
    if (request[u"currency"].isString() && head.kind != u"change_limit"_s)
        head.amount = Amount{request[u"amountMinor"].toInteger(), request[u"exponent"].toInt(),
                             request[u"currency"].toString()};
    return actions::actOn(head);
}

QString objectText(const Row& entry)
{
    const QJsonObject about = jsonAt(entry, "about");
    if (about.contains(u"kind") && entry.text("act").startsWith(u"action."))
        return requestText(about, entry.text("act") == u"action.request"_s);
    const QString object = about.contains(u"invoice") ? Sentence::tr("invoice %1").arg(about[u"invoice"].toString())
                                                      : entry.text("object");
    const QString kind = jsonAt(entry, "facts")[u"kind"].toString();
    return entry.text("act") == u"action.request"_s && !kind.isEmpty() ? actions::kindWord(kind) + u", "_s + object
                                                                       : object;
}

} // namespace

QString auditSentence(const Row& entry)
{
    const QJsonObject facts = jsonAt(entry, "facts");
    const QString action = entry.text("act"), object = objectText(entry);
    const QString person = entry.text("actor_kind") == u"engine"_s ? Sentence::tr("An engine") : entry.text("actor");
    const char* pattern = action == u"action.decide"_s ? patternOf(u"action."_s + facts[u"decision"].toString())
                                                       : nullptr;
    if (!pattern)
        pattern = patternOf(action);
    QString sentence;
    if (pattern) {
        sentence = Sentence::tr(pattern);
        sentence = sentence.contains(u"%2") ? sentence.arg(person, object) : sentence.arg(person);
    } else {
        const QString change = actions::setupChangeTitle(u"change_"_s + action.section(u'.', 0, 0),
                                                         action.section(u'.', 1));
        sentence = u"%1: %2, %3"_s.arg(person, change.isEmpty() ? action : change, object);
    }
    return facts[u"outcome"] == u"refused"_s ? Sentence::tr("Refused attempt: %1").arg(sentence) : sentence;
}

QString requestOf(const Row& entry)
{
    return jsonAt(entry, "about")[u"requestId"].toString();
}

QString paymentOf(const Row& entry)
{
    return jsonAt(entry, "about")[u"payment"].toString();
}

} // namespace tekil::ui::audit
