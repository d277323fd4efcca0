#include "ui/pages/books/days/range_export.h"

#include "ui/pages/books/days/day_export.h"
#include "ui/toolkit/widgets/inputs/browse_button.h"
#include "ui/toolkit/widgets/inputs/day_field.h"
#include "ui/toolkit/widgets/inputs/form_dialog.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QLineEdit>
#include <QSettings>

namespace tekil::ui::days {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qint64 kLargestChart = 65'536;
constexpr char kChartSetting[] = "exports/chart";

class RangeExportDialog : public FormDialog {
    Q_DECLARE_TR_FUNCTIONS(RangeExport)
public:
    RangeExportDialog(QWidget* owner, const Session& session, QDate first, QDate last) : FormDialog(owner)
    {
        setHeading(tr("Export closed days"), tr("One file for up to 366 days."));
        m_first->setDay(first);
        m_last->setDay(last);
        m_report->addItem(tr("Journal"), u"journal"_s);
        m_report->addItem(tr("Detailed journal"), u"detailed-journal"_s);
        m_report->addItem(tr("Trial balance"), u"trial-balance"_s);
        m_report->addItem(tr("Journal for hledger"), u"hledger"_s);
        m_report->addItem(tr("Period report of all providers and merchants"), u"period"_s);
        m_chart->setObjectName(u"chart"_s);
        m_chart->setText(QSettings().value(kChartSetting).toString());
        m_chartRow->setBeside(browseButton(m_chart, tr("Chart of accounts")));
        body()->addWidget(new FormRow(tr("First day"), m_first));
        body()->addWidget(m_lastRow);
        body()->addWidget(new FormRow(tr("Report"), m_report));
        body()->addWidget(m_summed);
        body()->addWidget(m_chartRow);
        actButton()->setText(tr("Export…"));
        connect(m_report, &QComboBox::currentIndexChanged, this, [this] { offerOptions(); });
        connect(actButton(), &Button::clicked, this, [this, owner, &session] { submit(owner, session); });
    }

private:
    QString report() const { return m_report->currentData().toString(); }

    void offerOptions()
    {
        m_summed->setEnabled(report() != u"detailed-journal" && report() != u"period");
        m_chartRow->setEnabled(report() != u"trial-balance" && report() != u"period");
    }

    // Empty if the field names no file that can be a chart. The database checks its lines.
    QByteArray readChart() const
    {
        QFile file(m_chart->text());
        if (!QFileInfo(file).isFile() || file.size() > kLargestChart || !file.open(QIODevice::ReadOnly))
            return {};
        return file.read(kLargestChart);
    }

    void submit(QWidget* owner, const Session& session)
    {
        const QDate from = m_first->day(), to = m_last->day();
        if (!from.isValid() || to < from || from.daysTo(to) > 365) {
            m_lastRow->setNote(FieldNote::Kind::Wrong, tr("Enter a first and a last day, at most 366 days in all."));
            return grow();
        }
        ExportOptions options{.isSummed = m_summed->isEnabled() && m_summed->isChecked()};
        if (m_chartRow->isEnabled() && !m_chart->text().isEmpty())
            options.chart = readChart();
        if (options.chart && options.chart->isEmpty()) {
            m_chartRow->setNote(FieldNote::Kind::Wrong, tr("Choose a readable CSV file of at most 64 KiB."));
            return grow();
        }
        QSettings().setValue(kChartSetting, m_chart->text());
        accept();
        exportDays(owner, session, from.toString(Qt::ISODate), to.toString(Qt::ISODate), report(), options);
    }

    DayField *m_first = new DayField, *m_last = new DayField;
    QComboBox* m_report = new QComboBox;
    QCheckBox* m_summed = new QCheckBox(tr("Sum the days as one period"));
    QLineEdit* m_chart = new QLineEdit;
    FormRow* m_lastRow = new FormRow(tr("Last day"), m_last);
    FormRow* m_chartRow = new FormRow(tr("Your chart of accounts (optional)"), m_chart);
};

} // namespace

void askForRangeExport(QWidget* owner, const Session& session, QDate first, QDate last)
{
    (new RangeExportDialog(owner, session, first, last))->open();
}

} // namespace tekil::ui::days
