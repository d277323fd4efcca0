#include "ui/pages/books/days/day_detail.h"

#include "sql_console.h"
#include "ui/pages/books/days/bank_view.h"
#include "ui/pages/books/days/day_export.h"
#include "ui/pages/books/days/day_tables.h"
#include "ui/pages/books/days/range_export.h"
#include "ui/records/actions/day_words.h"
#include "ui/records/actions/request_dialog.h"
#include "ui/records/assignments/work_dialogs.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/inputs/count_tabs.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QJsonDocument>

#include <algorithm>

namespace tekil::ui::days {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kBalancesTab = 0, kChecklistTab = 1, kBankTab = 2;

// The fields of record.sql.
enum DayField : std::uint8_t {
    DayStatus,
    DayZone,
    DayStartsUs,
    DayEndsUs,
    DayRequest,
    DayRequester,
    DayApprover,
    DayClosedUs,
    DayDigest,
    DayFirstOpen,
    DayAnyClosed,
    DayMonthStart,
    DayProgress,
};

QStringList dayReports()
{
    return {u"trial-balance"_s, u"journal"_s, u"detailed-journal"_s, u"range"_s};
}

QString minuteText(const Formatter& words, std::int64_t us)
{
    return words.date(us) + u' ' + words.shortTime(us).left(5);
}

} // namespace

