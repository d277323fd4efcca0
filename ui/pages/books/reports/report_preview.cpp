#include "ui/pages/books/reports/report_preview.h"

#include "ui/toolkit/exports/task_dialog.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>

#include <utility>

namespace tekil::ui::reports {

ReportPreview::ReportPreview(Session* session)
    : m_session(session), m_band(new MessageBand(MessageBand::Kind::Failed)),
      m_hint(new Label({}, Face::Body, QFont::Normal, Ink::Second))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_band);
    column->addWidget(m_hint, 1);
    m_band->hide();
    m_hint->setAlignment(Qt::AlignCenter);
    m_hint->setWordWrap(true);
}

ReportPreview::~ReportPreview()
{
    delete m_table; // before its model
}

// A report can read the whole ledger, which takes longer than the session allows a list.
void ReportPreview::load(const TableExport& table)
{
    clear(tr("Loading…"));
    const auto rows = std::make_shared<Rows>();
    const auto work = [rows,
                       query = table.limitedTo(PreviewModel::kMaxRows + 1)](TaskContext& context) -> Result<void> {
        Result<Rows> read = context.connection().run(query);
        if (!read)
            return read.error();
        *rows = *std::move(read);
        return {};
    };
    m_task = std::make_unique<Task>(*m_session, work);
    connect(m_task.get(), &Task::finished, this, [this, table, rows](const Result<void>& result) {
        m_task.release()->deleteLater();
        clear();
        if (result)
            return showRows(table, *rows);
        m_band->setKind(MessageBand::Kind::Failed);
        m_band->setText(tr("Could not load the report."), taskErrorText(result.error()));
        m_band->show();
    });
    Q_EMIT changed();
}

void ReportPreview::showRows(const TableExport& table, const Rows& rows)
{
    m_model = new PreviewModel(table, rows, this);
    m_table = new RecordTable(table.title);
    m_table->setModel(m_model);
    m_table->setEmptyText({EmptyText::Kind::NothingYet, tr("Nothing to report for these dates."), {}, {}});
    connect(m_table, &RecordTable::currentChanged, this, [this, rows](const QString& id) {
        if (!id.isEmpty() && id.toInt() < rows.size())
            Q_EMIT rowChosen(rows.at(id.toInt()));
    });
    m_hint->hide();
    static_cast<QBoxLayout*>(layout())->addWidget(m_table, 1);
    m_band->setKind(MessageBand::Kind::Quiet);
    m_band->setText(tr("The preview shows the first %1 rows.").arg(formatter().count(PreviewModel::kMaxRows)),
                    tr("Export the report to get all rows and the totals."));
    m_band->setVisible(!m_model->isComplete());
    Q_EMIT changed();
}

void ReportPreview::clear(const QString& hint)
{
    m_task.reset();
    delete std::exchange(m_table, nullptr);
    delete std::exchange(m_model, nullptr);
    m_band->hide();
    m_hint->setText(hint);
    m_hint->show();
    Q_EMIT changed();
}

} // namespace tekil::ui::reports
