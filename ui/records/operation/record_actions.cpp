#include "ui/records/operation/record_actions.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/actions/dispute_fields.h"
#include "ui/records/assignments/work_dialogs.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QGuiApplication>
#include <QMenu>
#include <QToolTip>
#include <QUrl>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

QStringList buttonIds()
{
    return u"ask resolve capture_payment cancel_payment reverse_payment provider update customer more"_s.split(u' ');
}

bool onlyReads(const QString& action)
{
    return action == u"provider" || action == u"customer" || action == u"copy" || action == u"more";
}

} // namespace

RecordActions::RecordActions(Session* session, const std::optional<payments::PaymentRecord>& record)
    : m_session(session), m_record(record)
{
    for (const QString& id : buttonIds())
        add(id, {});
    addMenu(u"resolve"_s, [this] { return m_record->outcomes; });
    addMenu(u"more"_s, [] { return QStringList{u"note"_s, u"record_dispute"_s, u"copy"_s}; });
    connect(this, &ActionBar::triggered, this, &RecordActions::run);
}

void RecordActions::addMenu(const QString& id, const std::function<QStringList()>& entries)
{
    auto* menu = new QMenu(button(id));
    connect(menu, &QMenu::aboutToShow, this, [this, menu, entries] {
        menu->clear();
        if (!m_record)
            return;
        for (const QString& action : entries()) {
            if (!offered().contains(action))
                continue;
            // The panel may move to another record while the menu is open.
            QAction* entry = menu->addAction(textOf(action), this, [this, action, shown = m_record->operationId] {
                if (m_record && m_record->operationId == shown)
                    run(action);
            });
            entry->setData(action);
            entry->setEnabled(allows(action));
        }
    });
    button(id)->setMenu(menu);
}

QStringList RecordActions::offered() const
{
    const payments::PaymentRecord& record = *m_record;
    QStringList ids{u"more"_s, u"copy"_s};
    if (record.kind != u"transfer")
        ids << u"note"_s;
    if (!record.customer.isEmpty() || record.source == u"wallet" || record.source == u"top_up")
        ids << u"customer"_s;
    if (record.standing && record.standing->canAsk)
        ids << u"ask"_s;
    if (!record.outcomes.isEmpty())
        ids << u"resolve"_s << record.outcomes;
    if (record.merchantStatus == u"Authorized")
        ids << u"capture_payment"_s;
    if (record.merchantStatus == u"Authorized" || record.merchantStatus == u"AwaitingCustomer")
        ids << u"cancel_payment"_s;
    if (record.isPayment() && record.merchantStatus == u"Completed")
        ids << u"reverse_payment"_s << u"record_dispute"_s;
    if (!record.dispute[u"url"].toString().isEmpty())
        ids << u"provider"_s;
    if (record.kind == u"dispute" && record.merchantStatus != u"voided")
        ids << u"update"_s;
    return ids;
}

QString RecordActions::obstacleTo(const QString& action) const
{
    const payments::PaymentRecord& record = *m_record;
    if (onlyReads(action))
        return {};
    if (QString role = whyNot(m_session->facts().role, u"operations"_s); !role.isEmpty())
        return role;
    if (!m_session->state().reads())
        return tr("Not connected. Requests are unavailable.");
    if (action == u"ask" || action == u"note")
        return {};
    if (record.request)
        return record.isPayment() ? tr("A request for this payment is already open.")
                                  : tr("A request is already pending approval.");
    if (action == u"reverse_payment" && record.cost.refundableMinor <= 0)
        return record.cost.refundedMinor >= record.cost.chargedMinor && record.cost.refundedMinor > 0
                   ? tr("The payment is fully refunded.")
                   : tr("Nothing is left to refund.");
    if (record.merchantStatus == u"AwaitingCustomer" && record.stages && !record.stages->isPageCancelable)
        return tr("This provider's page can be canceled only after a failed attempt. It expires by itself.");
    return {};
}

bool RecordActions::allows(const QString& action) const
{
    return m_record && offered().contains(action) && obstacleTo(action).isEmpty();
}

