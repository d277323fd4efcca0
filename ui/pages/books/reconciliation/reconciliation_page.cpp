// Holds the tabs together; each panel brings its own inspector.
#include "ui/pages/books/reconciliation/reconciliation_page.h"

#include "sql_console.h"
#include "ui/pages/books/reconciliation/clearing/clearing_panel.h"
#include "ui/pages/books/reconciliation/files_panel.h"
#include "ui/pages/books/reconciliation/imports/import_panel.h"
#include "ui/pages/books/reconciliation/payouts_panel.h"
#include "ui/pages/books/reconciliation/profiles/profiles_panel.h"
#include "ui/records/cases/case_requests.h"
#include "ui/records/cases/case_words.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QFileDialog>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

ReconciliationPage::ReconciliationPage(Session* session)
    : m_session(session), m_toImport(new Button({})), m_payouts(new PayoutsPanel(session)),
      m_clearing(new ClearingPanel(session)), m_files(new FilesPanel(session)), m_profiles(new ProfilesPanel(session)),
      m_import(new ImportPanel(session))
{
    m_toImport->setLineIcon(Icon::Import);
    m_toImport->setKeyCap(u"Ctrl+O"_s);
    m_toImport->setShortcut({}); // it is the window's
    header().row->addWidget(m_toImport);
    setTabs({m_files, m_payouts, m_clearing, m_profiles, m_import});
    connect(session, &Session::stateChanged, this, &ReconciliationPage::showImportButton);
    connect(m_toImport, &Button::clicked, this, &ReconciliationPage::chooseFiles);
    connect(m_files, &FilesPanel::importWanted, this, &ReconciliationPage::chooseFiles);
    connect(m_import, &ImportPanel::stageChanged, this, &ReconciliationPage::showImport);
    connect(m_import, &ImportPanel::releaseWanted, this,
            [this](qint64 fileId, const QString& name, const QString& provider) {
                requestOfFile(m_session, u"apply_settlement"_s, fileId, name, provider, this,
                              [this](const QString& id) { Q_EMIT recordWanted(u"approvals"_s, id); });
            });
    showImport();
}

QString ReconciliationPage::id() const
{
    return u"reconciliation"_s;
}

QString ReconciliationPage::word() const
{
    return tr("Reconciliation");
}

ReconciliationPage::Tab ReconciliationPage::tab() const
{
    return static_cast<Tab>(tabs()->currentIndex());
}

void ReconciliationPage::showTab(Tab tab)
{
    tabs()->setCurrentIndex(static_cast<int>(tab));
}

void ReconciliationPage::showFiltered(const QString& filter)
{
    showTab(filter == u"tab:clearing" ? Tab::Clearing : Tab::Files);
    if (filter == u"import")
        chooseFiles();
}

void ReconciliationPage::open(const QString& recordId)
{
    const QString kind = recordId.section(u'/', 0, 0);
    showTab(kind == u"payout"_s ? Tab::Payouts : kind == u"profile"_s ? Tab::Profiles : Tab::Files);
    current()->open(recordId.section(u'/', 1));
}

// A file's name has a dot, a case has a number: of other words nothing is asked.
void ReconciliationPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    static const QRegularExpression number(u"\\A[0-9]{1,18}\\z"_s);
    m_session->cancel(m_find);
    const QString wanted = text.trimmed();
    const bool isNumber = number.match(wanted).hasMatch();
    if (!isNumber && !wanted.contains(u'.'))
        return then({});
    const Query query = statement(sql::console::reconciliation::find,
                                  {{u":number"_s, isNumber ? QVariant(wanted.toLongLong()) : QVariant()},
                                   {u":part"_s, isNumber ? QVariant() : QVariant(u'%' + likeEscaped(wanted) + u'%')}});
    m_find = m_session->ask(Lane::Inspector, {query}, this, [then](const Answer& got) {
        FindAnswer answer;
        if (got.failed())
            answer.problem = problemOf(*got.error).what;
        else
            for (const Row& row : got.rows.front())
                answer.hits << hitOf(row);
        then(answer);
    });
}

FindHit ReconciliationPage::hitOf(const Row& row)
{
    const bool isCase = !row.isNull(2);
    FindHit hit;
    hit.id = row.text(0);
    hit.icon = Icon::Reconciliation;
    hit.title = isCase ? caseWords(row.text(2)).name : row.text(1);
    hit.detail = row.isNull(3) ? formatter().full(row.int64(4))
                               : row.text(3) + u" · "_s + formatter().full(row.int64(4));
    hit.by = isCase ? tr("case %1").arg(row.text(1)) : tr("settlement file");
    return hit;
}

std::optional<PageJob> ReconciliationPage::job() const
{
    return m_import->job();
}

void ReconciliationPage::stopJob()
{
    m_import->stop();
}

FileOffer ReconciliationPage::offerFor(const QStringList& paths) const
{
    const QString why = whyNot(m_session->facts().role, u"operations"_s);
    if (!why.isEmpty())
        return {false, why};
    if (std::any_of(paths.begin(), paths.end(), [](const QString& path) { return !QFileInfo(path).isFile(); }))
        return {false, tr("Folders cannot be imported. Drop files instead.")};
    return {true, tr("Drop to import %n files", nullptr, static_cast<int>(paths.size()))};
}

void ReconciliationPage::takeFiles(const QStringList& paths)
{
    m_import->take(paths);
    showTab(Tab::Import);
}

void ReconciliationPage::chooseFiles()
{
    if (!m_toImport->isEnabled())
        return;
    auto* chooser = new QFileDialog(this, tr("Import settlement files"));
    chooser->setLabelText(QFileDialog::Accept, tr("Preview"));
    chooser->setAttribute(Qt::WA_DeleteOnClose);
    chooser->setFileMode(QFileDialog::ExistingFiles);
    connect(chooser, &QFileDialog::filesSelected, this, &ReconciliationPage::takeFiles);
    chooser->open();
}

void ReconciliationPage::showImportButton()
{
    const QString why = whyNot(m_session->facts().role, u"operations"_s);
    m_toImport->setEnabled(why.isEmpty());
    m_toImport->setToolTip(why);
    m_toImport->setAccessibleDescription(why);
}

// The tab is there as long as there is something to import, and leads back to the files after it.
void ReconciliationPage::showImport()
{
    const bool isAtWork = m_import->stage() != ImportPanel::Stage::Idle;
    if (!isAtWork && tab() == Tab::Import)
        showTab(Tab::Files);
    tabs()->setShown(static_cast<int>(Tab::Import), isAtWork);
    if (m_import->stage() == ImportPanel::Stage::Ended && m_files->isVisible())
        m_files->refreshNow();
}

void ReconciliationPage::retranslate()
{
    TabbedPage::retranslate();
    m_toImport->setText(tr("Import…"));
    showImportButton();
}

void ReconciliationPage::showEvent(QShowEvent* event)
{
    DeskPage::showEvent(event);
    if (!std::exchange(m_resumed, true))
        m_import->resume();
}

} // namespace tekil::ui::reconciliation
