// The newest first: what came last is what is looked for.
#include "ui/reconciliation/files/files_panel.h"

#include "ui/reconciliation/files/file_source.h"
#include "ui/reconciliation/requests.h"
#include "ui/widgets/text/format.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

FilesPanel::FilesPanel(Session* session)
    : ListPage(session, {.id = u"files"_s,
                         .columns = fileColumns,
                         .source = new FileSource(session),
                         .detail = new FileDetail(session),
                         .sortColumn = u"imported"_s,
                         .scopes = {kAllFiles, kOpenFiles},
                         .adjustExport = adjustFileExport})
{
    connect(detail(), &FileDetail::requestWanted, this, [this, session](const QString& kind) {
        const FileRecord& file = *detail()->record();
        requestOfFile(session, kind, file.id, file.name, file.report.provider, this,
                      [this](const QString&) { refreshNow(); });
    });
    start();
}

EmptyText FilesPanel::emptyText() const
{
    if (filter() == kOpenFiles)
        return {EmptyText::Kind::AllDone, tr("No files need attention."), tr("All imported lines are reconciled."),
                tr("Show all files")};
    return {EmptyText::Kind::NothingYet, tr("No settlement files have been imported."),
            tr("Drop one here or press Ctrl+O."), tr("Import a file…")};
}

void FilesPanel::onEmptyAction()
{
    if (filter() == kOpenFiles)
        showFiltered(kAllFiles);
    else
        Q_EMIT importWanted();
}

QString FilesPanel::countText(std::int64_t count, bool isExact) const
{
    return isExact ? tr("%n files in total", nullptr, static_cast<int>(count))
                   : tr("%1 or more files").arg(formatter().count(count));
}

void FilesPanel::retranslate()
{
    scopes()->setWord(kAllFiles, tr("All"));
    scopes()->setWord(kOpenFiles, tr("Needs attention"));
    scopes()->setAccessibleName(tr("File filter"));
}

} // namespace tekil::ui::reconciliation
