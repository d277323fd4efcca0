// Keeps what it shows until the next answer is there, and rebuilds only what changed.
#include "ui/records/payments/payment_inspector.h"

#include "core/base/uuid.h"
#include "ui/records/actions/action_words.h"
#include "ui/records/cases/case_kinds.h"
#include "ui/records/history/key_history_view.h"
#include "ui/records/history/step_details.h"
#include "ui/records/operation/link_list.h"
#include "ui/records/operation/record_summary.h"
#include "ui/records/payments/customer_words.h"
#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/panels/inspector_header.h"
#include "ui/toolkit/widgets/panels/message_band.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QClipboard>
#include <QEvent>
#include <QGuiApplication>
#include <QScrollArea>
#include <QShortcut>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

enum Tab : int { HistoryTab, Summary, RequestTab };

constexpr std::chrono::milliseconds kLate{150}; // shorter, and a word in between would only flicker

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
      m_showRequest(m_pending->addButton(tr("Show"), Button::Weight::Quiet)), m_tabs(new CountTabs),
      m_pages(new QStackedWidget), m_summary(new RecordSummary(session->facts().role == u"support"_s)),
      m_requestColumn(new QVBoxLayout), m_history(new history::KeyHistoryView(*session)),
      m_identifiers(new Label({}, Face::Mono, QFont::Normal, Ink::Second)),
      m_acts(new RecordActions(session, m_record)), m_case(new MessageBand(MessageBand::Kind::Warning)),
      m_invoice(new MessageBand(MessageBand::Kind::Quiet)), m_result(new MessageBand(MessageBand::Kind::Quiet)),
      m_openCase(m_case->addButton(tr("Open case"), Button::Weight::Quiet)),
      m_openOther(m_invoice->addButton(tr("Open payment"), Button::Weight::Quiet)),
      m_copyMessage(new Button(tr("Copy message"))), m_expand(new Button(tr("Full page")))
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
    m_tabs->setTabText(Summary, tr("Summary"));
    m_tabs->setTabText(RequestTab, tr("Request"));
    m_tabs->setTabText(HistoryTab, tr("Key history"));
    m_tabs->setAccessibleName(tr("Record tabs"));
    setAccessibleName(tr("Details panel"));
    m_result->hide();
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
            Q_EMIT recordWanted(u"inbox"_s, u"case/%1"_s.arg(leadingCase(*m_record)));
    });
    connect(m_copyMessage, &Button::clicked, this, [this] {
        if (m_record)
            QGuiApplication::clipboard()->setText(customerSentence(*m_record, formatter().language()));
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
    m_identifiers->setElided(true);
    m_identifiers->setSelectable();
    m_identifiers->setContentsMargins(px(8), 0, px(8), 0);
    tabsRow->addWidget(m_identifiers);
    for (Button* button : {m_copyMessage, m_expand}) {
        button->setWeight(Button::Weight::Quiet);
        tabsRow->addWidget(button);
    }
    m_identifiers->hide();
    m_copyMessage->hide();
    column->addLayout(tabsRow);
    auto* request = new QWidget;
    auto* padded = new QVBoxLayout(request);
    padded->setContentsMargins(px(16), px(12), px(16), px(12));
    m_requestColumn->setSpacing(px(8));
    padded->addLayout(m_requestColumn);
    padded->addStretch(1);
    for (QWidget* page : QWidgetList{m_history, scrolled(m_summary), scrolled(request)}) {
        m_tabs->add({});
        m_pages->addWidget(page);
    }
    m_tabs->setCurrentIndex(Summary);
    m_pages->setCurrentIndex(Summary);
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

void PaymentInspector::setFullPage()
{
    m_isFullPage = true;
    setStandalone();
    m_header->setOneLine();
    m_identifiers->show();
    showKeyHistory();
}

void PaymentInspector::showKeyHistory()
{
    m_tabs->setCurrentIndex(HistoryTab);
}

void PaymentInspector::open(const QString& operationId)
{
    const QString id = operationId.section(u'/', -1);
    if (id == m_wanted && m_record)
        return;
    m_wanted = id;
    m_result->hide();
    m_acts->closeMenus();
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
    showCase(record);
    m_history->setRecord(record);
    m_identifiers->setText(record.key.isEmpty() ? tr("ID %1").arg(record.operationId)
                                                : tr("Key %1 · ID %2").arg(record.key, record.operationId));
    m_copyMessage->setVisible(m_isFullPage && record.isPayment());
    m_tabs->setShown(RequestTab, !record.key.isEmpty());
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
        m_requestColumn->addWidget(history::bodyBlock(record.stored->responseBody, tr("Stored response")));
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

// What has changed meanwhile.
void PaymentInspector::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    if (!m_late.isActive()) // else open() is reading it
        refresh();
}

} // namespace tekil::ui::payments
