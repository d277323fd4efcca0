#include "ui/records/operation/record_actions.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/actions/dispute_fields.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/records/cases/case_requests.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QGuiApplication>
#include <QLineEdit>
#include <QToolTip>
#include <QUrl>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

QStringList outcomeIds()
{
    return u"resolve_charged resolve_authorized resolve_not_charged resolve_refunded resolve_not_refunded resolve_paid "
           "resolve_not_paid"_s.split(u' ');
}

QStringList buttonIds()
{
    return u"force_match ask resolve"_s.split(u' ') + outcomeIds()
           + u"refund_charge capture_payment cancel_payment reverse_payment answer dismiss update provider refer "
             "customer note record_dispute copy"_s.split(u' ');
}

bool onlyReads(const QString& action)
{
    return action == u"provider" || action == u"customer" || action == u"copy";
}

QString buttonOf(const PossibleAction& action, const payments::PaymentRecord& record)
{
    return action.answersReferral()                                          ? u"answer"_s
           : action.action == u"record_dispute" && record.kind == u"dispute" ? u"update"_s
                                                                             : action.action;
}

} // namespace

RecordActions::RecordActions(Session* session, const std::optional<payments::PaymentRecord>& record)
    : m_session(session), m_record(record)
{
    for (const QString& id : buttonIds())
        add(id, {});
    setMembers(u"resolve"_s, outcomeIds());
    fold({});
    connect(this, &ActionBar::triggered, this, &RecordActions::run);
}

const PossibleAction* RecordActions::possible(const QString& action) const
{
    const auto found = std::ranges::find(m_record->actions, action,
                                         [this](const PossibleAction& one) { return buttonOf(one, *m_record); });
    return found == m_record->actions.end() ? nullptr : &*found;
}

QStringList RecordActions::offered() const
{
    const payments::PaymentRecord& record = *m_record;
    QStringList ids{u"copy"_s};
    if (record.isPayment() && m_session->facts().role == u"support")
        ids << u"refer"_s;
    else if (record.kind != u"transfer")
        ids << u"note"_s;
    if (!record.customer.isEmpty() || record.source == u"wallet" || record.source == u"top_up")
        ids << u"customer"_s;
    if (!record.dispute[u"url"].toString().isEmpty())
        ids << u"provider"_s;
    for (const PossibleAction& action : record.actions)
        ids << buttonOf(action, record);
    if (std::ranges::any_of(record.actions, &PossibleAction::isOutcome))
        ids << u"resolve"_s;
    return ids;
}

// The actions that the record waits for. Without evidence, no outcome is put before the other.
QStringList RecordActions::nextSteps() const
{
    const QStringList ids = offered();
    if (ids.contains(u"refer"_s))
        return {u"refer"_s};
    QStringList steps;
    for (const PossibleAction& action : m_record->actions)
        if (action.isNextStep)
            steps << action.action;
    if (const PossibleAction* inquiry = possible(u"ask"_s); inquiry && inquiry->obstacle.isEmpty())
        steps << u"ask"_s;
    steps << u"resolve"_s << u"refund_charge"_s << u"dismiss"_s << u"answer"_s << u"capture_payment"_s;
    if (m_record->merchantStatus == u"open")
        steps << u"update"_s;
    steps.removeIf([&ids](const QString& id) { return !ids.contains(id); });
    return steps;
}

QString RecordActions::obstacleTo(const QString& action) const
{
    if (onlyReads(action))
        return {};
    if (QString role = whyNot(m_session->facts().role, u"operations"_s); !role.isEmpty() && action != u"refer")
        return role;
    if (!m_session->state().reads())
        return tr("Not connected. Requests are unavailable.");
    if (action != u"resolve")
        return possible(action) ? actionObstacleText(possible(action)->obstacle) : QString();
    QString obstacle;
    for (const PossibleAction& one : m_record->actions) {
        if (one.isOutcome() && one.obstacle.isEmpty())
            return {};
        if (one.isOutcome())
            obstacle = one.obstacle;
    }
    return actionObstacleText(obstacle);
}

bool RecordActions::allows(const QString& action) const
{
    return m_record && offered().contains(action) && obstacleTo(action).isEmpty();
}

QString RecordActions::textOf(const QString& action) const
{
    static const QHash<QString, const char*> texts{{u"force_match"_s, QT_TR_NOOP("Request match…")},
                                                   {u"ask"_s, QT_TR_NOOP("Inquire now")},
                                                   {u"resolve"_s, QT_TR_NOOP("Resolve")},
                                                   {u"refund_charge"_s, QT_TR_NOOP("Refund the extra charge…")},
                                                   {u"capture_payment"_s, QT_TR_NOOP("Capture…")},
                                                   {u"cancel_payment"_s, QT_TR_NOOP("Cancel payment…")},
                                                   {u"reverse_payment"_s, QT_TR_NOOP("Request refund…")},
                                                   {u"answer"_s, QT_TR_NOOP("Answer support…")},
                                                   {u"dismiss"_s, QT_TR_NOOP("Dismiss…")},
                                                   {u"provider"_s, QT_TR_NOOP("Open at provider")},
                                                   {u"update"_s, QT_TR_NOOP("Update…")},
                                                   {u"refer"_s, QT_TR_NOOP("Send to operations…")},
                                                   {u"customer"_s, QT_TR_NOOP("Open customer")},
                                                   {u"note"_s, QT_TR_NOOP("Add note…")},
                                                   {u"record_dispute"_s, QT_TR_NOOP("Record dispute…")},
                                                   {u"copy"_s, QT_TR_NOOP("Copy summary")}};
    if (const PossibleAction* one = possible(action); one && one->isNextStep && action == u"reverse_payment")
        return tr("Refund again…");
    return texts.contains(action) ? tr(texts.value(action)) : actions::outcomeText(action, m_record->openKind);
}