QString RecordActions::textOf(const QString& action) const
{
    static const QHash<QString, const char*> texts{{u"ask"_s, QT_TR_NOOP("Inquire now")},
                                                   {u"resolve"_s, QT_TR_NOOP("Resolve")},
                                                   {u"capture_payment"_s, QT_TR_NOOP("Capture…")},
                                                   {u"cancel_payment"_s, QT_TR_NOOP("Cancel payment…")},
                                                   {u"reverse_payment"_s, QT_TR_NOOP("Request refund…")},
                                                   {u"provider"_s, QT_TR_NOOP("Open at provider")},
                                                   {u"update"_s, QT_TR_NOOP("Update…")},
                                                   {u"customer"_s, QT_TR_NOOP("Open customer")},
                                                   {u"more"_s, QT_TR_NOOP("More")},
                                                   {u"note"_s, QT_TR_NOOP("Add note…")},
                                                   {u"record_dispute"_s, QT_TR_NOOP("Record dispute…")},
                                                   {u"copy"_s, QT_TR_NOOP("Copy summary")}};
    return texts.contains(action) ? tr(texts.value(action)) : actions::outcomeText(action, m_record->openKind);
}

void RecordActions::showRecord()
{
    if (!m_record)
        return;
    QString reason;
    const QStringList ids = offered();
    for (const QString& id : buttonIds()) {
        button(id)->setText(textOf(id));
        setOffered(id, ids.contains(id));
        setAllowed(id, allows(id));
        if (reason.isEmpty() && ids.contains(id))
            reason = obstacleTo(id);
    }
    button(u"provider"_s)->setToolTip(plainToolTip(m_record->dispute[u"url"].toString()));
    setReason(reason);
}

void RecordActions::run(const QString& action)
{
    if (!allows(action) || action == u"resolve" || action == u"more")
        return;
    const Operation subject = static_cast<const Operation&>(*m_record);
    if (action == u"copy")
        return Q_EMIT copyWanted();
    if (action == u"customer")
        return Q_EMIT recordWanted(u"customers"_s, u"payment/"_s + subject.operationId);
    if (action == u"provider")
        return openProvider();
    if (action == u"ask")
        return submit(recovery::Work::AskNow, subject, {});
    if (action != u"note")
        return request(action);
    auto* dialog = new recovery::NoteDialog(this, operationTitle(subject.kind, subject.invoice));
    connect(dialog, &recovery::NoteDialog::noteGiven, this,
            [this, subject](const QString& note) { submit(recovery::Work::Note, subject, note); });
    dialog->open();
}

void RecordActions::request(const QString& kind)
{
    const payments::PaymentRecord& record = *m_record;
    const bool isUpdate = kind == u"update";
    actions::RequestSubject subject{isUpdate ? record.paymentId : record.operationId,
                                    record.invoice,
                                    record.merchant,
                                    record.provider,
                                    record.amount(),
                                    record.cost.refundableMinor,
                                    record.accountId,
                                    record.toAccountId};
    if (record.isPayment())
        subject.amount.minor = record.cost.chargedMinor;
    if (isUpdate || kind == u"record_dispute")
        subject = actions::disputeSubject(subject, isUpdate ? record.operationId : QString());
    auto* dialog = new actions::RequestDialog(m_session, isUpdate ? u"record_dispute"_s : kind, subject,
                                              parentWidget());
    connect(dialog, &actions::RequestDialog::requested, this, &RecordActions::requested);
    dialog->open();
}

void RecordActions::submit(recovery::Work work, const Operation& subject, const QString& note)
{
    const auto act = recovery::workAct(work, {subject.operationId}, operationTitle(subject.kind, subject.invoice),
                                       note);
    m_session->acts().submit(act, this, [this, work](const ActState& state) {
        if (!state.isOver() || state.maySendAgain())
            return;
        ActMessage message = messageOf(state);
        if (state.answer.value(u"outcome") == u"done"_s)
            message.sentence = work == recovery::Work::Note ? tr("Note added.") : tr("Status inquiry queued.");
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
