#include "ui/records/actions/bulk_view.h"

#include "sql_console.h"
#include "ui/records/actions/provider_evidence.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/panels/facts_list.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QJsonDocument>
#include <QProgressBar>

namespace tekil::ui::actions {

using namespace Qt::Literals::StringLiterals;

BulkView::BulkView(Session* session)
    : m_session(session), m_totals(new FactsList), m_summary(new Label({}, Face::Body, QFont::DemiBold)),
      m_remark(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_progress(new QProgressBar),
      m_model(new SnapshotModel(bulkColumns, this)), m_table(new RecordTable({})), m_include(new Button({}))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(px(8));
    m_summary->setWordWrap(true);
    m_remark->setWordWrap(true);
    m_progress->setTextVisible(false);
    m_progress->setFixedHeight(px(8));
    m_table->setModel(m_model);
    m_table->setMinimumHeight(px(200));
    column->addWidget(m_totals);
    column->addWidget(m_summary);
    column->addWidget(m_progress);
    column->addWidget(m_table, 1);
    auto* selected = new QHBoxLayout;
    selected->addWidget(m_remark, 1);
    selected->addWidget(m_include, 0, Qt::AlignTop);
    column->addLayout(selected);
    connect(m_include, &Button::clicked, this, [this] {
        QStringList& ids = m_optional.contains(m_table->currentId()) ? m_chosen : m_excluded;
        if (!ids.removeOne(m_table->currentId()))
            ids << m_table->currentId();
        Q_EMIT choiceChanged();
    });
    connect(m_table, &RecordTable::currentChanged, this, &BulkView::showRemark);
    connect(m_table, &RecordTable::activated, this,
            [this](const QString& id) { Q_EMIT recordWanted(u"record"_s, id); });
    showItems();
}

void BulkView::showPreview(const QJsonObject& preview)
{
    m_bulk = preview[u"bulk"_s].toObject();
    m_items = preview[u"items"_s].toArray();
    showItems();
}

void BulkView::follow(const RequestHead& head)
{
    constexpr qint64 kRunningMs = 900, kPendingMs = 15'000;
    const bool isSame = head.id == m_head.id && head.version == m_head.version;
    const bool isRunning = head.state == RequestState::Executing || !m_error.isEmpty();
    const bool isDue = m_request == 0 && m_sinceRead.isValid()
                       && (isRunning ? m_sinceRead.hasExpired(kRunningMs)
                                     : waitsForDecision(head.state) && m_sinceRead.hasExpired(kPendingMs));
    if (!m_session->state().reads() || (isSame && !isDue))
        return;
    if (head.id != m_head.id) {
        m_items = {};
        m_readId.clear();
    }
    m_head = head;
    m_bulk = head.about;
    if (!hasRead(head.id))
        showItems();
    m_session->cancel(m_request);
    m_request = m_session->ask(Lane::Inspector,
                               {statement(sql::console::actions::items, {{u":request_id"_s, head.id}})}, this,
                               [this, id = head.id](const Answer& answer) { take(id, answer); });
}

void BulkView::take(const QString& requestId, const Answer& answer)
{
    m_request = 0;
    m_sinceRead.start();
    m_error = answer.failed() ? problemOf(*answer.error).what : QString();
    if (!answer.failed()) {
        m_items = QJsonDocument::fromJson(answer.rows.front().front().text(0).toUtf8()).array();
        m_readId = requestId;
    }
    showItems();
    Q_EMIT itemsRead();
}

QString BulkView::summary() const
{
    return m_summary->text();
}

void BulkView::showItems()
{
    const BulkItems items = bulkItemsOf(m_items);
    m_current = items.current;
    m_optional = m_head.id.isEmpty() ? items.optional : QStringList();
    QVector<Fact> totals;
    const QJsonArray currencies = bulkTotals(m_items.isEmpty() ? m_bulk : m_current);
    for (const QJsonValue total : currencies)
        totals << Fact{
            tr("Total in %1", "a currency").arg(total[u"currency"_s].toString()),
            moneyIn(total.toObject()) + u" · "_s
                + bulkCountText({{u"payments"_s, total[u"payments"_s]}, {u"isMixed"_s, m_bulk.value(u"isMixed"_s)}}),
            true};
    m_totals->setFacts(totals);

    const int all = items.waiting + items.applied + items.skipped, done = items.applied + items.skipped;
    const bool isRunning = m_head.state == RequestState::Executing;
    QStringList lines{m_error};
    if (isRunning || done > 0)
        lines << tr("Resolved: %1 of %2. Skipped: %3.")
                     .arg(formatter().count(items.applied), formatter().count(all), formatter().count(items.skipped));
    if (items.conflicts > 0)
        lines
            << tr("Included despite contrary evidence, and listed first: %1.").arg(formatter().count(items.conflicts));
    else if (all > 0 && items.contradicted == 0)
        lines << tr("No contrary evidence.");
    if (items.changed > 0)
        lines << tr("Changed since the request, and no longer included: %1.").arg(formatter().count(items.changed));
    if (items.leftOut > 0)
        lines << tr("Left out: %1.").arg(formatter().count(items.leftOut));
    if (items.contradicted > 0)
        lines << tr("With contrary evidence: %1.").arg(formatter().count(items.contradicted));
    m_summary->setText(lines.join(u' ').trimmed());
    m_progress->setVisible(isRunning);
    m_progress->setRange(0, std::max(all, 1));
    m_progress->setValue(done);
    m_progress->setAccessibleName(tr("Progress"));
    m_table->mainView()->setAccessibleName(tr("Payments of this request"));
    m_table->setEmptyText({EmptyText::Kind::NothingYet, tr("Loading the payments."), {}, {}});
    m_model->setRecords(items.records);
    if (m_table->currentId().isEmpty() && !items.optional.isEmpty())
        m_table->select(items.records.front().id);
    showRemark();
}

// The column is too narrow for several lines of evidence.
void BulkView::showRemark()
{
    const int row = m_model->rowOf(m_table->currentId());
    m_remark->setText(row < 0 ? QString() : m_model->raw(row, m_model->columnOf(u"remark"_s)).toString());
    const bool isIncluded = row >= 0 && m_model->raw(row, 0).value<StateWord>().code == u"waiting";
    const bool isOptional = m_optional.contains(m_table->currentId());
    m_include->setVisible(m_head.id.isEmpty()
                          && (isIncluded || isOptional || m_excluded.contains(m_table->currentId())));
    m_include->setText(isIncluded ? tr("Leave out") : isOptional ? tr("Include anyway") : tr("Include"));
}

} // namespace tekil::ui::actions
