// Holds the tabs together; each panel brings its own inspector.
#include "ui/reconciliation/reconciliation_page.h"

#include "sql_console.h"
#include "ui/db/list_query.h"
#include "ui/db/problem.h"
#include "ui/reconciliation/cases/case_record.h"
#include "ui/reconciliation/cases/case_words.h"
#include "ui/reconciliation/cases/cases_panel.h"
#include "ui/reconciliation/files/files_panel.h"
#include "ui/reconciliation/imports/import_panel.h"
#include "ui/reconciliation/payouts/payouts_panel.h"
#include "ui/reconciliation/profiles/profiles_panel.h"
#include "ui/reconciliation/proposals/proposals_panel.h"
#include "ui/reconciliation/requests.h"
#include "ui/shell/act_words.h"
#include "ui/widgets/inputs/controls.h"
#include "ui/widgets/inputs/count_tabs.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QPainter>
#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

ReconciliationPage::ReconciliationPage(Session* session, QWidget* parent)
    : DeskPage(parent), m_session(session), m_title(new Label({}, Face::Title, QFont::Bold)),
      m_scope(new Label({}, Face::Body, QFont::Normal, Ink::Second)), m_columns(new Button({})),
      m_toImport(new Button({})), m_tabs(new CountTabs), m_panels(new QStackedWidget), m_inspectors(new QStackedWidget),
      m_cases(new CasesPanel(session)), m_proposals(new ProposalsPanel(session)), m_payouts(new PayoutsPanel(session)),
      m_files(new FilesPanel(session)), m_profiles(new ProfilesPanel(session)), m_import(new ImportPanel(session)),
      m_all{m_cases, m_proposals, m_payouts, m_files, m_profiles, m_import}
{
    build();
    connect(session, &Session::changed, this, &ReconciliationPage::onLive);
    connect(session, &Session::stateChanged, this, [this] {
        showScope();
        if (m_session->state().reads())
            onLive();
    });
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) {
        m_panels->setCurrentIndex(tab);
        m_inspectors->setCurrentIndex(tab);
        m_columns->setVisible(tab == static_cast<int>(Tab::Cases) || tab == static_cast<int>(Tab::Payouts)
                              || tab == static_cast<int>(Tab::Files));
        panel()->refresh();
        if (!m_tabs->hasFocus())
            focusContent(); // what had the focus is not in sight any more
        Q_EMIT statusChanged();
    });
    connect(m_columns, &Button::clicked, this, &ReconciliationPage::showColumns);
    connect(m_toImport, &Button::clicked, this, &ReconciliationPage::chooseFiles);
    connect(m_cases, &CasesPanel::countsChanged, this, [this] {
        showScope();
        Q_EMIT badgeChanged();
    });
    connect(m_cases, &CasesPanel::fileWanted, this, &ReconciliationPage::openFile);
    connect(m_proposals, &ProposalsPanel::countChanged, this, &ReconciliationPage::showScope);
    connect(m_payouts, &PayoutsPanel::fileWanted, this, &ReconciliationPage::openFile);
    connect(m_payouts, &PayoutsPanel::caseWanted, this, [this](qint64 caseId) {
        Q_EMIT placeLeft();
        open(u"case/"_s + QString::number(caseId));
    });
    connect(m_files, &FilesPanel::importWanted, this, &ReconciliationPage::chooseFiles);
    connect(m_import, &ImportPanel::fileWanted, this, &ReconciliationPage::openFile);
    connect(m_import, &ImportPanel::stageChanged, this, &ReconciliationPage::showImport);
    connect(m_import, &ImportPanel::releaseWanted, this,
            [this](qint64 fileId, const QString& name, const QString& provider) {
                requestRelease(m_session, fileId, name, provider, this,
                               [this](const QString& id) { Q_EMIT recordWanted(u"approvals"_s, id); });
            });
    retranslate();
    showImport();
    m_cases->readCounts();
}

void ReconciliationPage::build()
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(px(16), px(12), px(16), px(8));
    head->setSpacing(px(12));
    head->addWidget(m_title);
    m_scope->setElided(true);
    head->addWidget(m_scope, 1);
    m_columns->setLineIcon(Icon::Columns);
    head->addWidget(m_columns);
    m_toImport->setLineIcon(Icon::Import);
    m_toImport->setKeyCap(u"Ctrl+O"_s);
    m_toImport->setShortcut({}); // it is the window's
    head->addWidget(m_toImport);
    column->addLayout(head);
    for (std::size_t i = 0; i < m_all.size(); ++i)
        m_tabs->add({});
    column->addWidget(m_tabs);
    for (DeskPanel* one : m_all) {
        m_panels->addWidget(one);
        m_inspectors->addWidget(one->inspector());
        connectPanel(one);
    }
    column->addWidget(m_panels, 1);
}

void ReconciliationPage::connectPanel(DeskPanel* one)
{
    connect(one, &DeskPanel::statusChanged, this, &DeskPage::statusChanged);
    connect(one, &DeskPanel::inspectorWanted, this, &DeskPage::inspectorWanted);
    connect(one, &DeskPanel::recordWanted, this, &DeskPage::recordWanted);
}

DeskPanel* ReconciliationPage::panel() const
{
    return m_all.at(static_cast<std::size_t>(m_tabs->currentIndex()));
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
    return static_cast<Tab>(m_tabs->currentIndex());
}

