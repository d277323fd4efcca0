#include "ui/records/transfers/movement_detail.h"

#include "sql_console.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/metadata/metadata_block.h"
#include "ui/records/payments/notes_block.h"
#include "ui/records/payments/payment_timeline.h"
#include "ui/records/payments/payment_words.h"
#include "ui/records/recovery/work_dialogs.h"
#include "ui/records/transfers/link_list.h"
#include "ui/records/transfers/movement_text.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/inputs/action_bar.h"
#include "ui/widgets/panels/entries_block.h"
#include "ui/widgets/panels/message_band.h"

#include <QBoxLayout>
#include <QScrollArea>

namespace tekil::ui::transfers {

using namespace Qt::Literals::StringLiterals;

namespace {

enum Part : std::uint8_t { Head, Events, Attempts, Entries, Links, Notes, Metadata };

QStringList withdrawalResolutions()
{
    return {u"resolve_paid"_s, u"resolve_not_paid"_s};
}

} // namespace

MovementDetail::MovementDetail(Session* session)
    : RecordInspector(session), m_head(new RecordHead), m_advice(new Label({}, Face::Body)),
      m_attemptsTitle(new Label({}, Face::Body, QFont::Bold)), m_facts(new FactsList), m_attempts(new FactsList),
      m_links(new LinkList), m_metadata(new MetadataBlock), m_notes(new payments::NotesBlock),
      m_entries(new EntriesBlock), m_history(new Timeline), m_result(new MessageBand(MessageBand::Kind::Quiet)),
      m_acts(new ActionBar)
{
    auto* content = new QWidget;
    auto* rows = new QVBoxLayout(content);
    rows->setContentsMargins(px(16), px(12), px(16), px(16));
    rows->setSpacing(px(8));
    m_advice->setWordWrap(true);
    for (QWidget* block : std::initializer_list<QWidget*>{m_advice, m_facts, m_links, m_metadata, m_notes, m_entries,
                                                          m_attemptsTitle, m_attempts, m_history})
        rows->addWidget(block);
    rows->addStretch(1);
    for (const QString& id : QStringList{u"ask"_s} + withdrawalResolutions() + QStringList{u"note"_s})
        m_acts->add(id, {});
    body()->addWidget(m_head);
    body()->addWidget(scrolled(content), 1);
    body()->addWidget(m_result);
    body()->addWidget(m_acts);
    m_result->hide();
    connect(session, &Session::stateChanged, this, &MovementDetail::showActs);
    connect(m_head, &RecordHead::closeRequested, this, &MovementDetail::closeRequested);
    connect(m_links, &LinkList::recordWanted, this, &MovementDetail::recordWanted);
    connect(m_acts, &ActionBar::triggered, this, &MovementDetail::act);
    MovementDetail::retranslate();
}

QVector<Query> MovementDetail::queries() const
{
    namespace own = sql::console::transfers;
    const QVector<std::pair<QString, QVariant>> id{{u":operation_id"_s, recordId().section(u'/', -1)}};
    QVector<Query> queries{movementList().where(u"operation"_s, id).value(u":limit"_s, 1).build()};
    for (const sql::Statement& one : {own::events, sql::console::payments::attempts, own::entries, own::links,
                                      sql::console::desk::notes, own::metadata})
        queries << statement(one, id);
    return queries;
}

void MovementDetail::received(const Answer& got)
{
    if (got.rows.at(Head).isEmpty()) {
        m_record.reset();
        return showNotice(tr("No transfer or withdrawal has this ID."), recordId());
    }
    Record read{.head = movementOf(got.rows.at(Head).front()),
                .events = payments::keyEventsOf(got.rows.at(Events)),
                .notes = payments::deskNotesOf(got.rows.at(Notes)),
                .metadata = metadataOf(got.rows.at(Metadata))};
    for (const Row& row : got.rows.at(Attempts))
        read.attempts << payments::attemptOf(row);
    for (const Row& row : got.rows.at(Entries))
        read.entries << payments::postedLineOf(row);
    if (!m_record || m_record->head.id != read.head.id)
        m_result->hide();
    m_links->setRows(got.rows.at(Links));
    if (m_record != read)
        showRecord(read);
    m_record = std::move(read);
    showBody();
    showActs();
}

void MovementDetail::showRecord(const Record& record)
{
    const Movement& head = record.head;
    m_head->setFace({movementState(head.status),
                     {},
                     movementTitle(head),
                     head.isWithdrawal() ? head.merchant + u" · "_s + head.provider : head.merchant,
                     head.amount});
    m_advice->setText(movementAdvice(head));
    m_advice->setHidden(m_advice->text().isEmpty());
    m_facts->setFacts(movementFacts(head, session()->serverNowUs()));
    m_metadata->setPairs(record.metadata);
    m_notes->setNotes(record.notes);
    m_entries->setEntries(payments::entryLines(record.entries, head.isWithdrawal()),
                          record.entries.isEmpty() ? tr("none posted") : QString());
    QVector<Fact> attempts;
    for (const payments::Attempt& attempt : record.attempts)
        attempts << Fact{timeText(attempt.startedUs), payments::attemptOutcome(attempt)};
    m_attempts->setFacts(attempts);
    m_attempts->setHidden(attempts.isEmpty());
    m_attemptsTitle->setHidden(attempts.isEmpty());

    payments::PaymentRecord ofKey{};
    ofKey.operationId = head.id;
    ofKey.key = head.key;
    ofKey.merchant = head.merchant;
    ofKey.provider = head.provider;
    ofKey.currency = head.amount.currency;
    ofKey.events = record.events;
    m_history->setEvents(payments::timelineOf(ofKey, payments::TimelineKind::History));
}

void MovementDetail::showActs()
{
    if (!m_record)
        return;
    const Movement& head = m_record->head;
    QString obstacle = whyNot(session()->facts().role, u"operations"_s);
    if (obstacle.isEmpty() && !session()->state().reads())
        obstacle = tr("Not connected. Actions are unavailable.");
    m_acts->setHidden(!head.isWithdrawal());
    m_acts->setOffered(u"ask"_s, head.isUnknown() && head.canAsk);
    m_acts->setAllowed(u"ask"_s, obstacle.isEmpty());
    m_acts->setAllowed(u"note"_s, obstacle.isEmpty());
    if (obstacle.isEmpty() && head.isResolutionRequested)
        obstacle = tr("A request for this withdrawal is already open.");
    for (const QString& kind : withdrawalResolutions()) {
        m_acts->setOffered(kind, head.isUnknown());
        m_acts->setAllowed(kind, obstacle.isEmpty());
    }
    m_acts->setReason(obstacle);
}

void MovementDetail::act(const QString& id)
{
    if (!m_record || m_record->head.link() != recordId()) // the previous record stays until the next is read
        return;
    const Movement head = m_record->head;
    if (id == u"ask"_s)
        return submit(head, recovery::Work::AskNow, {});
    if (id == u"note"_s) {
        auto* dialog = new recovery::NoteDialog(this, movementTitle(head));
        connect(dialog, &recovery::NoteDialog::noteGiven, this,
                [this, head](const QString& note) { submit(head, recovery::Work::Note, note); });
        return dialog->open();
    }
    const auto facts = [head] {
        return actions::ActionFacts{.money = amountText(head.amount),
                                    .invoice = head.reference,
                                    .merchant = head.merchant,
                                    .provider = head.provider,
                                    .objectId = head.id,
                                    .object = movementTitle(head)};
    };
    auto* dialog = new actions::RequestDialog(session(), id, actions::subjectOf(id, facts), this);
    connect(dialog, &actions::RequestDialog::requested, this, &MovementDetail::refresh);
    dialog->open();
}

void MovementDetail::submit(const Movement& withdrawal, recovery::Work work, const QString& note)
{
    m_result->hide();
    const Act act = recovery::workAct(work, {withdrawal.id}, movementTitle(withdrawal), note);
    session()->acts().submit(act, this, [this, work](const ActState& state) {
        if (!state.isOver() || state.maySendAgain())
            return;
        ActMessage message = messageOf(state);
        if (state.answer.value(u"outcome"_s) == u"done"_s)
            message.sentence = work == recovery::Work::Note ? tr("Note added.") : tr("Status inquiry queued.");
        m_result->setKind(message.kind);
        m_result->setText(message.sentence, message.whatToDo);
        m_result->show();
        refresh();
    });
}

void MovementDetail::retranslate()
{
    m_attemptsTitle->setText(tr("Attempts"));
    m_acts->button(u"ask"_s)->setText(tr("Inquire now"));
    m_acts->button(u"note"_s)->setText(tr("Add note…"));
    for (const QString& kind : withdrawalResolutions())
        m_acts->button(kind)->setText(actions::actionKind(kind).text({}).caseButton);
    m_result->hide();
    if (recordId().isEmpty())
        return showNotice(tr("Nothing selected."), tr("Select one in the list, or search with Ctrl+K."));
    if (m_record)
        showRecord(*m_record);
    showActs();
    refresh();
}

} // namespace tekil::ui::transfers
