#include "ui/records/history/key_history_view.h"

#include "sql_console.h"
#include "ui/records/history/balance_bars.h"
#include "ui/records/history/charge_answer.h"
#include "ui/records/history/step_details.h"
#include "ui/records/payments/payment_words.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/lists/record_pane.h"

#include <QBoxLayout>
#include <QPainter>
#include <QScrollArea>

namespace tekil::ui::history {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kSideFrom = 900, kSideColumn = 312;

} // namespace

KeyHistoryView::KeyHistoryView(Session& session, QWidget* parent)
    : QWidget(parent), m_session(&session), m_answer(new MessageBand(MessageBand::Kind::Quiet)),
      m_diagram(new SequenceDiagram), m_split(new QBoxLayout(QBoxLayout::TopToBottom)), m_money(new QWidget),
      m_moneyTitle(new Label({}, Face::Body, QFont::Bold)), m_bars(new BalanceBars), m_entries(new EntriesBlock),
      m_details(new StepDetails)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_answer);
    column->addLayout(m_split, 1);
    m_side = RecordPane::scrolled(buildSide());
    m_split->setSpacing(1);
    m_split->addWidget(m_diagram, 3);
    m_split->addWidget(m_side, 2);
    m_answer->setProminent();
    m_answer->hide();
    connect(m_diagram, &SequenceDiagram::stepChosen, this, &KeyHistoryView::showStep);
    connect(m_session, &Session::changed, this, &KeyHistoryView::readFollowed);
    arrange();
}

QWidget* KeyHistoryView::buildSide()
{
    auto* money = new QVBoxLayout(m_money);
    money->setContentsMargins(0, 0, 0, px(12));
    money->setSpacing(px(6));
    money->addWidget(m_moneyTitle);
    money->addWidget(m_bars);
    money->addWidget(m_entries);
    auto* side = new QWidget;
    auto* column = new QVBoxLayout(side);
    column->setContentsMargins(px(16), px(12), px(16), px(12));
    column->addWidget(m_money);
    column->addWidget(m_details);
    column->addStretch(1);
    return side;
}

void KeyHistoryView::follow(const QString& operationId)
{
    m_diagram->setFollowsEnd(true);
    if (std::exchange(m_followed, operationId) != operationId)
        setRecord({});
    readFollowed();
}

void KeyHistoryView::readFollowed()
{
    if (m_followed.isEmpty() || !isVisible() || !m_session->state().reads())
        return;
    m_session->cancel(m_request);
    m_request = m_session->ask(Lane::Inspector, payments::recordQueries(m_followed), this, [this](const Answer& got) {
        const std::optional<payments::PaymentRecord> read = got.failed() ? std::nullopt : payments::recordOf(got);
        if (read && read->operationId == m_followed && *read != m_record)
            setRecord(*read);
    });
}

void KeyHistoryView::setRecord(const payments::PaymentRecord& record)
{
    if (record.operationId != m_record.operationId) {
        m_session->cancel(m_contextRequest);
        m_contextOf.clear();
        m_similarInvoice.clear();
        m_balances.clear();
        m_diagram->selectionModel()->clear();
        m_diagram->setSteps({});
    }
    m_record = record;
    showRecord();
    readContext();
}

// The customer's other payments and the account's earlier balances cost more than the record, and change only with its
// status. So they are read after it, and only while they can be seen.
void KeyHistoryView::readContext()
{
    const QString wanted = m_record.operationId + m_record.shownStatus;
    if (wanted == m_contextOf || !isVisible() || !m_session->state().reads())
        return;
    m_contextOf = wanted;
    m_session->cancel(m_contextRequest);
    QVector<Query> queries;
    for (const sql::Statement& one : {sql::console::records::similar, sql::console::records::balances})
        queries << statement(one, {{u":operation_id"_s, m_record.operationId}});
    m_contextRequest = m_session->ask(Lane::Inspector, queries, this, [this](const Answer& got) {
        if (got.failed())
            return m_contextOf.clear(); // the next change tries again
        m_similarInvoice = got.rows.front().isEmpty() ? QString() : got.rows.front().front().text(0);
        m_balances = got.rows.back();
        showAnswer();
    });
}

void KeyHistoryView::showRecord()
{
    m_steps = stepsOf(m_record);
    const bool hasProvider = !m_record.provider.isEmpty();
    m_diagram->setParties(tr("Merchant %1").arg(m_record.merchant).trimmed(),
                          hasProvider ? tr("Provider %1").arg(m_record.provider) : QString());
    m_diagram->setSteps(QVector<SequenceStep>(m_steps.begin(), m_steps.end()));
    m_entries->setEntries(payments::entryLines(m_record.entries, !m_record.isPayment()),
                          m_record.entries.isEmpty() ? tr("none posted") : QString());
    showAnswer();
    showStep();
}

void KeyHistoryView::showAnswer()
{
    m_moneyTitle->setText(tr("Money on account %1").arg(m_record.accountId));
    m_moneyTitle->setVisible(!m_balances.isEmpty());
    m_bars->setBalances(m_record, m_balances);
    m_answer->setVisible(!m_record.operationId.isEmpty());
    if (m_record.operationId.isEmpty())
        return;
    const ChargeAnswer answer = chargeAnswerOf(m_record, m_similarInvoice, m_session->serverNowUs());
    m_answer->setKind(answer.kind);
    m_answer->setText(answer.sentence, answer.story);
}

void KeyHistoryView::showStep()
{
    const int row = m_diagram->currentIndex().row();
    m_details->setStep(m_record, row >= 0 && row < m_steps.size() ? &m_steps.at(row) : nullptr);
    arrange();
}

// Without room for the side, only the selected step is shown, below the diagram.
void KeyHistoryView::arrange()
{
    m_split->setDirection(m_isWide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_side->setMinimumWidth(m_isWide ? px(kSideColumn) : 0);
    m_side->setMaximumWidth(m_isWide ? std::max(px(kSideColumn), width() / 4) : QWIDGETSIZE_MAX);
    m_side->setVisible(m_isWide || m_diagram->currentIndex().isValid());
    m_money->setVisible(m_isWide && !m_record.operationId.isEmpty());
    update();
}

void KeyHistoryView::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    m_isWide = width() >= px(kSideFrom);
    arrange();
}

void KeyHistoryView::showEvent(QShowEvent* event)
{
    QWidget::showEvent(event);
    readFollowed();
    readContext();
}

void KeyHistoryView::paintEvent(QPaintEvent*)
{
    if (m_side->isHidden())
        return;
    QPainter painter(this);
    drawHairline(painter, m_side->geometry().adjusted(m_isWide ? -1 : 0, m_isWide ? 0 : -1, 0, 0),
                 m_isWide ? Qt::LeftEdge : Qt::TopEdge, tokensFor(this).line);
}

} // namespace tekil::ui::history
