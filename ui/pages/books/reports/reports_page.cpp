#include "ui/pages/books/reports/reports_page.h"

#include "ui/toolkit/exports/export_dialog.h"
#include "ui/toolkit/exports/task_dialog.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QLineEdit>

namespace tekil::ui::reports {

using namespace Qt::Literals::StringLiterals;

ReportsPage::ReportsPage(Session* session)
    : m_session(session), m_header(this), m_choice(new QComboBox), m_form(new ReportForm(session)),
      m_actions(new ActionBar), m_band(new MessageBand(MessageBand::Kind::Failed)),
      m_hint(new Label({}, Face::Body, QFont::Normal, Ink::Second)), m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    for (QWidget* part : QWidgetList{m_header.widget, m_form, m_actions, m_band})
        m_column->addWidget(part);
    m_column->addWidget(m_hint, 1);
    m_header.columns->hide();
    m_header.exportButton->hide();
    m_hint->setAlignment(Qt::AlignCenter);
    m_hint->setWordWrap(true);
    m_header.title->setText(word());
    for (const Report each : kReports)
        m_choice->addItem(titleOf(each));
    m_choice->setAccessibleName(tr("Report"));
    static_cast<QBoxLayout*>(m_form->layout())->insertWidget(0, new FormRow(tr("Report"), m_choice), 0, Qt::AlignTop);
    m_actions->add(u"csv"_s, tr("Export CSV"))->setLineIcon(Icon::Export);
    m_actions->add(u"pdf"_s, tr("Export PDF"))->setLineIcon(Icon::Export);
    connect(m_actions, &ActionBar::triggered, this, &ReportsPage::trigger);
    connect(m_form, &ReportForm::changed, this, &ReportsPage::refreshNow);
    connect(m_choice, &QComboBox::currentIndexChanged, this, &ReportsPage::showReport);
    showReport();
}

ReportsPage::~ReportsPage()
{
    delete m_table; // before its model
}

void ReportsPage::showFiltered(const QString& filter)
{
    if (!filter.startsWith(u"statement "))
        return;
    m_choice->setCurrentIndex(static_cast<int>(Report::Statement));
    m_form->period()->choose(PeriodPicker::Preset::ThirtyDays);
    m_form->accountField()->setText(filter.section(u' ', 1));
    refreshNow();
}

PagePlace ReportsPage::place() const
{
    return {QString::number(m_choice->currentIndex()) + u' ' + m_form->period()->choice(),
            m_form->accountField()->text()};
}

void ReportsPage::goTo(const PagePlace& place)
{
    if (place.filter.isEmpty() || place == this->place())
        return;
    m_form->accountField()->setText(place.record);
    m_choice->setCurrentIndex(place.filter.section(u' ', 0, 0).toInt());
    m_form->period()->restore(place.filter.section(u' ', 1));
}

void ReportsPage::trigger(const QString& action)
{
    m_form->submit([this, action](const Parameters& parameters) {
        const TableExport table = reportTable(report(), parameters);
        if (action == u"csv"_s)
            exportCsv(this, *m_session, table);
        else if (action == u"pdf"_s)
            exportPdf(this, *m_session, table);
        else
            loadPreview(table);
    });
}

void ReportsPage::refreshNow()
{
    clearPreview();
    if (isVisible())
        trigger({});
}

void ReportsPage::showEvent(QShowEvent* event)
{
    DeskPage::showEvent(event);
    if (!m_model && !m_task)
        trigger({});
}

// A report can read the whole ledger, which takes longer than the session allows a list.
void ReportsPage::loadPreview(const TableExport& table)
{
    clearPreview();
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
        clearPreview();
        if (result)
            return showPreview(table, *rows);
        m_band->setKind(MessageBand::Kind::Failed);
        m_band->setText(tr("Could not load the report."), taskErrorText(result.error()));
        m_band->show();
    });
    m_hint->setText(tr("Loading…"));
    Q_EMIT statusChanged();
}

void ReportsPage::showPreview(const TableExport& table, const Rows& rows)
{
    m_model = new PreviewModel(table, rows, this);
    m_table = new RecordTable(table.title);
    m_table->setModel(m_model);
    m_table->setEmptyText({EmptyText::Kind::NothingYet, tr("Nothing to report for these dates."), {}, {}});
    m_hint->hide();
    m_column->addWidget(m_table, 1);
    m_band->setKind(MessageBand::Kind::Quiet);
    m_band->setText(tr("The preview shows the first %1 rows.").arg(formatter().count(PreviewModel::kMaxRows)),
                    tr("Export the report to get all rows and the totals."));
    m_band->setVisible(!m_model->isComplete());
    Q_EMIT statusChanged();
}

void ReportsPage::clearPreview()
{
    m_task.reset();
    delete std::exchange(m_table, nullptr);
    delete std::exchange(m_model, nullptr);
    m_band->hide();
    m_hint->clear();
    m_hint->show();
    Q_EMIT statusChanged();
}

QStringList ReportsPage::statusParts() const
{
    return {m_model ? tr("Rows: %1").arg(formatter().count(m_model->reportRows())) : titleOf(report())};
}

std::optional<PageJob> ReportsPage::job() const
{
    return m_task ? std::optional(PageJob{tr("Loading the report")}) : std::nullopt;
}

void ReportsPage::showReport()
{
    m_header.subtitle->setText(descriptionOf(report()));
    m_form->setReport(report());
    refreshNow();
}

} // namespace tekil::ui::reports
