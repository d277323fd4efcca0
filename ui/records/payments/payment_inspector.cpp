// Keeps what it shows until the next answer is there, and rebuilds only what changed.
#include "ui/records/payments/payment_inspector.h"

#include "ui/records/actions/action_words.h"
#include "ui/records/actions/dispute_fields.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/metadata/metadata_block.h"
#include "ui/records/payments/customer_block.h"
#include "ui/records/payments/notes_block.h"
#include "ui/records/payments/payment_timeline.h"
#include "ui/records/payments/payment_words.h"
#include "ui/records/payments/reservation_block.h"
#include "ui/records/payments/stage_words.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/diagrams/state_diagram.h"
#include "ui/widgets/diagrams/timeline.h"
#include "ui/widgets/inputs/action_bar.h"
#include "ui/widgets/inputs/count_tabs.h"
#include "ui/widgets/panels/entries_block.h"
#include "ui/widgets/panels/facts_list.h"
#include "ui/widgets/panels/inspector_header.h"
#include "ui/widgets/panels/message_band.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QJsonDocument>
#include <QPainter>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QShortcut>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

enum Tab : int { Summary, RequestTab, AttemptsTab, HistoryTab };

constexpr std::chrono::milliseconds kLate{150}; // shorter, and a word in between would only flicker

// A hairline of the page's own tone between blocks.
class Rule : public QWidget {
public:
    Rule() { setFixedHeight(px(17)); }

protected:
    void paintEvent(QPaintEvent*) override
    {
        QPainter painter(this);
        drawHairline(painter, QRect(0, height() / 2, width(), 1), Qt::TopEdge, tokensFor(this).line);
    }
};

// Text exactly as it was sent or came back; JSON indented where it is JSON.
QWidget* bodyBlock(const QString& text, const QString& name)
{
    QJsonParseError error{};
    const QJsonDocument json = QJsonDocument::fromJson(text.toUtf8(), &error);
    const bool isObject = error.error == QJsonParseError::NoError && json.isObject();
    auto* view = new QPlainTextEdit(isObject ? QString::fromUtf8(json.toJson()).trimmed() : text);
    view->setReadOnly(true);
    view->setFont(faceFont(Face::Mono));
    view->setAccessibleName(name);
    view->setFrameShape(QFrame::NoFrame);
    view->setTabChangesFocus(true);
    QPalette palette = view->palette();
    palette.setColor(QPalette::Base, palette.color(QPalette::AlternateBase));
    view->setPalette(palette);
    const int lines = std::min(view->document()->blockCount(), 14);
    view->setFixedHeight(lines * QFontMetrics(view->font()).lineSpacing() + px(14));
    return view;
}

void clearColumn(QVBoxLayout* column)
{
    while (QLayoutItem* item = column->takeAt(0)) {
        if (item->widget())
            item->widget()->deleteLater();
        delete item;
    }
}

// The case that the band shows: that of an extra charge, else the newest.
std::int64_t leadingCase(const PaymentRecord& record)
{
    const auto due = std::ranges::find(record.extraCharges, ExtraCharge::Status::Due, &ExtraCharge::status);
    return due != record.extraCharges.end() ? due->caseId
           : !record.extraCharges.isEmpty() ? record.extraCharges.back().caseId
                                            : record.cases.front().id;
}

StateWay wayOf(const PaymentRecord& record)
{
    StateWay way;
    way.steps << StateStep{PaymentState::Processing, formatter().timeOfDay(record.createdUs), {}};
    std::int64_t before = record.createdUs;
    for (const StateChange& change : record.changes) {
        way.steps << StateStep{stateOfStatus(change.to), formatter().timeOfDay(change.atUs),
                               formatter().duration(change.atUs - before)};
        before = change.atUs;
    }
    way.proofs.insert(PaymentState::Completed, PaymentInspector::tr("if charged"));
    way.proofs.insert(PaymentState::Failed, PaymentInspector::tr("if not charged"));
    return way;
}

Label* blockTitle(const QString& text)
{
    return new Label(text, Face::Body, QFont::Bold);
}

} // namespace

