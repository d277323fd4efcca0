// The newest first: what came last is what is looked for.
#include "ui/reconciliation/files/files_panel.h"

#include "ui/lists/scope_chips.h"
#include "ui/reconciliation/files/file_detail.h"
#include "ui/reconciliation/files/file_source.h"
#include "ui/reconciliation/requests.h"
#include "ui/widgets/text/format.h"

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

FilesPanel::FilesPanel(Session* session, QWidget* parent)
    : ScopedPanel(session, new FileSource(session, nullptr),
                  {u"files"_s, u"imported"_s, {kAllFiles, kOpenFiles}, &fileColumns}, parent),
      m_detail(new FileDetail(session))
{
    connect(m_detail, &FileDetail::closeRequested, this, [this] { Q_EMIT inspectorWanted(false); });
    connect(m_detail, &FileDetail::paymentWanted, this,
            [this](const QString& id) { Q_EMIT recordWanted(u"payments"_s, id); });
    connect(m_detail, &FileDetail::requestWanted, this,
            [this](const QString& id) { Q_EMIT recordWanted(u"approvals"_s, id); });
    connect(m_detail, &FileDetail::releaseWanted, this, [this, session] {
        const FileRecord& file = *m_detail->record();
        requestRelease(session, file.id, file.name, file.report.provider, this, [this](const QString&) {
            m_detail->refresh();
            refresh();
        });
    });
    start();
}

QString FilesPanel::title() const
{
    return tr("Settlement files");
}

EmptyText FilesPanel::emptyText() const
{
    if (filter() == kOpenFiles)
        return {EmptyText::Kind::AllDone, tr("No file waits for anybody."),
                tr("Everything that providers told is settled."), tr("Show all files")};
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

QWidget* FilesPanel::inspector()
{
    return m_detail;
}

QString FilesPanel::openRecord() const
{
    return m_detail->fileId() == 0 ? QString() : QString::number(m_detail->fileId());
}

void FilesPanel::choose(const QString& fileId)
{
    m_detail->open(fileId.toLongLong());
}

void FilesPanel::open(const QString& fileId)
{
    table()->select(fileId);
    choose(fileId);
}

QString FilesPanel::countWords(std::int64_t count, bool isExact) const
{
    return isExact ? tr("%n files, exact", nullptr, static_cast<int>(count))
                   : tr("%1 files and more").arg(formatter().count(count));
}

void FilesPanel::sayScopes()
{
    scopes()->setWord(kAllFiles, tr("All"));
    scopes()->setWord(kOpenFiles, tr("Waiting for somebody"));
    scopes()->setAccessibleName(tr("Which files"));
}

} // namespace tekil::ui::reconciliation
