// Keeps what it shows until the next answer is there, and rebuilds only what changed.
#include "ui/records/payments/payment_inspector.h"

#include "core/base/uuid.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/operation/link_list.h"
#include "ui/records/operation/record_summary.h"
#include "ui/records/payments/payment_timeline.h"
#include "ui/records/payments/payment_words.h"
#include "ui/records/payments/stage_words.h"
#include "ui/widgets/inputs/count_tabs.h"
#include "ui/widgets/panels/facts_list.h"
#include "ui/widgets/panels/inspector_header.h"
#include "ui/widgets/panels/message_band.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QJsonDocument>
#include <QPlainTextEdit>
#include <QScrollArea>
#include <QShortcut>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

enum Tab : int { Summary, RequestTab, AttemptsTab, HistoryTab };

constexpr std::chrono::milliseconds kLate{150}; // shorter, and a word in between would only flicker

// Text exactly as it was sent or came back; JSON indented where it is JSON.
QWidget* bodyBlock(const QString& text, const QString& name)
{
    QJsonParseError error{};
    const QJsonDocument json = QJsonDocument::fromJson(text.toUtf8(), &error);
    const bool isObject = error.error == QJsonParseError::NoError && json.isObject();
    auto* view = new QPlainTextEdit(isObject ? QString::fromUtf8(json.toJson()).trimmed()
                                             : QString(text).replace(u'&', u"\n&"_s)); // a form's fields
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

// The case that the band shows: that of an extra charge, else the newest.
std::int64_t leadingCase(const PaymentRecord& record)
{
    const auto due = std::ranges::find(record.extraCharges, ExtraCharge::Status::Due, &ExtraCharge::status);
    return due != record.extraCharges.end() ? due->caseId
           : !record.extraCharges.isEmpty() ? record.extraCharges.back().caseId
                                            : record.cases.front().id;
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
      m_pages(new QStackedWidget), m_summary(new RecordSummary(session->facts().role == u"support"_s)),
      m_requestColumn(new QVBoxLayout), m_attemptsColumn(new QVBoxLayout), m_history(new Timeline),
      m_acts(new RecordActions(session, m_record)), m_case(new MessageBand(MessageBand::Kind::Warning)),
      m_invoice(new MessageBand(MessageBand::Kind::Quiet)), m_result(new MessageBand(MessageBand::Kind::Quiet)),
      m_openCase(m_case->addButton({}, Button::Weight::Quiet)),
      m_openOther(m_invoice->addButton({}, Button::Weight::Quiet)), m_showRaw(new Button({})), m_expand(new Button({}))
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
    connectParts();
    retranslate();
    showNotice(tr("Nothing selected."), tr("Select one in the list, or search with Ctrl+K."));
    onStateChanged();
}

void PaymentInspector::connectParts()
{
    connect(m_tabs, &QTabBar::currentChanged, m_pages, &QStackedWidget::setCurrentIndex);
    connect(m_header, &InspectorHeader::copyRequested, this, &PaymentInspector::copySummary);
    connect(m_header, &InspectorHeader::closeRequested, this, &PaymentInspector::closeRequested);
    connect(m_header, &InspectorHeader::openRequested, this, [this] { openInWindow(m_wanted); });
    connect(m_expand, &Button::clicked, this, [this] { Q_EMIT recordWanted(u"record"_s, m_wanted); });
    connect(m_summary, &RecordSummary::recordWanted, this, &DetailView::recordWanted);
    connect(m_acts, &RecordActions::recordWanted, this, &DetailView::recordWanted);
    connect(m_acts, &RecordActions::copyWanted, this, &PaymentInspector::copySummary);
    connect(m_acts, &RecordActions::requested, this, &PaymentInspector::refresh);
    connect(m_acts, &RecordActions::finished, this, [this](const ActMessage& message) {
        m_result->showResult(message.kind, message.sentence, message.whatToDo);
        refresh();
    });
    connect(m_openOther, &Button::clicked, this, [this] {
        if (m_record && m_record->invoicePayment)
            Q_EMIT recordWanted(u"record"_s, m_record->invoicePayment->operationId);
    });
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
}

void PaymentInspector::openInWindow(const QString& operationId)
{
    auto* window = new PaymentInspector(m_session);
    connect(window, &DetailView::recordWanted, this, &DetailView::recordWanted);
    connect(window, &DetailView::listWanted, this, &DetailView::listWanted);
    window->setWindowFlag(Qt::Window);
    window->setAttribute(Qt::WA_DeleteOnClose);
    window->setWindowTitle(tr("Record %1").arg(operationId));
    window->resize(px(520), px(760));
    window->setStandalone();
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

void PaymentInspector::build()
{
    QVBoxLayout* column = body();
    column->addWidget(m_header);
    for (QWidget* band : std::initializer_list<QWidget*>{m_failure, m_pending, m_case, m_invoice}) {
        column->addWidget(band);
        band->hide();
    }
    auto* tabsRow = new QHBoxLayout;
    tabsRow->setContentsMargins(px(6), 0, px(6), 0);
    tabsRow->addWidget(m_tabs, 1);
    m_expand->setWeight(Button::Weight::Quiet);
    tabsRow->addWidget(m_expand);
    column->addLayout(tabsRow);
    for (const QString& unnamed : {QString(), QString(), QString(), QString()})
        m_tabs->add(unnamed);
    m_pages->addWidget(scrolled(m_summary));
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
    column->addWidget(m_result);
    m_result->hide();
    column->addWidget(m_acts);
}

// Of the record in sight: a hidden inspector's keys do nothing.
void PaymentInspector::addKeys()
{
    for (const auto& [keys, kind] :
         {std::pair(u"Ctrl+Shift+R"_s, u"reverse_payment"_s), std::pair(u"Ctrl+Shift+L"_s, u"resolve_not_charged"_s)}) {
        auto* shortcut = new QShortcut(QKeySequence(keys), this);
        connect(shortcut, &QShortcut::activated, this, [this, act = kind] { m_acts->run(act); });
    }
}

void PaymentInspector::setStandalone()
{
    m_header->setInOwnWindow(true);
    m_expand->hide();
}

void PaymentInspector::open(const QString& operationId)
{
    const QString id = operationId.section(u'/', -1);
    if (id == m_wanted && m_record)
        return;
    m_wanted = id;
    m_result->hide();
    scrollToTop(this);
    m_record.reset(); // what is still in sight for a moment is another record: no act and no copy is of it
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
    if (!Uuid::fromText(m_wanted.toStdString()))
        showNotice(tr("No record has this ID."), m_wanted);
    else if (m_session->state().reads())
        showNotice(tr("Loading the record…"), m_wanted);
    else
        showNotice(tr("Could not load the record."), tr("It will load when the database responds."));
}

void PaymentInspector::refresh()
{
    if (!Uuid::fromText(m_wanted.toStdString()) || !m_session->state().reads())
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
        return showNotice(tr("No record has this ID."), operationId);
    }
    m_summary->links()->setRows(linksOf(got));
    if (m_record == read)
        return;
    m_record = std::move(read);
    showRecord(*m_record);
    Q_EMIT changed();
}

void PaymentInspector::onStateChanged()
{
    const ConnectionState& state = m_session->state();
    setCurrent(this, state.reads() || state.kind == ConnectionState::Kind::Connecting);
    m_acts->showRecord();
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
    if (const std::int64_t due = cost.isDisputed                       ? cost.evidenceDueUs
                                 : m_record->merchantStatus == u"open" ? m_record->deadlineUs
                                                                       : 0;
        current && due != 0)
        return tr("evidence due %1").arg(formatter().date(due));
    if (current && !cost.isDisputed && (cost.hasUnrefundedExtra() || cost.chargedBackMinor > 0))
        return tr("net paid %1").arg(money(cost.netMinor));
    if (current && !cost.isDisputed && cost.refundedMinor > 0)
        return money(cost.refundedMinor);
    const QString age
        = m_record->completedUs != 0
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
    QStringList names{record.type, record.merchant, record.isPayment() ? sourceText(record) : record.provider};
    names.removeAll(QString());
    m_header->setHead({statusWord(record.shownStatus), ageText(), operationTitle(record.kind, record.invoice),
                       names.join(u" · "_s), record.amount(), record.operationId, record.request.has_value()});
    showPending(record);
    m_acts->showRecord();
    showInvoice(record);
    m_summary->setRecord(record, m_session->serverNowUs());
    showRequest(record);
    showAttempts(record);
    showCase(record);
    showHistory(record);
    m_tabs->setCount(AttemptsTab, static_cast<int>(record.attempts.size()));
    m_tabs->setShown(RequestTab, !record.key.isEmpty());
    m_tabs->setShown(AttemptsTab, record.kind != u"dispute" && record.kind != u"transfer");
    m_tabs->setShown(HistoryTab, record.kind != u"dispute");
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

void PaymentInspector::showInvoice(const PaymentRecord& record)
{
    m_invoice->setVisible(record.invoicePayment.has_value());
    if (const std::optional<Operation>& other = record.invoicePayment)
        m_invoice->setText(
            other->merchantStatus == u"Completed" ? tr("Another payment paid this invoice.")
                                                  : tr("Another payment for this invoice is open."),
            QStringList{statusWord(other->shownStatus).word, amountText(other->amount()), timeText(other->createdUs)}
                .join(u" · "_s));
}

void PaymentInspector::showRequest(const PaymentRecord& record)
{
    clearLayout(m_requestColumn);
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
    clearLayout(m_attemptsColumn);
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
    m_tabs->setAccessibleName(tr("Record tabs"));
    m_expand->setText(tr("Full page"));
    m_openOther->setText(tr("Open payment"));
    m_result->hide();
    m_showRequest->setText(tr("Show"));
    m_openCase->setText(tr("Open case"));
    m_showRaw->setText(m_showRaw->isChecked() ? tr("Hide raw fields") : tr("Show raw fields"));
    setAccessibleName(tr("Details panel"));
}

void PaymentInspector::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() != QEvent::LanguageChange)
        return;
    retranslate();
    refresh(); // the links are worded as they are read
    if (m_record)
        return showRecord(*m_record);
    showNotice(tr("Nothing selected."), tr("Select one in the list, or search with Ctrl+K."));
    showLate();
}

// What has changed meanwhile.
void PaymentInspector::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    if (!m_late.isActive()) // else open() is reading it
        refresh();
}

} // namespace tekil::ui::payments