PaymentInspector::PaymentInspector(Session* session, QWidget* parent)
    : RecordPane(parent), m_session(session), m_header(new InspectorHeader),
      m_failure(new MessageBand(MessageBand::Kind::Failed)), m_pending(new MessageBand(MessageBand::Kind::Pending)),
      m_showRequest(m_pending->addButton({}, Button::Weight::Quiet)), m_tabs(new CountTabs),
      m_pages(new QStackedWidget), m_diagram(new StateDiagram), m_facts(new FactsList), m_notes(new NotesBlock),
      m_timeline(new Timeline), m_customer(new CustomerBlock), m_reservation(new ReservationBlock),
      m_entries(new EntriesBlock), m_requestColumn(new QVBoxLayout), m_attemptsColumn(new QVBoxLayout),
      m_history(new Timeline), m_acts(new ActionBar), m_case(new MessageBand(MessageBand::Kind::Warning)),
      m_openCase(m_case->addButton({}, Button::Weight::Quiet)), m_showRaw(new Button({})),
      m_laterEntries(new EntriesBlock), m_metadata(new MetadataBlock)
{
    build();
    addKeys();
    m_late.setSingleShot(true);
    connect(&m_late, &QTimer::timeout, this, &PaymentInspector::showLate);
    connect(session, &Session::changed, this, [this] {
        if (isVisible() && !window()->isMinimized())
            refresh();
    });
    connect(session, &Session::stateChanged, this, &PaymentInspector::onStateChanged);
    connect(m_tabs, &QTabBar::currentChanged, m_pages, &QStackedWidget::setCurrentIndex);
    connect(m_header, &InspectorHeader::copyRequested, this, &PaymentInspector::copySummary);
    connect(m_header, &InspectorHeader::closeRequested, this, &PaymentInspector::closeRequested);
    connect(m_header, &InspectorHeader::openRequested, this, [this] { openInWindow(m_wanted); });
    connect(m_acts, &ActionBar::triggered, this, &PaymentInspector::act);
    connect(m_showRequest, &Button::clicked, this, [this] {
        if (m_record && m_record->request)
            Q_EMIT recordWanted(u"approvals"_s, m_record->request->id);
    });
    connect(m_openCase, &Button::clicked, this, [this] {
        if (m_record && !m_record->cases.isEmpty())
            Q_EMIT recordWanted(u"reconciliation"_s, u"case/%1"_s.arg(leadingCase(*m_record)));
    });
    connect(m_showRaw, &Button::toggled, this, [this] {
        retranslate();
        if (m_record)
            showHistory(*m_record);
    });
    retranslate();
    showNotice(tr("No payment selected."), tr("Select one in the list, or search with Ctrl+K."));
    onStateChanged();
}

void PaymentInspector::openInWindow(const QString& operationId)
{
    auto* window = new PaymentInspector(m_session);
    connect(window, &DetailView::recordWanted, this, &DetailView::recordWanted);
    connect(window, &DetailView::listWanted, this, &DetailView::listWanted);
    window->setWindowFlag(Qt::Window);
    window->setAttribute(Qt::WA_DeleteOnClose);
    window->setWindowTitle(tr("Payment %1").arg(operationId));
    window->resize(px(520), px(760));
    window->setInOwnWindow(true);
    // Closing would delete it only later, and its timer could use the session until then.
    connect(m_session, &QObject::destroyed, window, [window] { delete window; });
    auto* seconds = new QTimer(window);
    connect(seconds, &QTimer::timeout, window, &PaymentInspector::tick);
    // The session signals no changes while the main window is minimized.
    connect(seconds, &QTimer::timeout, window, [window, session = m_session] {
        if (session->isMinimized() && !session->isPaused() && window->isVisible() && !window->isMinimized())
            window->refresh();
    });
    seconds->start(1000);
    window->open(operationId);
    window->show();
    Q_EMIT windowOpened(window);
}

QWidget* PaymentInspector::buildSummary()
{
    auto* summary = new QWidget;
    auto* column = new QVBoxLayout(summary);
    column->setContentsMargins(px(16), px(8), px(16), px(12));
    column->setSpacing(0);
    column->addWidget(m_diagram);
    column->addWidget(new Rule);
    column->addWidget(m_facts);
    column->addWidget(m_metadata);
    column->addWidget(m_notes);
    column->addWidget(new Rule);
    m_timeline->setGroups(timelineGroups());
    column->addWidget(m_timeline);
    column->addWidget(new Rule);
    auto* money = new QHBoxLayout;
    money->setSpacing(px(12));
    money->addWidget(m_reservation, 0, Qt::AlignTop);
    money->addWidget(m_entries, 1, Qt::AlignTop);
    column->addLayout(money);
    column->addWidget(m_laterEntries);
    const bool isSupport = m_session->facts().role == u"support"_s; // who opens a payment to answer a customer
    column->insertWidget(isSupport ? 0 : -1, new Rule);
    column->insertWidget(isSupport ? 0 : -1, m_customer);
    column->addStretch(1);
    return summary;
}

