#include "ui/pages/books/reports/reports_page.h"

#include "ui/pages/books/reports/period_report.h"
#include "ui/toolkit/exports/export_dialog.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>

namespace tekil::ui::reports {

using namespace Qt::Literals::StringLiterals;

ReportsPage::ReportsPage(Session* session)
    : m_session(session), m_header(this), m_choice(new QComboBox), m_form(new ReportForm(session)),
      m_actions(new ActionBar), m_preview(new ReportPreview(session)), m_entries(new ReportPreview(session)),
      m_balances(new days::TrialBalanceView(session)),
      m_balancesNote(new Label(days::TrialBalanceView::note(), Face::Second, QFont::Normal, Ink::Second))
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    for (QWidget* part : QWidgetList{m_header.widget, m_form, m_actions})
        column->addWidget(part);
    auto* previews = new QHBoxLayout;
    previews->setSpacing(px(16));
    previews->addWidget(m_preview, 1);
    previews->addWidget(m_entries, 2);
    previews->addWidget(m_balances, 1);
    column->addLayout(previews, 1);
    column->addWidget(m_balancesNote);
    m_balancesNote->setContentsMargins(px(16), px(6), px(16), px(6));
    m_header.columns->hide();
    m_header.exportButton->hide();
    m_header.title->setText(word());
    for (const Report each : kReports)
        m_choice->addItem(titleOf(each));
    m_choice->setAccessibleName(tr("Report"));
    static_cast<QBoxLayout*>(m_form->layout())->insertWidget(0, new FormRow(tr("Report"), m_choice), 0, Qt::AlignTop);
    m_actions->add(u"csv"_s, tr("Export CSV"))->setLineIcon(Icon::Export);
    m_actions->add(u"pdf"_s, tr("Export PDF"))->setLineIcon(Icon::Export);
    m_actions->add(u"entries"_s, tr("Export entries"))->setLineIcon(Icon::Export);
    connect(m_preview, &ReportPreview::changed, this, &DeskPage::statusChanged);
    connect(m_entries, &ReportPreview::changed, this, &DeskPage::statusChanged);
    connect(m_preview, &ReportPreview::rowChosen, this, &ReportsPage::openFigure);
    connect(m_balances, &days::TrialBalanceView::accountWanted, this,
            [this](const QString& number) { Q_EMIT recordWanted(u"accounts"_s, number); });
    connect(m_actions, &ActionBar::triggered, this, &ReportsPage::trigger);
    connect(m_form, &ReportForm::changed, this, &ReportsPage::refreshNow);
    connect(m_choice, &QComboBox::currentIndexChanged, this, &ReportsPage::showReport);
    showReport();
}

void ReportsPage::showFiltered(const QString& filter)
{
    if (!filter.startsWith(u"statement "))
        return;
    m_choice->setCurrentIndex(static_cast<int>(Report::Statement));
    m_form->period()->choose(PeriodPicker::Preset::ThirtyDays);
    m_form->chooseAccount(filter.section(u' ', 1));
    refreshNow();
}

PagePlace ReportsPage::place() const
{
    return {QString::number(m_choice->currentIndex()) + u' ' + m_form->period()->choice(),
            m_form->ownerKey() + u'/' + QString::number(m_form->accountField()->number())};
}

void ReportsPage::goTo(const PagePlace& place)
{
    if (place.filter.isEmpty() || place == this->place())
        return;
    m_form->chooseOwner(place.record.section(u'/', 0, 0));
    m_form->chooseAccount(place.record.section(u'/', 1));
    m_choice->setCurrentIndex(place.filter.section(u' ', 0, 0).toInt());
    m_form->period()->restore(place.filter.section(u' ', 1));
    refreshNow();
}

void ReportsPage::trigger(const QString& action)
{
    if (action == u"entries"_s) {
        if (m_figure)
            exportCsv(this, *m_session, *m_figure);
        return;
    }
    m_form->submit([this, action](const Parameters& parameters) {
        const TableExport table = reportTable(report(), parameters);
        if (action == u"csv"_s)
            return exportCsv(this, *m_session, table);
        if (action == u"pdf"_s)
            return exportPdf(this, *m_session, table);
        m_shown = parameters;
        if (parameters.owner.isProvider())
            m_entries->clear(tr("Select a figure to see its entries.") + u'\n'
                             + tr("Payments from accounts are only in the merchants' reports."));
        if (report() == Report::TrialBalance)
            m_balances->showDays(parameters.firstDay.toString(Qt::ISODate), parameters.lastDay.toString(Qt::ISODate));
        else
            m_preview->load(table);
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
    if (!m_preview->model() && !m_preview->isLoading())
        trigger({});
}

void ReportsPage::openFigure(const Row& figure)
{
    if (report() != Report::Period)
        return;
    m_figure = figureTable(m_shown, figure);
    m_actions->setAllowed(u"entries"_s, m_figure.has_value());
    if (m_figure)
        m_entries->load(*m_figure);
    else
        m_entries->clear(
            tr("The opening balance is the sum of all earlier entries. Choose an earlier period to see them."));
}

void ReportsPage::clearPreview()
{
    m_figure.reset();
    m_actions->setAllowed(u"entries"_s, false);
    m_balances->forget();
    m_preview->clear();
    m_entries->clear(tr("Select a figure to see its entries."));
}

QStringList ReportsPage::statusParts() const
{
    const PreviewModel* model = m_entries->model() ? m_entries->model() : m_preview->model();
    return {model ? tr("Rows: %1").arg(formatter().count(model->reportRows())) : titleOf(report())};
}

std::optional<PageJob> ReportsPage::job() const
{
    const bool isLoading = m_preview->isLoading() || m_entries->isLoading();
    return isLoading ? std::optional(PageJob{tr("Loading the report")}) : std::nullopt;
}

void ReportsPage::showReport()
{
    m_header.subtitle->setText(descriptionOf(report()));
    m_form->setReport(report());
    m_preview->setVisible(report() != Report::TrialBalance);
    for (QWidget* part : QWidgetList{m_balances, m_balancesNote})
        part->setVisible(report() == Report::TrialBalance);
    m_entries->setVisible(report() == Report::Period);
    m_actions->setOffered(u"entries"_s, report() == Report::Period);
    refreshNow();
}

} // namespace tekil::ui::reports
