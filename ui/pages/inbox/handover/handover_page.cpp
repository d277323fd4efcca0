#include "ui/pages/inbox/handover/handover_page.h"

#include "sql_console.h"
#include "ui/pages/inbox/handover/handover_list.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/toolkit/exports/table_export.h"

#include <QClipboard>
#include <QGuiApplication>

namespace tekil::ui::handover {

using namespace Qt::Literals::StringLiterals;

HandoverPage::HandoverPage(Session* session)
    : ListPage(session,
               {.id = u"handover"_s,
                .source = new ListSource(session, handoverList(session, [this] { return m_summary->sinceUs(); })),
                .detail = new DetailView,
                .sortColumn = u"opened"_s,
                .actions = {{u"open"_s, tr("Open record")},
                            {u"note"_s, tr("Add handover note…")},
                            {u"copy"_s, tr("Copy summary")},
                            {u"inbox"_s, tr("Show what still waits")}},
                .adjustExport = [](TableExport& table) { table.useField(u"#id"_s, ColumnKind::Id, "record_id"); }}),
      m_summary(new HandoverSummary(session)), m_note(new Label({}, Face::Second))
{
    spec().detail->setParent(this);
    spec().detail->hide();
    m_note->setWordWrap(true);
    m_note->setSelectable();
    m_note->setContentsMargins(px(16), px(8), px(16), px(8));
    column()->insertWidget(1, m_summary);
    column()->insertWidget(column()->indexOf(table()) + 1, m_note);
    addKey(u"O"_s, u"note"_s);
    connect(m_summary, &HandoverSummary::sinceChanged, this, &HandoverPage::requery);
    connect(m_summary, &HandoverSummary::wasRead, this, &HandoverPage::showTotals);
    connect(table(), &RecordTable::activated, this, [this] { trigger(u"open"_s); });
    start();
}

void HandoverPage::requery()
{
    ListPage::requery();
    m_summary->read();
    m_sinceRefresh.start();
}

// The summary reads all open work, which is too much to repeat for every payment.
void HandoverPage::refreshRows()
{
    constexpr qint64 kIntervalMs = 10'000;
    m_isRefreshDue = m_sinceRefresh.isValid() && !m_sinceRefresh.hasExpired(kIntervalMs);
    if (m_isRefreshDue)
        return;
    m_sinceRefresh.start();
    ListPage::refreshRows();
    m_summary->read();
}

void HandoverPage::refreshNow()
{
    m_sinceRefresh.invalidate();
    ListPage::refreshNow();
}

void HandoverPage::tick()
{
    ListPage::tick();
    if (m_summary->advanceTo(session()->serverNowUs()))
        m_isRefreshDue = true;
    if (m_isRefreshDue && isVisible() && session()->state().reads() && !session()->isPaused()
        && !session()->isMinimized() && !table()->isAiming())
        refreshRows();
}

void HandoverPage::updateActions()
{
    const int row = model()->rowOf(table()->currentId());
    m_note->setText(row < 0 ? QString() : model()->raw(row, model()->columnOf(u"note"_s)).toString());
    m_note->setHidden(m_note->text().isEmpty());
    acts()->setAllowed(u"open"_s, !linkOf(table()->currentId()).page.isEmpty());
    acts()->setAllowed(u"note"_s, obstacle().isEmpty());
    acts()->setAllowed(u"copy"_s, m_summary->totals().front() >= 0);
    acts()->setReason(obstacle());
}

void HandoverPage::trigger(const QString& action)
{
    if (action == u"note"_s)
        return addNote();
    if (action == u"inbox"_s)
        return Q_EMIT listWanted(u"inbox"_s, {});
    if (action == u"copy"_s) {
        QGuiApplication::clipboard()->setText(m_summary->plainText());
        return showResult(MessageBand::Kind::Quiet, tr("The summary is on the clipboard."));
    }
    const RecordLink link = linkOf(table()->currentId());
    if (link.page.isEmpty())
        return;
    if (link.record.isEmpty())
        Q_EMIT listWanted(link.page, {});
    else
        Q_EMIT recordWanted(link.page, link.record);
}

void HandoverPage::addNote()
{
    auto* dialog = new recovery::NoteDialog(this, tr("For the next shift. A note cannot be edited or deleted."));
    connect(dialog, &recovery::NoteDialog::noteGiven, this, [this](const QString& note) {
        submit({statement(sql::console::handover::addNote, {{u":note"_s, note}}), tr("add a handover note"),
                tr("The note was added.")},
               [this](const ActState&) { refreshNow(); });
    });
    dialog->open();
}

EmptyText HandoverPage::emptyText() const
{
    return {
        EmptyText::Kind::NothingMatches, tr("Nothing in this period."), tr("Choose an earlier time to see more."), {}};
}

void HandoverPage::showTotals()
{
    const auto totals = m_summary->totals();
    scopes()->setCount(u"opened"_s, totals.at(0));
    scopes()->setCount(u"closed"_s, totals.at(1));
    updateActions();
}

} // namespace tekil::ui::handover