void PaymentInspector::build()
{
    QVBoxLayout* column = body();
    column->addWidget(m_header);
    column->addWidget(m_failure);
    m_failure->hide();
    column->addWidget(m_pending);
    m_pending->hide();
    column->addWidget(m_case);
    m_case->hide();
    auto* tabsRow = new QHBoxLayout;
    tabsRow->setContentsMargins(px(6), 0, px(6), 0);
    tabsRow->addWidget(m_tabs, 1);
    column->addLayout(tabsRow);
    for (const QString& unnamed : {QString(), QString(), QString(), QString()})
        m_tabs->add(unnamed);
    m_pages->addWidget(scrolled(buildSummary()));
    for (QVBoxLayout* content : {m_requestColumn, m_attemptsColumn}) {
        auto* page = new QWidget;
        auto* padded = new QVBoxLayout(page);
        padded->setContentsMargins(px(16), px(12), px(16), px(12));
        content->setSpacing(px(8));
        padded->addLayout(content);
        padded->addStretch(1);
        m_pages->addWidget(scrolled(page));
    }
    auto* history = new QWidget;
    auto* historyColumn = new QVBoxLayout(history);
    historyColumn->setContentsMargins(px(16), px(12), px(16), px(12));
    historyColumn->addWidget(m_history);
    m_showRaw->setCheckable(true);
    historyColumn->addWidget(m_showRaw, 0, Qt::AlignLeft);
    historyColumn->addStretch(1);
    m_pages->addWidget(scrolled(history));
    column->addWidget(m_pages, 1);
    for (const QString& act : {u"capture_payment"_s, u"cancel_payment"_s, u"reverse_payment"_s, u"resolve_charged"_s,
                               u"resolve_not_charged"_s, u"customer"_s, u"copy"_s, u"record_dispute"_s})
        m_acts->add(act, {});
    column->addWidget(m_acts);
}

// Of the record in sight: a hidden inspector's keys do nothing.
void PaymentInspector::addKeys()
{
    for (const auto& [keys, kind] :
         {std::pair(u"Ctrl+Shift+R"_s, u"reverse_payment"_s), std::pair(u"Ctrl+Shift+L"_s, u"resolve_not_charged"_s)}) {
        auto* shortcut = new QShortcut(QKeySequence(keys), this);
        connect(shortcut, &QShortcut::activated, this, [this, act = kind] {
            if (!m_acts->button(act)->isHidden())
                requestFor(m_wanted, act);
        });
    }
}

void PaymentInspector::setInOwnWindow(bool own)
{
    m_header->setInOwnWindow(own);
}

void PaymentInspector::open(const QString& operationId)
{
    if (operationId == m_wanted && m_record)
        return;
    m_wanted = operationId;
    scrollToTop(this);
    m_record.reset(); // what is still in sight for a moment is another payment: no act and no copy is of it
    refresh();
    if (m_session->state().reads())
        m_late.start(kLate);
    else
        showLate();
}

// The last record may stand there while the next one is read, as long as nobody can take it for that one.
void PaymentInspector::showLate()
{
    if (m_record || m_wanted.isEmpty())
        return;
    if (m_session->state().reads())
        showNotice(tr("Loading the payment…"), m_wanted);
    else
        showNotice(tr("Could not load the payment."), tr("It will load when the database responds."));
}

void PaymentInspector::refresh()
{
    if (m_wanted.isEmpty() || !m_session->state().reads())
        return;
    m_session->cancel(m_request);
    m_request = m_session->ask(Lane::Inspector, recordQueries(m_wanted), this,
                               [this, wanted = m_wanted](const Answer& got) { answer(wanted, got); });
}

void PaymentInspector::answer(const QString& operationId, const Answer& got)
{
    if (operationId != m_wanted)
        return;
    m_late.stop();
    if (got.failed()) {
        if (got.error->code == ErrorCode::DatabaseUnavailable)
            return showLate(); // it is read again when the connection is back
        const Problem problem = problemOf(*got.error);
        if (!m_record)
            return showNotice(problem.what, problem.whatToDo + u' ' + problem.code);
        m_failure->setText(problem.what, problem.whatToDo + u' ' + problem.code);
        m_failure->show();
        return;
    }
    m_failure->hide();
    std::optional<PaymentRecord> read = recordOf(got);
    if (!read) {
        m_record.reset();
        return showNotice(tr("No payment has this ID."), operationId);
    }
    if (m_record == read)
        return;
    m_record = std::move(read);
    showRecord(*m_record);
}