void ReconciliationPage::showTab(Tab tab)
{
    m_tabs->setCurrentIndex(static_cast<int>(tab));
}

QStringList ReconciliationPage::statusParts() const
{
    return panel()->statusParts();
}

void ReconciliationPage::focusContent()
{
    panel()->focusContent();
}

void ReconciliationPage::refreshNow()
{
    panel()->refresh();
    m_cases->readCounts();
}

void ReconciliationPage::showColumns()
{
    panel()->showColumns(m_columns->mapToGlobal(QPoint(0, m_columns->height())));
}

void ReconciliationPage::showFiltered(const QString& filter)
{
    showTab(Tab::Cases);
    m_cases->showFiltered(filter);
}

PagePlace ReconciliationPage::place() const
{
    return {QString::number(m_tabs->currentIndex()) + u' ' + panel()->filter(), panel()->openRecord()};
}

void ReconciliationPage::goTo(const PagePlace& place)
{
    const int tab = place.filter.section(u' ', 0, 0).toInt();
    if (m_tabs->isTabVisible(tab))
        m_tabs->setCurrentIndex(tab);
    if (const QString filter = place.filter.section(u' ', 1); panel()->filter() != filter)
        panel()->showFiltered(filter);
    if (!place.record.isEmpty())
        panel()->open(place.record);
}

int ReconciliationPage::badge() const
{
    return m_cases->counts().open;
}

void ReconciliationPage::tick()
{
    panel()->tick();
}

void ReconciliationPage::open(const QString& recordId)
{
    const QString kind = recordId.section(u'/', 0, 0);
    showTab(kind == u"file"_s      ? Tab::Files
            : kind == u"payout"_s  ? Tab::Payouts
            : kind == u"profile"_s ? Tab::Profiles
                                   : Tab::Cases);
    Q_EMIT inspectorWanted(true);
    panel()->open(recordId.section(u'/', 1));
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

void ReconciliationPage::openFile(qint64 fileId)
{
    Q_EMIT placeLeft();
    open(u"file/"_s + QString::number(fileId));
}

FileOffer ReconciliationPage::offerFor(const QStringList& paths) const
{
    const QString why = whyNot(m_session->facts().role, u"operations"_s);
    if (!why.isEmpty())
        return {false, why};
    if (std::any_of(paths.begin(), paths.end(), [](const QString& path) { return !QFileInfo(path).isFile(); }))
        return {false, tr("Only files can be imported, no folders.")};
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
    chooser->setLabelText(QFileDialog::Accept, tr("Look at them"));
    chooser->setAttribute(Qt::WA_DeleteOnClose);
    chooser->setFileMode(QFileDialog::ExistingFiles);
    connect(chooser, &QFileDialog::filesSelected, this, &ReconciliationPage::takeFiles);
    chooser->open();
}

void ReconciliationPage::onLive()
{
    panel()->refresh();
    if (isVisible() && panel() != m_proposals)
        m_proposals->refresh();
    m_cases->readCounts();
}

void ReconciliationPage::showScope()
{
    const CaseCounts& counts = m_cases->counts();
    QStringList parts;
    if (counts.open > 0)
        parts << tr("%n cases wait", nullptr, counts.open);
    if (!counts.atRisk.isEmpty()) {
        const Amount& first = counts.atRisk.front();
        parts << tr("%1 at risk", "an amount").arg(formatter().money(first.minor, first.exponent, first.currency))
                     + (counts.atRisk.size() > 1 ? u" +%1"_s.arg(counts.atRisk.size() - 1) : QString());
    }
    m_scope->setText(parts.join(u" · "_s));
    m_tabs->setCount(static_cast<int>(Tab::Cases), counts.open);
    m_tabs->setCount(static_cast<int>(Tab::Proposals), m_proposals->count());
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
    m_tabs->setTabVisible(static_cast<int>(Tab::Import), isAtWork);
    if (m_import->stage() == ImportPanel::Stage::Ended)
        m_files->refresh();
}

void ReconciliationPage::retranslate()
{
    m_title->setText(tr("Reconciliation"));
    m_columns->setText(tr("Columns"));
    m_toImport->setText(tr("Import…"));
    m_tabs->setAccessibleName(tr("Parts of the page"));
    m_tabs->setTabText(static_cast<int>(Tab::Cases), tr("Cases"));
    m_tabs->setTabText(static_cast<int>(Tab::Proposals), tr("Proposals"));
    m_tabs->setTabText(static_cast<int>(Tab::Payouts), tr("Payouts"));
    m_tabs->setTabText(static_cast<int>(Tab::Files), tr("Files"));
    m_tabs->setTabText(static_cast<int>(Tab::Profiles), tr("Profiles"));
    m_tabs->setTabText(static_cast<int>(Tab::Import), tr("Import"));
    showScope();
}

void ReconciliationPage::changeEvent(QEvent* event)
{
    DeskPage::changeEvent(event);
    if (event->type() != QEvent::LanguageChange)
        return;
    retranslate();
    Q_EMIT statusChanged();
}

void ReconciliationPage::showEvent(QShowEvent* event)
{
    DeskPage::showEvent(event);
    onLive();
    if (!std::exchange(m_resumed, true))
        m_import->resume();
}

void ReconciliationPage::paintEvent(QPaintEvent*)
{
    QPainter(this).fillRect(rect(), tokensFor(this).base);
}

} // namespace tekil::ui::reconciliation
