// Cases are assigned in bulk, but resolved one at a time.
#include "ui/pages/books/reconciliation/cases/cases_panel.h"

#include "core/base/clock.h"
#include "sql_console.h"
#include "ui/pages/books/reconciliation/cases/case_filter.h"
#include "ui/records/cases/case_requests.h"
#include "ui/records/cases/case_words.h"

#include <QBoxLayout>

#include <algorithm>
#include <utility>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kCountsPause = 10; // counts are asked for again after that many times as long as they took
const QString kOpened = u"opened"_s;

} // namespace

CasesPanel::CasesPanel(Session* session)
    : WorkPage(session, u"case/"_s,
               {.id = u"cases"_s,
                .columns = caseColumns,
                .source = new CaseSource(session),
                .detail = new CaseDetail(session),
                .sortColumn = kOpened,
                .order = Qt::AscendingOrder,
                .syntax = payments::paymentSyntax<caseTerms>(casePresets),
                .scopes = {filterOf(CaseScope::Open), filterOf(CaseScope::Overdue), filterOf(CaseScope::Mine),
                           filterOf(CaseScope::Resolved)},
                .actions = {u"take"_s, u"note"_s, u"handOver"_s},
                .selectsMany = true,
                .reading = ListSpec::Reading::FromSignIn,
                .adjustExport = adjustCaseExport})
{
    connect(detail(), &CaseDetail::endWanted, this, &CasesPanel::askForEnd);
    m_countsLater.setSingleShot(true);
    m_countsLater.setParent(this);
    m_countsLater.setObjectName(u"deferredCaseCounts"_s);
    connect(&m_countsLater, &QTimer::timeout, this, &CasesPanel::readCounts);
    start();
}

void CasesPanel::refreshRows()
{
    model()->refresh();
    readCounts();
}

// Alarms lead to scopes that have no chip.
void CasesPanel::showFiltered(const QString& filter)
{
    const CaseScope scope = caseScopeOf(filter).value_or(CaseScope::Open);
    scopes()->choose(filterOf(scope));
    table()->setSort(kOpened, scope == CaseScope::Resolved ? Qt::DescendingOrder : Qt::AscendingOrder);
    filterBar()->showFiltered(filter.section(u' ', 1));
    requery();
}

// When a case is due is computed for each: with thousands of open ones that takes long, and is done seldom.
void CasesPanel::readCounts()
{
    if (!session()->state().reads())
        return;
    const auto pause = m_countsTook * kCountsPause - (bootTime() - m_countsAt);
    if (m_countsRequest != 0 && pause.count() > 0) // no later change may come to ask again
        return m_countsLater.start(std::chrono::ceil<std::chrono::milliseconds>(pause));
    m_countsLater.stop();
    session()->cancel(m_countsRequest);
    m_countsAt = bootTime();
    m_countsRequest = session()->ask(Lane::Inspector,
                                     kept({caseCountsQuery(), statement(sql::console::reconciliation::anyFile)}), this,
                                     [this](const Answer& got) {
                                         m_countsTook = bootTime() - m_countsAt;
                                         if (got.failed())
                                             return; // the list tells what there is to tell
                                         if (const bool hasFiles = got.rows.at(1).front().boolean(0);
                                             std::exchange(m_hasFiles, hasFiles) != hasFiles)
                                             table()->setEmptyText(emptyText());
                                         if (m_counts == caseCountsOf(got.rows.front()))
                                             return;
                                         m_counts = caseCountsOf(got.rows.front());
                                         showScopes();
                                         Q_EMIT countsChanged();
                                     });
}

void CasesPanel::showScopes()
{
    scopes()->setWord(filterOf(CaseScope::Open), tr("Open"), m_counts.open);
    scopes()->setWord(filterOf(CaseScope::Overdue), tr("Overdue"), m_counts.overdue);
    scopes()->setWord(filterOf(CaseScope::Mine), tr("Assigned to me"), m_counts.mine);
    scopes()->setWord(filterOf(CaseScope::Resolved), tr("Resolved"));
}

EmptyText CasesPanel::emptyText() const
{
    const std::optional<CaseScope> scope = caseScopeOf(filter());
    if (!filterBar()->filter().isEmpty())
        return {EmptyText::Kind::NothingMatches, tr("No case matches this filter."), {}, tr("Clear filter")};
    if (scope == CaseScope::Open && !m_hasFiles)
        return {EmptyText::Kind::NothingYet,
                tr("No settlement file has been imported yet."),
                tr("Drop a file on this window, or press Ctrl+O."),
                {}};
    if (scope == CaseScope::Open)
        return {
            EmptyText::Kind::AllDone, tr("No open cases."), tr("The ledger matches the imported provider data."), {}};
    if (scope == CaseScope::Resolved)
        return {EmptyText::Kind::NothingYet, tr("No resolved cases yet."), {}, tr("Show open cases")};
    return {EmptyText::Kind::NothingMatches,
            scope == CaseScope::Overdue ? tr("No overdue cases.")
            : scope == CaseScope::Mine  ? tr("No cases are assigned to you.")
                                        : tr("Case not found."),
            {},
            tr("Show open cases")};
}

void CasesPanel::askForEnd(const QString& act, const QString& objectId)
{
    requestEnd(session(), act, objectId, *detail()->record(), this, [this](const QString&) {
        showResult(MessageBand::Kind::Quiet, tr("Request submitted. Another operator must approve it."));
        refreshNow();
    });
}

void CasesPanel::retranslate()
{
    scopes()->setAccessibleName(tr("Case filter"));
    filterField()->setPlaceholderText(tr("field:value, for example type:duplicate_charge or merchant:shop"));
    showScopes();
}

} // namespace tekil::ui::reconciliation