void PaymentInspector::onStateChanged()
{
    const ConnectionState& state = m_session->state();
    setCurrent(this, state.reads() || state.kind == ConnectionState::Kind::Connecting);
    showActs();
    showLate();
    tick();
    update();
}

QString PaymentInspector::ageText() const
{
    const bool current = isCurrent(this);
    const std::int64_t now = current ? m_session->serverNowUs() : m_session->dataAsOfUs();
    const auto money = [this](std::int64_t minor) {
        return formatter().money(minor, m_record->exponent, m_record->currency);
    };
    const PaymentCost& cost = m_record->cost;
    if (current && (cost.hasUnrefundedExtra() || cost.chargedBackMinor > 0))
        return tr("net paid %1").arg(money(cost.netMinor));
    if (current && cost.refundedMinor > 0)
        return money(cost.refundedMinor);
    const QString age
        = isEnd(m_record->state)
              ? formatter().full(m_record->stateSinceUs())
              : tr("for %1", "how long it has been in this state").arg(formatter().age(now - m_record->stateSinceUs()));
    return current ? age : tr("%1, as of %2").arg(age, formatter().shortTime(m_session->dataAsOfUs()));
}

void PaymentInspector::tick()
{
    if (!m_record)
        return;
    m_header->setAge(ageText());
    showPending(*m_record);
}

void PaymentInspector::showRecord(const PaymentRecord& record)
{
    showBody();
    InspectorHead head;
    const StateWord status = paymentStatus(record.status(), record.cost);
    head.shape = status.shape;
    head.status = status.word;
    head.age = ageText();
    head.amount = {isEnd(record.state) ? record.cost.chargedMinor : record.amountMinor, record.exponent,
                   record.currency};
    head.id = record.operationId;
    head.title = tr("Invoice %1").arg(record.invoice);
    head.pending = record.request.has_value();
    head.subtitle = record.type + u" · "_s + record.merchant + u" · "_s + sourceText(record);
    m_header->setHead(head);
    showPending(record);
    showActs();
    showSummary(record);
    showRequest(record);
    showAttempts(record);
    showCase(record);
    showHistory(record);
    m_tabs->setCount(AttemptsTab, static_cast<int>(record.attempts.size()));
}

void PaymentInspector::showHistory(const PaymentRecord& record)
{
    const QVector<TimelineEvent> history = timelineOf(record, m_showRaw->isChecked() ? TimelineKind::Raw
                                                                                     : TimelineKind::History);
    m_history->setEvents(history);
    m_tabs->setCount(HistoryTab, static_cast<int>(history.size()));
}

void PaymentInspector::showCase(const PaymentRecord& record)
{
    m_case->setVisible(!record.cases.isEmpty());
    if (record.cases.isEmpty())
        return;
    const auto found = std::ranges::find(record.cases, leadingCase(record), &Case::id);
    const Case& leading = found == record.cases.end() ? record.cases.front() : *found;
    m_case->setKind(leading.isOpen || record.cost.hasUnrefundedExtra() ? MessageBand::Kind::Warning
                                                                       : MessageBand::Kind::Quiet);
    if (record.extraCharges.isEmpty())
        return m_case->setText(caseTitle(leading), cases::caseWords(leading.kind).sentence);
    const bool isCompleted = record.state == PaymentState::Completed;
    QStringList lines;
    if (isCompleted)
        lines << tr("The payment's own reference is %1.")
                     .arg(record.providerReference.isEmpty() ? u"–"_s : record.providerReference);
    for (const ExtraCharge& charge : record.extraCharges)
        lines << tr("Extra charge of %1.").arg(extraChargeText(charge));
    m_case->setText(
        (isCompleted ? tr("Charged twice (case %1)") : tr("Charged after failure (case %1)")).arg(leading.id),
        lines.join(u' '));
}