void RecordActions::showRecord()
{
    if (!m_record)
        return;
    const QStringList ids = offered();
    for (const QString& id : buttonIds()) {
        button(id)->setText(textOf(id));
        setOffered(id, ids.contains(id));
        setObstacle(id, obstacleTo(id));
    }
    button(u"provider"_s)->setToolTip(plainToolTip(m_record->dispute[u"url"].toString()));
    const QStringList steps = nextSteps();
    QStringList shown = steps + u"cancel_payment provider update reverse_payment customer"_s.split(u' ');
    const bool isSupport = ids.contains(u"refer"_s);
    shown.removeIf([&](const QString& id) {
        return !ids.contains(id) || (isSupport && !onlyReads(id) && id != u"refer")
               || (id == u"resolve" && outcomeIds().contains(steps.value(0)));
    });
    shown.removeDuplicates();
    fold(shown.mid(0, 2), !steps.isEmpty());
}

void RecordActions::run(const QString& action)
{
    if (!allows(action) || action == u"resolve")
        return;
    if (action == u"copy")
        return Q_EMIT copyWanted();
    if (action == u"customer")
        return Q_EMIT recordWanted(u"customers"_s, u"payment/"_s + m_record->operationId);
    if (action == u"provider")
        return openProvider();
    if (action == u"ask")
        return submit(recovery::workAct(recovery::Work::AskNow, {m_record->operationId},
                                        operationTitle(m_record->kind, m_record->invoice), {}),
                      tr("Status inquiry queued."));
    if (action == u"note" || action == u"refer" || action == u"answer" || action == u"dismiss")
        return askNote(action);
    request(PossibleAction(*possible(action)));
}

void RecordActions::askNote(const QString& action)
{
    const QString title = operationTitle(m_record->kind, m_record->invoice);
    const QString id = possible(action) ? possible(action)->objectId : m_record->operationId;
    auto* dialog = new recovery::NoteDialog(this, title);
    if (action == u"refer") {
        dialog->setHeading(tr("Send to operations"), title);
        dialog->actButton()->setText(tr("Send"));
    } else if (action == u"answer") {
        dialog->setHeading(tr("Answer support"), tr("Support can read this note. The payment leaves the inbox."));
        dialog->actButton()->setText(tr("Answer"));
    } else if (action == u"dismiss") {
        dialog->setHeading(tr("Dismiss the failed refund"), tr("Say why the refund is not repeated. No money moves."));
        dialog->actButton()->setText(tr("Dismiss"));
    }
    connect(dialog, &recovery::NoteDialog::noteGiven, this, [this, action, id, title](const QString& note) {
        if (action == u"refer")
            return submit(recovery::referAct(id, title, note), tr("The payment is in operations' inbox."));
        const auto work = action == u"note" ? recovery::Work::Note : recovery::Work::Dismiss;
        submit(recovery::workAct(work, {id}, title, note), tr("Note added."));
    });
    dialog->open();
}

void RecordActions::request(const PossibleAction& action)
{
    const payments::PaymentRecord& record = *m_record;
    const auto done = [this](const QString&) { Q_EMIT requested(); };
    if (action.action == u"force_match")
        return reconciliation::requestMatchOf(
            m_session, action.objectId, record.provider, Amount{action.amountMinor, record.exponent, record.currency},
            action.beside, tr("invoice %1").arg(record.invoice), parentWidget(), done);
    if (action.action == u"refund_charge")
        return reconciliation::requestOfCase(m_session, action.action, action.objectId, parentWidget(), done);
    actions::RequestSubject subject{action.objectId,  record.invoice,    record.merchant,
                                    record.provider,  record.amount(),   record.cost.refundableMinor,
                                    record.accountId, record.toAccountId};
    if (record.isPayment())
        subject.amount.minor = record.cost.chargedMinor;
    if (action.action == u"record_dispute")
        subject = actions::disputeSubject(subject, record.kind == u"dispute" ? record.operationId : QString());
    auto* dialog = new actions::RequestDialog(m_session, action.action, subject, parentWidget());
    if (action.amountMinor > 0)
        dialog->amountField()->setText(typedAmount(action.amountMinor, record.exponent, formatter().language()));
    connect(dialog, &actions::RequestDialog::requested, this, done);
    dialog->open();
}

void RecordActions::submit(const ui::Act& act, const QString& confirmation)
{
    m_session->acts().submit(act, this, [this, confirmation](const ActState& state) {
        if (!state.isOver() || state.maySendAgain())
            return;
        ActMessage message = messageOf(state);
        if (state.answer.value(u"outcome") == u"done"_s)
            message.sentence = confirmation;
        Q_EMIT finished(message);
    });
}

void RecordActions::openProvider()
{
    const QString url = m_record->dispute[u"url"].toString();
    if (QDesktopServices::openUrl(QUrl(url)))
        return;
    QGuiApplication::clipboard()->setText(url);
    QToolTip::showText(QCursor::pos(), tr("No browser is available, so the link was copied."), this);
}

} // namespace tekil::ui
