#include "ui/records/days/trial_balance_view.h"

#include "sql_console.h"
#include "ui/records/days/account_names.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/exports/task_dialog.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/tables/snapshot_model.h"

namespace tekil::ui::days {

using namespace Qt::Literals::StringLiterals;

namespace {

QVector<Column> balanceColumns()
{
    const auto money = [](const QString& id, const QString& title, int dropOrder = 0) {
        return Column{.id = id, .title = title, .kind = ColumnKind::Money, .width = 96, .dropOrder = dropOrder};
    };
    return {{.id = u"account"_s, .title = TrialBalanceView::tr("Account"), .width = 200, .hideable = false},
            money(u"opening"_s, TrialBalanceView::tr("Opening"), 1),
            money(u"debit"_s, TrialBalanceView::tr("Debit")),
            money(u"credit"_s, TrialBalanceView::tr("Credit")),
            money(u"closing"_s, TrialBalanceView::tr("Closing")),
            {.id = u"currency"_s, .title = {}, .kind = ColumnKind::Currency, .width = 44}};
}

SnapshotRecord balanceRecord(const Row& row)
{
    const auto money = [&row](int field) {
        return row.isNull(field)
                   ? QVariant()
                   : QVariant::fromValue(Amount{row.int64(field), static_cast<int>(row.int64(3)), row.text(2)});
    };
    const QString title = row.text(0) == u"matched"  ? TrialBalanceView::tr("Matched bank lines")
                          : row.text(0) == u"posted" ? TrialBalanceView::tr("Posted for those lines")
                                                     : QString(row.text(0) + u' ' + accountTitle(row.text(1)));
    return {row.text(0) + u' ' + row.text(2), {title, money(4), money(5), money(6), money(7), row.text(2)}};
}

} // namespace

TrialBalanceView::TrialBalanceView(Session* session)
    : RecordTable({}), m_session(session), m_balances(new SnapshotModel(balanceColumns, this))
{
    setModel(m_balances);
    showRows();
}

void TrialBalanceView::showDays(const QString& firstDay, const QString& lastDay, const QString& state)
{
    const QStringList wanted{firstDay, lastDay, state};
    if (std::exchange(m_shown, wanted) == wanted)
        return;
    const auto rows = std::make_shared<Rows>();
    const Query query = statement(sql::console::days::balances,
                                  {{u":first_day"_s, firstDay}, {u":last_day"_s, lastDay}});
    m_task = std::make_unique<Task>(*m_session, [rows, query](TaskContext& context) -> Result<void> {
        Result<Rows> read = context.connection().run(query);
        if (!read)
            return read.error();
        *rows = *std::move(read);
        return {};
    });
    connect(m_task.get(), &Task::finished, this, [this, rows](const Result<void>& result) {
        m_task.release()->deleteLater();
        m_rows = *rows;
        m_error = result ? QString() : taskErrorText(result.error());
        if (!result)
            forget();
        showRows();
        Q_EMIT loaded();
    });
    m_rows.clear();
    showRows();
}

void TrialBalanceView::showRows()
{
    QVector<SnapshotRecord> records;
    for (const Row& row : std::as_const(m_rows))
        records << balanceRecord(row);
    m_balances->setRecords(records);
    mainView()->setAccessibleName(tr("Trial balance"));
    const QString text = isLoading()         ? tr("Loading…")
                         : m_error.isEmpty() ? tr("No balances and no entries.")
                                             : tr("Could not load the trial balance.");
    setEmptyText({EmptyText::Kind::NothingYet, text, isLoading() ? QString() : m_error, {}});
}

} // namespace tekil::ui::days
