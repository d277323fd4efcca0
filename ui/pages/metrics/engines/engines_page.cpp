#include "ui/pages/metrics/engines/engines_page.h"

#include "sql_console.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/tables/record_view.h"

#include <QBoxLayout>

namespace tekil::ui::engine {

EnginesPage::EnginesPage(Session* session, QWidget* parent) : PolledPage(session, parent)
{
    body()->addWidget(addSection(instanceColumns), 1);
    auto* left = new QVBoxLayout;
    left->setSpacing(0);
    left->addWidget(addSection(breakerColumns), 1);
    left->addWidget(addSection(transactionColumns), 1);
    auto* lower = new QHBoxLayout;
    lower->setSpacing(px(16));
    lower->addLayout(left, 1);
    lower->addWidget(addSection(sizeColumns), 1);
    body()->addLayout(lower, 2);
    connect(&m_probe, &ReadinessProbe::changed, this, &EnginesPage::present);
}

QStringList EnginesPage::titles() const
{
    return {tr("Instances in the last 24 hours"), tr("Circuit breakers"), tr("Lock waits and long transactions"),
            tr("Tables and indexes")};
}

QWidget* EnginesPage::addSection(SnapshotModel::MakeColumns columns)
{
    auto* table = new RecordTable(titles().at(m_sections.size()));
    const Section section{new Label({}, Face::Body, QFont::Bold),
                          new Label({}, Face::Second, QFont::Normal, Ink::Second), table,
                          new SnapshotModel(columns, table)};
    m_sections << section;
    table->setModel(section.model);
    section.summary->setElided(true);
    auto* heading = new QHBoxLayout;
    heading->setContentsMargins(px(16), px(8), px(16), px(6));
    heading->setSpacing(px(12));
    heading->addWidget(section.title);
    heading->addWidget(section.summary, 1);
    auto* widget = new QWidget;
    auto* column = new QVBoxLayout(widget);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addLayout(heading);
    column->addWidget(table, 1);
    return widget;
}

void EnginesPage::focusContent()
{
    table(Instances)->mainView()->setFocus();
}

PolledPage::Read EnginesPage::nextRead()
{
    namespace queries = sql::console::engines;
    return {{statement(queries::instances), statement(queries::breakers), statement(queries::transactions),
             statement(queries::tables), statement(queries::sampled)},
            [this](const QVector<Rows>& rows) {
                m_rows = rows;
                for (const Row& row : rows.at(Instances))
                    probeInstance(row, m_probe);
            }};
}

void EnginesPage::fill(Part part, const QString& whenEmpty, const std::function<SnapshotRecord(const Row&)>& recordOf)
{
    QVector<SnapshotRecord> records;
    for (const Row& row : m_rows.at(part))
        records << recordOf(row);
    const Section& section = m_sections.at(part);
    section.table->setEmptyText({EmptyText::Kind::NothingYet, whenEmpty, {}, {}});
    section.model->setNow(readAtUs());
    section.model->setRecords(records);
}

void EnginesPage::present()
{
    for (qsizetype i = 0; i < m_sections.size(); ++i)
        m_sections.at(i).title->setText(titles().at(i));
    if (m_rows.isEmpty())
        return;
    const bool sampled = m_rows.last().front().boolean(0);
    const QString notSampled = tr("No engine is collecting metrics.");
    fill(Instances, tr("No engine has run in the last 24 hours."),
         [this](const Row& row) { return instanceRecord(row, m_probe, readAtUs()); });
    fill(Breakers, tr("No running engine has called a provider."), breakerRecord);
    fill(Transactions, sampled ? tr("No lock waits or long transactions.") : notSampled, transactionRecord);
    fill(Sizes, notSampled, sizeRecord);
    m_sections.at(Transactions).summary->setText(transactionSummary(m_rows.at(Transactions), readAtUs()));
    m_sections.at(Sizes).summary->setText(sampled ? sizeSummary(m_rows.at(Sizes), readAtUs()) : notSampled);
}

} // namespace tekil::ui::engine
