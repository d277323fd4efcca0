#include "ui/pages/metrics/metrics_page.h"

#include "ui/pages/metrics/chart_export.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/text/metric_text.h"

#include <QFileDialog>
#include <QMenu>
#include <QSaveFile>

namespace tekil::ui::metrics {

using namespace Qt::Literals::StringLiterals;
using charts::Breakdown;
using charts::TimeRange;

MetricsPage::MetricsPage(Session* session, QWidget* parent)
    : PolledPage(session, parent), m_charts(new ChartsPanel), m_zoomOut(new Button(tr("Zoom out"))),
      m_save(new Button(tr("Save"))), m_savePng(new QAction(tr("Save as PNG…"), this)),
      m_saveCsv(new QAction(tr("Save as CSV…"), this)), m_range(new charts::RangeBox(session)),
      m_breakdown(new QComboBox), m_saveFailure(new MessageBand(MessageBand::Kind::Failed)),
      m_dismiss(m_saveFailure->addButton(tr("Close")))
{
    for (const auto& [breakdown, name] : {std::pair(Breakdown::None, tr("Total")),
                                          {Breakdown::Merchant, tr("By merchant")},
                                          {Breakdown::Provider, tr("By provider")}})
        m_breakdown->addItem(name, charts::codeOf(breakdown));
    m_breakdown->setAccessibleName(tr("Breakdown"));
    m_breakdown->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_save->setLineIcon(Icon::Export);
    m_save->setMenu(new QMenu(this));
    m_save->menu()->addActions({m_savePng, m_saveCsv});
    for (QWidget* control : QWidgetList{m_zoomOut, m_range, m_breakdown, m_save})
        head()->addWidget(control);
    body()->addWidget(m_saveFailure);
    m_saveFailure->hide();
    body()->addWidget(m_charts, 1);
    updateControls();
    connectControls();
    connectPanels();
}

void MetricsPage::connectControls()
{
    connect(m_range, &charts::RangeBox::chosen, this, [this] {
        m_zooms.clear();
        viewChanged();
    });
    connect(m_breakdown, &QComboBox::activated, this, &MetricsPage::viewChanged);
    connect(m_zoomOut, &Button::clicked, this, &MetricsPage::clearFilter);
    connect(m_savePng, &QAction::triggered, this,
            [this] { save(u"png"_s, chartsPng(*m_charts->grid(), rangeText())); });
    connect(m_saveCsv, &QAction::triggered, this, [this] { save(u"csv"_s, chartsCsv(m_history)); });
    connect(m_dismiss, &Button::clicked, m_saveFailure, &QWidget::hide);
}

void MetricsPage::connectPanels()
{
    connect(m_charts, &ChartsPanel::rangeSelected, this, [this](TimeRange range) {
        m_zooms << range;
        viewChanged();
    });
    connect(m_charts, &ChartsPanel::zoomOutWanted, this, &MetricsPage::clearFilter);
    connect(m_charts, &ChartsPanel::rowsWanted, this, [this](const DrillDown& target) {
        if (target.record.isEmpty())
            Q_EMIT listWanted(target.page, target.filter);
        else
            Q_EMIT recordWanted(target.page, target.record);
    });
}

PolledPage::Read MetricsPage::nextRead()
{
    const TimeRange range = m_zooms.isEmpty() ? m_range->range() : m_zooms.last();
    const auto breakdown = static_cast<Breakdown>(m_breakdown->currentIndex());
    return {m_reader.queries(range, breakdown),
            [this, endsNow = m_zooms.isEmpty() && m_range->endsNow()](const QVector<Rows>& rows) {
                m_history = m_reader.take(rows);
                m_history.endsNow = endsNow;
            }};
}

void MetricsPage::refreshNow()
{
    m_reader.reset();
    PolledPage::refreshNow();
}

void MetricsPage::present()
{
    updateControls();
    m_charts->setHistory(m_history);
}

void MetricsPage::updateControls()
{
    m_zoomOut->setHidden(m_zooms.isEmpty());
    m_save->setEnabled(m_history.range.seconds() > 0);
}

void MetricsPage::viewChanged()
{
    m_savedFile.clear();
    updateControls();
    refreshNow();
}

QString MetricsPage::rangeText() const
{
    const std::int64_t fromUs = m_history.range.from * 1'000'000, untilUs = m_history.range.until * 1'000'000;
    const Formatter& format = formatter();
    return u"%1 %2 – %3 %4 %5"_s.arg(format.date(fromUs), format.shortTime(fromUs), format.date(untilUs),
                                     format.shortTime(untilUs), format.offset(untilUs));
}

QString MetricsPage::subtitle() const
{
    return m_zooms.isEmpty() ? tr("all engines · drag to zoom · click a legend entry to isolate it") : rangeText();
}

QStringList MetricsPage::statusParts() const
{
    QStringList parts;
    if (!m_history.total.isEmpty())
        parts << tr("%1 per point").arg(valueText(m_charts->selectedChart()->plot().step * 1'000, Unit::Seconds));
    if (!m_savedFile.isEmpty())
        parts << tr("Saved %1").arg(m_savedFile);
    return parts;
}

void MetricsPage::focusContent()
{
    m_charts->selectedChart()->setFocus();
}

void MetricsPage::showFiltered(const QString& filter)
{
    const QStringList parts = filter.split(u' ');
    m_breakdown->setCurrentIndex(std::max(0, m_breakdown->findData(parts.value(1))));
    m_range->setSeconds(parts.value(2).toLongLong());
    m_zooms.clear();
    if (const TimeRange zoom{parts.value(3).toLongLong(), parts.value(4).toLongLong()}; zoom.seconds() > 0)
        m_zooms << zoom;
    m_charts->select(parts.front());
    m_charts->expand(parts.last() == u"expanded" ? parts.front() : QString());
    focusContent();
    viewChanged();
}

PagePlace MetricsPage::place() const
{
    const TimeRange custom = m_range->endsNow() ? TimeRange{} : m_range->range();
    return {
        u"%1 %2 %3 %4"_s.arg(m_breakdown->currentIndex()).arg(m_range->seconds()).arg(custom.from).arg(custom.until),
        m_charts->expanded()};
}

void MetricsPage::goTo(const PagePlace& place)
{
    m_charts->expand(place.record);
    if (place.filter.isEmpty() || place == this->place())
        return;
    const QStringList parts = place.filter.split(u' ');
    m_breakdown->setCurrentIndex(parts.front().toInt());
    m_range->setSeconds(parts.value(1).toLongLong());
    if (const TimeRange custom{parts.value(2).toLongLong(), parts.value(3).toLongLong()}; custom.seconds() > 0)
        m_range->setCustom(custom);
    m_zooms.clear();
    viewChanged();
}

bool MetricsPage::clearFilter()
{
    if (m_zooms.isEmpty() && m_charts->expanded().isEmpty())
        return false;
    m_zooms.isEmpty() ? m_charts->expand({}) : m_zooms.removeLast();
    focusContent();
    viewChanged();
    return true;
}

void MetricsPage::save(const QString& suffix, const QByteArray& content)
{
    auto* chooser = new QFileDialog(this, tr("Save charts"), {}, u"%1 (*.%2)"_s.arg(suffix.toUpper(), suffix));
    chooser->setAttribute(Qt::WA_DeleteOnClose);
    chooser->setAcceptMode(QFileDialog::AcceptSave);
    chooser->setLabelText(QFileDialog::Accept, tr("Save"));
    chooser->setDefaultSuffix(suffix);
    chooser->selectFile(u"tekil-metrics."_s + suffix);
    connect(chooser, &QFileDialog::fileSelected, this, [this, content](const QString& path) {
        QSaveFile file(path);
        const bool saved = file.open(QIODevice::WriteOnly) && file.write(content) == content.size() && file.commit();
        m_savedFile = saved ? QFileInfo(path).fileName() : QString();
        m_saveFailure->setText(tr("Cannot save %1.").arg(path), file.errorString());
        m_saveFailure->setVisible(!saved);
        Q_EMIT statusChanged();
    });
    chooser->open();
}

} // namespace tekil::ui::metrics
