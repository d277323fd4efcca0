#include "ui/recovery/refunds_panel.h"

#include "sql_console.h"
#include "ui/db/list_query.h"
#include "ui/db/problem.h"
#include "ui/records/actions/refund_request.h"
#include "ui/records/payments/payment_words.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/tables/record_view.h"
#include "ui/widgets/text/format.h"
#include "ui/widgets/text/moment.h"

#include <QBoxLayout>
#include <QEvent>

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

namespace {

enum Field : int {
    Id,
    Payment,
    Created,
    Minor,
    CurrencyCode,
    Exponent,
    Invoice,
    Merchant,
    Provider,
    Reason,
    HasInquiry,
    Due,
    RequestId,
    Total
};

const QStringList kResolutions{u"resolve_refunded"_s, u"resolve_not_refunded"_s};

QVector<Column> columns()
{
    return {{u"created"_s, RefundsPanel::tr("Age"), ColumnKind::Age, 104},
            {u"amount"_s, RefundsPanel::tr("Amount"), ColumnKind::Money, 96},
            {u"currency"_s, {}, ColumnKind::Currency, 44},
            {u"invoice"_s, RefundsPanel::tr("Invoice"), ColumnKind::Text, 130},
            {u"next"_s, RefundsPanel::tr("Next step"), ColumnKind::Text, 190},
            {u"provider"_s, RefundsPanel::tr("Provider"), ColumnKind::Text, 90},
            {u"why"_s, RefundsPanel::tr("Cause"), ColumnKind::Text, 168},
            {u"merchant"_s, RefundsPanel::tr("Merchant"), ColumnKind::Text, 90},
            {u"refund"_s, RefundsPanel::tr("Refund ID"), ColumnKind::Key, 130}};
}

SnapshotRecord recordOf(const Row& row, std::int64_t nowUs)
{
    QString next = RefundsPanel::tr("Contact the provider");
    if (!row.isNull(RequestId))
        next = RefundsPanel::tr("Resolution requested");
    else if (row.boolean(HasInquiry))
        next = RefundsPanel::tr("Inquiry at %1").arg(momentText(row.int64Or(Due, nowUs), nowUs));
    const Amount amount{row.int64(Minor), static_cast<int>(row.int64(Exponent)), row.text(CurrencyCode)};
    return {row.text(Id),
            {qint64(row.int64(Created)), QVariant::fromValue(amount), amount.currency, row.text(Invoice), next,
             row.text(Provider), payments::reasonInShort(row.text(Reason)), row.text(Merchant), row.text(Id)}};
}

} // namespace

RefundsPanel::RefundsPanel(Session* session, QWidget* parent)
    : QWidget(parent), m_session(session), m_error(new MessageBand(MessageBand::Kind::Failed)),
      m_table(new RecordTable(tr("Unknown refunds"))), m_actions(new ActionBar)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_error);
    column->addWidget(m_table, 1);
    column->addWidget(m_actions);
    m_error->hide();
    m_model = new SnapshotModel(columns, this); // a later child than the table, so it outlives it
    m_table->setModel(m_model);
    for (const QString& kind : kResolutions)
        m_actions->add(kind, {});
    m_actions->add(u"request"_s, {});
    const auto select = [this](bool activated) {
        updateActions();
        if (const Row* row = selected())
            Q_EMIT paymentSelected(row->text(Payment), activated);
    };
    connect(m_table, &RecordTable::currentChanged, this, [select] { select(false); });
    connect(m_table, &RecordTable::activated, this, [select] { select(true); });
    connect(m_actions, &ActionBar::triggered, this, &RefundsPanel::trigger);
    connect(session, &Session::stateChanged, this, &RefundsPanel::updateActions);
    showRows();
}

void RefundsPanel::refresh()
{
    m_session->cancel(m_request);
    m_request = m_session->ask(Lane::Read, {statement(sql::console::recovery::refunds)}, this,
                               [this](const Answer& answer) {
                                   m_error->setVisible(answer.failed());
                                   if (answer.failed()) {
                                       const Problem problem = problemOf(*answer.error);
                                       m_error->setText(problem.what, problem.whatToDo);
                                       return;
                                   }
                                   m_rows = answer.rows.front();
                                   showRows();
                                   Q_EMIT refreshed();
                               });
}

void RefundsPanel::tick()
{
    if (m_session->state().reads())
        m_model->setNow(m_session->serverNowUs());
}

int RefundsPanel::count() const
{
    if (!m_rows)
        return -1;
    return m_rows->isEmpty() ? 0 : static_cast<int>(m_rows->front().int64(Total));
}

QString RefundsPanel::status() const
{
    return m_rows ? tr("Refunds shown: %1 of %2").arg(formatter().count(m_rows->size()), formatter().count(count()))
                  : QString();
}

const Row* RefundsPanel::selected() const
{
    if (m_rows)
        for (const Row& row : *m_rows)
            if (row.text(Id) == m_table->currentId())
                return &row;
    return nullptr;
}

void RefundsPanel::showRows()
{
    m_table->mainView()->setAccessibleName(tr("Unknown refunds"));
    m_table->setEmptyText(
        {EmptyText::Kind::AllDone, tr("No Unknown refunds."), tr("Every refund has a known outcome."), {}});
    tick();
    if (m_rows) {
        QVector<SnapshotRecord> records;
        for (const Row& row : std::as_const(*m_rows))
            records << recordOf(row, m_session->serverNowUs());
        m_model->setRecords(records);
    }
    updateActions();
}

void RefundsPanel::updateActions()
{
    const bool isRequested = selected() && !selected()->isNull(RequestId);
    QString obstacle = whyNot(m_session->facts().role, u"operations"_s);
    if (!m_session->state().reads())
        obstacle = tr("Not connected to the database.");
    else if (isRequested)
        obstacle = tr("A request for this refund is already open.");
    else if (obstacle.isEmpty() && !selected())
        obstacle = tr("Select a refund to resolve it.");
    for (const QString& kind : kResolutions) {
        m_actions->button(kind)->setText(actions::refundActionText(kind));
        m_actions->setAllowed(kind, obstacle.isEmpty());
    }
    m_actions->button(u"request"_s)->setText(tr("Show request"));
    m_actions->setOffered(u"request"_s, isRequested);
    m_actions->setReason(obstacle);
}

void RefundsPanel::trigger(const QString& action)
{
    const Row* row = selected();
    if (!row)
        return;
    if (action == u"request"_s)
        return Q_EMIT requestWanted(row->text(RequestId));
    auto* dialog = new actions::RequestDialog(
        m_session, action, actions::refundSubject(action, {row->text(Id), row->text(Invoice), row->text(Provider)}),
        this);
    connect(dialog, &actions::RequestDialog::requested, this, &RefundsPanel::refresh);
    dialog->open();
}

void RefundsPanel::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange)
        showRows();
}

} // namespace tekil::ui::recovery