void PaymentInspector::showSummary(const PaymentRecord& record)
{
    if (record.stages)
        m_diagram->setChain(statusChainOf(record));
    else
        m_diagram->setWay(wayOf(record));
    const std::int64_t now = m_session->serverNowUs();
    m_facts->setFacts(factsOf(record, now));
    m_metadata->setPairs(record.metadata);
    m_notes->setNotes(record.notes);
    m_customer->setRecord(record);
    m_timeline->setEvents(timelineOf(record, TimelineKind::Summary));
    m_reservation->setReservation(record.reservation, record.currency, record.exponent, now);
    const bool written = !record.entries.isEmpty();
    m_laterEntries->setEntries(entryLines(record.laterEntries, true), tr("refunds and adjustments"));
    m_laterEntries->setVisible(!record.laterEntries.isEmpty());
    m_entries->setEntries(entryLines(written ? record.entries : record.wouldWrite, false),
                          written               ? QString()
                          : isEnd(record.state) ? tr("none posted")
                                                : tr("none posted; if charged:"));
}

void PaymentInspector::showRequest(const PaymentRecord& record)
{
    clearColumn(m_requestColumn);
    m_requestColumn->addWidget(blockTitle(tr("Merchant's request")));
    auto* facts = new FactsList;
    facts->setFacts(requestFactsOf(record));
    m_requestColumn->addWidget(facts);
    if (record.stored && !record.stored->responseBody.isEmpty()) {
        m_requestColumn->addWidget(blockTitle(tr("Stored response, returned for every retry")));
        m_requestColumn->addWidget(bodyBlock(record.stored->responseBody, tr("Stored response")));
    }
}

void PaymentInspector::showAttempts(const PaymentRecord& record)
{
    clearColumn(m_attemptsColumn);
    if (record.attempts.isEmpty())
        m_attemptsColumn->addWidget(
            new Label(tr("No request has been sent to a provider."), Face::Second, QFont::Normal, Ink::Second));
    for (const Attempt& attempt : record.attempts) {
        const QString step = attempt.step.isEmpty() ? QString() : stepName(attempt.step) + u" · "_s;
        m_attemptsColumn->addWidget(
            blockTitle(step + tr("Attempt %1 · %2").arg(attempt.number).arg(attemptOutcome(attempt))));
        auto* facts = new FactsList;
        QVector<Fact> lines{{tr("Provider"), attempt.provider}, {tr("Started"), formatter().full(attempt.startedUs)}};
        if (attempt.endedUs > 0)
            lines << Fact{tr("Duration"), formatter().duration(attempt.endedUs - attempt.startedUs)};
        lines << Fact{tr("Send deadline"), formatter().full(attempt.sendBeforeUs)};
        facts->setFacts(lines);
        m_attemptsColumn->addWidget(facts);
        for (const auto& [body, name] :
             {std::pair(attempt.requestBody, tr("Request body")), std::pair(attempt.answerBody, tr("Response body"))}) {
            if (body.isEmpty())
                continue;
            m_attemptsColumn->addWidget(new Label(name, Face::Second, QFont::Normal, Ink::Third));
            m_attemptsColumn->addWidget(bodyBlock(body, name));
        }
        if (attempt.requestBody.isEmpty())
            m_attemptsColumn->addWidget(new Label(tr("Your role cannot view request and response bodies."),
                                                  Face::Second, QFont::Normal, Ink::Second));
    }
}

void PaymentInspector::showPending(const PaymentRecord& record)
{
    m_pending->setVisible(record.request.has_value());
    if (!record.request)
        return;
    const actions::RequestHead& request = *record.request;
    m_pending->setText(actions::kindWord(request.kind) + u": "_s + actions::stateWord(request.state),
                       actions::makerLine(request, m_session->serverNowUs()));
}

// What may not be done now stays visible, with the reason; what makes no sense for this state is not there.
void PaymentInspector::showActs()
{
    if (!m_record)
        return;
    const bool completed = m_record->state == PaymentState::Completed,
               unknown = m_record->state == PaymentState::Unknown;
    const bool isHeld = m_record->status() == Shape::Authorized,
               isAwaited = m_record->status() == Shape::AwaitingCustomer;
    m_acts->setOffered(u"capture_payment"_s, isHeld);
    m_acts->setOffered(u"cancel_payment"_s, isHeld || isAwaited);
    m_acts->setOffered(u"customer"_s, !m_record->customer.isEmpty() || m_record->source == u"wallet"_s
                                          || m_record->source == u"top_up"_s);
    m_acts->setOffered(u"reverse_payment"_s, completed);
    m_acts->setOffered(u"resolve_charged"_s, unknown);
    m_acts->setOffered(u"resolve_not_charged"_s, unknown);
    QString why = whyNot(m_session->facts().role, u"operations"_s);
    if (why.isEmpty() && !m_session->state().reads())
        why = tr("Not connected. Requests are unavailable.");
    if (why.isEmpty() && m_record->request)
        why = tr("A request for this payment is already open.");
    m_acts->setOffered(u"record_dispute"_s, completed);
    m_acts->setAllowed(u"record_dispute"_s, why.isEmpty());
    if (why.isEmpty() && completed && m_record->cost.refundableMinor <= 0)
        why = m_record->cost.refundedMinor >= m_record->cost.chargedMinor && m_record->cost.refundedMinor > 0
                  ? tr("The payment is fully refunded.")
                  : tr("Nothing is left to refund.");
    if (why.isEmpty() && isAwaited && m_record->stages && !m_record->stages->isPageCancelable)
        why = tr("This provider cannot cancel an open checkout page. It expires by itself.");
    for (const QString& act : {u"capture_payment"_s, u"cancel_payment"_s, u"reverse_payment"_s, u"resolve_charged"_s,
                               u"resolve_not_charged"_s})
        m_acts->setAllowed(act, why.isEmpty());
    m_acts->setReason(completed || unknown || isHeld || isAwaited ? why : QString());
}

