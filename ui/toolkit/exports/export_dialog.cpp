#include "ui/toolkit/exports/export_dialog.h"

#include "ui/toolkit/exports/export_job.h"
#include "ui/toolkit/exports/task_dialog.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QCoreApplication>
#include <QFileDialog>
#include <QSettings>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(ExportDialog)
};

QString nameOf(const TableExport& table)
{
    return table.subject.section(u' ', 1).replace(u'/', u'-').replace(u'_', u'-');
}

} // namespace

void runExport(QWidget* owner, const Session& session, const QString& title, const QString& path, Task::Work work)
{
    auto* dialog = new TaskDialog(owner, Text::tr("Export: %1").arg(title), QFileInfo(path).fileName());
    dialog->start(session, std::move(work), [dialog, path] {
        dialog->showResult(MessageBand::Kind::Quiet,
                           Text::tr("Export complete. Rows: %1").arg(formatter().count(dialog->doneCount())), path);
    });
}

void chooseExportFile(QWidget* owner, const QString& name, const QString& suffix, const QStringList& types,
                      std::function<void(const QString&, qsizetype)> chosen, QDate date)
{
    const QString setting = u"exports/folder"_s;
    auto* chooser = new QFileDialog(owner, Text::tr("Export"), QSettings().value(setting).toString());
    chooser->setAttribute(Qt::WA_DeleteOnClose);
    chooser->setAcceptMode(QFileDialog::AcceptSave);
    chooser->setLabelText(QFileDialog::Accept, Text::tr("Save"));
    chooser->setNameFilters(types);
    chooser->setDefaultSuffix(suffix);
    chooser->selectFile(u"tekil-%1-%2.%3"_s.arg(name, date.toString(Qt::ISODate), suffix));
    QObject::connect(chooser, &QFileDialog::fileSelected, owner,
                     [chooser, types, setting, chosen = std::move(chosen)](const QString& path) {
                         QSettings().setValue(setting, QFileInfo(path).absolutePath());
                         chosen(path, std::max<qsizetype>(0, types.indexOf(chooser->selectedNameFilter())));
                     });
    chooser->open();
}

void exportCsv(QWidget* owner, const Session& session, const TableExport& table)
{
    QStringList types{Text::tr("CSV with commas and decimal points (*.csv)"),
                      Text::tr("CSV for Turkish Excel, with semicolons and decimal commas (*.csv)")};
    QVector<ExportFormat> formats{ExportFormat::Csv, ExportFormat::SemicolonCsv};
    if (formatter().language() == Language::Turkish) {
        types.swapItemsAt(0, 1);
        formats.swapItemsAt(0, 1);
    }
    chooseExportFile(
        owner, nameOf(table), u"csv"_s, types, [owner, &session, table, formats](const QString& path, qsizetype type) {
            runExport(owner, session, table.title, path, exportWork(session, table, formats.at(type), path));
        });
}

void exportPdf(QWidget* owner, const Session& session, const TableExport& table)
{
    chooseExportFile(
        owner, nameOf(table), u"pdf"_s, {u"PDF (*.pdf)"_s}, [owner, &session, table](const QString& path, qsizetype) {
            runExport(owner, session, table.title, path, exportWork(session, table, ExportFormat::Pdf, path));
        });
}

} // namespace tekil::ui