DayDetail::DayDetail(Session* session)
    : RecordInspector(session), m_title(new Label({}, Face::Title, QFont::Bold)),
      m_period(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_summary(new Label({}, Face::Body)),
      m_itemNote(new Label({}, Face::Second, QFont::Normal, Ink::Second)), m_tabs(new CountTabs),
      m_itemModel(new SnapshotModel(itemColumns, this)), m_items(new RecordTable(tr("Checklist"))),
      m_balances(new TrialBalanceView(session)), m_bank(new BankView), m_acts(new ActionBar)
{
    auto* head = new QVBoxLayout;
    head->setContentsMargins(px(16), px(12), px(16), px(8));
    head->setSpacing(px(4));
    for (Label* line : {m_title, m_period, m_summary}) {
        line->setWordWrap(true);
        head->addWidget(line);
    }
    m_summary->setSelectable();
    m_itemNote->setWordWrap(true);
    m_itemNote->setContentsMargins(px(16), px(6), px(16), px(6));
    m_tabs->add(tr("Trial balance"));
    m_tabs->add({});
    m_tabs->add(tr("Bank"));
    m_items->setModel(m_itemModel);
    for (const auto& [action, text] :
         {std::pair(u"item"_s, tr("Open item")), std::pair(u"carry"_s, tr("Carry…")),
          std::pair(u"carry_all"_s, tr("Carry all…")), std::pair(u"close"_s, tr("Request close…")),
          std::pair(u"request"_s, tr("Open request")), std::pair(u"trial-balance"_s, tr("Export trial balance")),
          std::pair(u"journal"_s, tr("Export journal")),
          std::pair(u"detailed-journal"_s, tr("Export detailed journal")), std::pair(u"range"_s, tr("Export days…"))})
        m_acts->add(action, text);
    body()->addLayout(head);
    body()->addWidget(m_tabs);
    body()->addWidget(m_items, 1);
    body()->addWidget(m_balances, 1);
    body()->addWidget(m_bank, 1);
    body()->addWidget(m_itemNote);
    body()->addWidget(m_acts);
    connect(m_tabs, &QTabBar::currentChanged, this, &DayDetail::showTab);
    connect(m_tabs, &QTabBar::currentChanged, this, [this](int tab) {
        if (tab == kBankTab)
            readNow();
    });
    connect(m_bank, &BankView::recordWanted, this, &DayDetail::recordWanted);
    connect(m_balances, &TrialBalanceView::accountWanted, this,
            [this](const QString& number) { Q_EMIT recordWanted(u"accounts"_s, number); });
    connect(m_items, &RecordTable::selectionChanged, this, &DayDetail::showTab);
    connect(m_items, &RecordTable::activated, this, &DayDetail::openItem);
    connect(m_acts, &ActionBar::triggered, this, &DayDetail::trigger);
    m_tabs->setAccessibleName(tr("Day tabs"));
    m_items->setEmptyText({EmptyText::Kind::AllDone, tr("No open items."), {}, {}});
    showNotice(tr("No day selected."), tr("Select a day in the list."));
}

void DayDetail::open(const QString& id)
{
    if (id != recordId())
        m_pause = {};
    m_balances->forget();
    RecordInspector::open(id);
}

void DayDetail::refresh()
{
    m_isReadDue = !m_pause.hasExpired();
    if (!m_isReadDue)
        readNow();
}

void DayDetail::readNow()
{
    m_isReadDue = false;
    if (recordId().isEmpty() || !session()->state().reads())
        return;
    m_reading.start();
    m_pause.setRemainingTime(kStatementTimeoutMs);
    RecordInspector::refresh();
}

void DayDetail::tick()
{
    if (m_isReadDue && isVisible())
        refresh();
}

QVector<Query> DayDetail::queries() const
{
    const QVector<std::pair<QString, QVariant>> day{{u":day"_s, recordId()}};
    QVector<Query> wanted{statement(sql::console::days::record, day), statement(sql::console::days::items, day)};
    if (m_tabs->currentIndex() == kBankTab)
        wanted << statement(sql::console::days::bank, day);
    return wanted;
}

void DayDetail::received(const Answer& got)
{
    m_pause.setRemainingTime(4 * m_reading.elapsed());
    if (got.rows.front().isEmpty())
        return showNotice(tr("This day is not in the list."), tr("Select a day in the list."));
    const Row& day = got.rows.front().front();
    if (std::exchange(m_day, recordId()) != recordId())
        m_items->clearSelection();
    m_status = day.text(DayStatus);
    m_zone = day.text(DayZone);
    m_requestId = day.text(DayRequest);
    m_monthStart = day.text(DayMonthStart);
    m_rows = got.rows.at(1);
    m_openCount = m_rows.isEmpty() ? 0 : m_rows.front().int64(ItemOpenCount);

    QVector<SnapshotRecord> items;
    for (const Row& row : std::as_const(m_rows))
        items << itemRecord(row);
    m_itemModel->setRecords(items);
    m_bank->showLines(got.rows.size() > 2 ? std::optional(got.rows.at(2)) : std::nullopt);
    m_balances->showDays(m_day, m_day, m_status + m_zone);

    const bool isClosed = m_status == u"closed"_s;
    const Formatter inZone(formatter().language(), QTimeZone(m_zone.toUtf8()));
    m_title->setText(actions::dayText(m_day) + u" · "_s + dayStatus(m_status).word);
    m_period->setText(u"%1 – %2, %3"_s.arg(minuteText(inZone, day.int64(DayStartsUs)),
                                           minuteText(inZone, day.int64(DayEndsUs)), m_zone));
    m_summary->setText(summaryOf(day));
    m_tabs->setTabText(kChecklistTab, isClosed ? tr("Carried items") : tr("Checklist"));
    m_tabs->setCount(kChecklistTab, m_rows.isEmpty() ? 0 : static_cast<int>(m_rows.front().int64(ItemCount)));
    showTab();
    showBody();
}

QString DayDetail::summaryOf(const Row& day) const
{
    if (m_status == u"closed"_s)
        return tr("Closed at %1. Requested by %2, approved by %3. Digest %4.")
            .arg(minuteText(formatter(), day.int64(DayClosedUs)), day.text(DayRequester), day.text(DayApprover),
                 day.text(DayDigest).left(16));
    if (m_status == u"running"_s)
        return tr("This day can be closed after it ends.");
    if (!day.isNull(DayProgress))
        return actions::dayCloseProgress(QJsonDocument::fromJson(day.text(DayProgress).toUtf8()).object());
    if (m_status == u"requested"_s)
        return tr("%1 has requested its close.").arg(day.text(DayRequester));
    QStringList sentences{m_openCount == 0 ? tr("This day is ready to close.")
                                           : tr("Items to resolve or carry: %1.").arg(formatter().count(m_openCount))};
    if (!day.boolean(DayAnyClosed))
        sentences << tr("The first close takes all earlier entries as opening balances.");
    else if (day.text(DayFirstOpen) != m_day)
        sentences << tr("The checklist and the close include the open days since %1.")
                         .arg(actions::dayText(day.text(DayFirstOpen)));
    return sentences.join(u' ');
}

void DayDetail::showTab()
{
    m_items->setVisible(m_tabs->currentIndex() == kChecklistTab);
    m_balances->setVisible(m_tabs->currentIndex() == kBalancesTab);
    m_bank->setVisible(m_tabs->currentIndex() == kBankTab);
    showItemNote();
    updateActions();
}

const Row* DayDetail::itemOf(const QString& id) const
{
    const auto found = std::ranges::find_if(m_rows, [&id](const Row& row) { return row.text(ItemId) == id; });
    return found == m_rows.end() ? nullptr : &*found;
}

void DayDetail::showItemNote()
{
    const QStringList selected = m_items->selectedIds();
    const Row* item = selected.size() == 1 ? itemOf(selected.front()) : nullptr;
    QString text;
    if (m_tabs->currentIndex() == kBankTab)
        text = m_bank->note();
    else if (m_tabs->currentIndex() == kBalancesTab)
        text = TrialBalanceView::note()
               + (m_status == u"running"_s ? QString(u' ' + tr("The figures are as of when you opened this day."))
                                           : QString());
    else if (item && !item->isNull(ItemCarriedBy))
        text = tr("Carried by %1 at %2. %3")
                   .arg(item->text(ItemCarriedBy), minuteText(formatter(), item->int64(ItemCarriedUs)),
                        item->text(ItemNote));
    else if (item && !item->isNull(ItemPreviousNote))
        text = tr("Note at the last close: %1").arg(item->text(ItemPreviousNote));
    else if (!m_rows.isEmpty() && m_rows.front().int64(ItemCount) > m_rows.size())
        text = tr("The first %1 items are shown.").arg(formatter().count(m_rows.size()));
    m_itemNote->setText(text);
    m_itemNote->setHidden(text.isEmpty());
}

void DayDetail::setObstacle(const QString& obstacle)
{
    m_obstacle = obstacle;
    updateActions();
}

void DayDetail::updateActions()
{
    const bool isOpen = m_status == u"open"_s, isFree = m_obstacle.isEmpty();
    const qsizetype selected = m_items->selectedIds().size();
    m_acts->setOffered(u"item"_s, !m_rows.isEmpty() && m_tabs->currentIndex() == kChecklistTab);
    m_acts->setAllowed(u"item"_s, selected == 1);
    m_acts->setOffered(u"carry"_s, isOpen && m_tabs->currentIndex() == kChecklistTab);
    for (const QString& action : {u"carry_all"_s, u"close"_s})
        m_acts->setOffered(action, isOpen);
    m_acts->setAllowed(u"carry"_s, isFree && selected > 0);
    m_acts->setAllowed(u"carry_all"_s, isFree && m_openCount > 0);
    m_acts->setAllowed(u"close"_s, isFree && m_openCount == 0);
    m_acts->setOffered(u"request"_s, !m_requestId.isEmpty());
    for (const QString& report : dayReports())
        m_acts->setOffered(report, m_status == u"closed"_s);
    m_acts->setReason(isOpen ? m_obstacle : QString());
}

void DayDetail::trigger(const QString& action)
{
    if (action == u"item"_s)
        openItem(m_items->selectedIds().value(0));
    else if (action == u"carry"_s)
        carry(m_items->selectedIds());
    else if (action == u"carry_all"_s)
        carry({});
    else if (action == u"close"_s)
        requestClose();
    else if (action == u"request"_s)
        Q_EMIT recordWanted(u"approvals"_s, m_requestId);
    else if (action == u"range"_s)
        askForRangeExport(this, *session(), QDate::fromString(m_monthStart, Qt::ISODate),
                          QDate::fromString(m_day, Qt::ISODate));
    else
        exportDays(this, *session(), m_day, m_day, action);
}

void DayDetail::openItem(const QString& id)
{
    const Row* item = itemOf(id);
    if (!item)
        return;
    const QString kind = item->text(ItemKind);
    if (kind == u"missing_file"_s || kind == u"missing_statement"_s)
        Q_EMIT listWanted(u"reconciliation"_s, {});
    else if (kind == u"suggested_deposit"_s)
        Q_EMIT recordWanted(u"inbox"_s, u"suggestion/"_s + item->text(ItemObject));
    else if (kind == u"unmatched_deposit"_s)
        Q_EMIT recordWanted(u"reconciliation"_s, item->text(ItemObject));
    else if (kind == u"clearing"_s || kind == u"bank_difference"_s)
        Q_EMIT listWanted(u"clearing"_s, {});
    else if (kind == u"unknown_withdrawal"_s)
        Q_EMIT recordWanted(u"record"_s, id);
    else if (kind.startsWith(u"unknown_"_s))
        Q_EMIT recordWanted(u"record"_s, item->text(ItemObject));
    else
        Q_EMIT recordWanted(u"reconciliation"_s, id); // case/ID, file/ID or payout/ID
}

void DayDetail::carry(const QStringList& items)
{
    m_tabs->setCurrentIndex(kChecklistTab); // the items stay in sight behind the form
    const QString day = actions::dayText(m_day),
                  count = formatter().count(items.isEmpty() ? m_openCount : items.size());
    auto* dialog = new recovery::NoteDialog(this, {});
    dialog->setHeading(tr("Carry to the next day"),
                       tr("Items of %1: %2. Say why they stay open; the approver reads this note.").arg(day, count));
    dialog->actButton()->setText(tr("Carry"));
    const QVariant list = items.isEmpty() ? QVariant(QMetaType::fromType<QString>())
                                          : QVariant(QString(u'{' + items.join(u',') + u'}'));
    connect(dialog, &recovery::NoteDialog::noteGiven, this, [this, list, day, isoDay = m_day](const QString& note) {
        Q_EMIT actionWanted(
            {statement(sql::console::days::carry, {{u":day"_s, isoDay}, {u":items"_s, list}, {u":note"_s, note}}),
             tr("carry items of %1").arg(day), tr("The items were carried to the next day.")});
    });
    dialog->open();
}

void DayDetail::requestClose()
{
    const auto facts = [day = m_day] { return actions::ActionFacts{.objectId = day, .object = actions::dayText(day)}; };
    auto* dialog = new actions::RequestDialog(session(), u"close_day"_s, actions::subjectOf(u"close_day"_s, facts),
                                              this);
    connect(dialog, &actions::RequestDialog::requested, this, &DayDetail::readNow);
    dialog->open();
}

} // namespace tekil::ui::days