void PaymentInspector::act(const QString& id)
{
    if (id == u"copy"_s)
        return copySummary();
    if (id == u"customer"_s)
        return m_record ? Q_EMIT recordWanted(u"customers"_s, u"payment/"_s + m_record->operationId) : void();
    requestFor(m_wanted, id);
}

void PaymentInspector::requestFor(const QString& operationId, const QString& kind)
{
    if (!m_record || m_record->operationId != operationId || !m_acts->button(kind)->isEnabled())
        return;
    const PaymentRecord& record = *m_record;
    const actions::RequestSubject subject{record.operationId,
                                          record.invoice,
                                          record.merchant,
                                          record.provider,
                                          {record.cost.chargedMinor, record.exponent, record.currency},
                                          record.cost.refundableMinor,
                                          record.accountId,
                                          record.collectionAccountId};
    auto* dialog = new actions::RequestDialog(
        m_session, kind, kind == u"record_dispute"_s ? actions::disputeSubject(subject) : subject, this);
    connect(dialog, &actions::RequestDialog::requested, this, &PaymentInspector::refresh);
    dialog->open();
}

void PaymentInspector::copySummary()
{
    if (m_record)
        QGuiApplication::clipboard()->setText(ticketSummaryOf(*m_record));
}

void PaymentInspector::retranslate()
{
    m_tabs->setTabText(Summary, tr("Summary"));
    m_tabs->setTabText(RequestTab, tr("Request"));
    m_tabs->setTabText(AttemptsTab, tr("Attempts"));
    m_tabs->setTabText(HistoryTab, tr("History"));
    m_tabs->setAccessibleName(tr("Payment tabs"));
    m_acts->button(u"copy"_s)->setText(tr("Copy summary"));
    m_acts->button(u"customer"_s)->setText(tr("Open customer"));
    m_customer->retranslate();
    m_acts->button(u"capture_payment"_s)->setText(tr("Capture…"));
    m_acts->button(u"cancel_payment"_s)->setText(tr("Cancel payment…"));
    m_acts->button(u"reverse_payment"_s)->setText(tr("Request refund…"));
    m_acts->button(u"resolve_charged"_s)->setText(tr("Mark as charged…"));
    m_acts->button(u"resolve_not_charged"_s)->setText(tr("Mark as not charged…"));
    m_acts->button(u"record_dispute"_s)->setText(tr("Record dispute…"));
    m_showRequest->setText(tr("Show"));
    m_openCase->setText(tr("Open case"));
    m_showRaw->setText(m_showRaw->isChecked() ? tr("Hide raw fields") : tr("Show raw fields"));
    m_timeline->setGroups(timelineGroups());
    setAccessibleName(tr("Details panel"));
}

void PaymentInspector::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() != QEvent::LanguageChange)
        return;
    retranslate();
    if (m_record)
        return showRecord(*m_record);
    showNotice(tr("No payment selected."), tr("Select one in the list, or search with Ctrl+K."));
    showLate();
    refresh();
}

// What has changed meanwhile.
void PaymentInspector::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    refresh();
}

void PaymentInspector::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    const Tokens& t = tokensFor(this);
    painter.fillRect(rect(), t.base);
    if (!t.current && m_record)
        drawHatch(painter, QRectF(m_pages->geometry()).translated(m_pages->parentWidget()->pos()), t);
    drawHairline(painter, rect(), Qt::LeftEdge, t.lineStrong);
}

} // namespace tekil::ui::payments
