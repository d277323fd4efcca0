#include "ui/records/days/trial_balance_view.h"

#include "sql_console.h"
#include "ui/records/days/account_names.h"
#include "ui/records/days/money_cell.h"
#include "ui/toolkit/db/list_query.h"
#include "ui/toolkit/exports/task_dialog.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/tables/snapshot_model.h"

#include <algorithm>

namespace tekil::ui::days {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kMostCodeAccounts = 200;

QVector<Column> balanceColumns()
{
    using enum ColumnKind;
    return {Column{u"account"_s, TrialBalanceView::tr("Account"), Text, 240}.required(),
            Column{u"opening"_s, TrialBalanceView::tr("Opening"), Money, 96}.dropped(1),
            Column{u"debit"_s, TrialBalanceView::tr("Debit"), Money, 96},
            Column{u"credit"_s, TrialBalanceView::tr("Credit"), Money, 96},
            Column{u"closing"_s, TrialBalanceView::tr("Closing"), Money, 96}};
}

QVariantList balanceCells(const QString& title, const Row& row)
{
    return {title, moneyCell(row, "opening_minor"), moneyCell(row, "debit_minor"), moneyCell(row, "credit_minor"),
            moneyCell(row, "closing_minor")};
}

QString codeId(const Row& row)
{
    return row.text("account_code") + u' ' + row.text("currency");
}

QString codeTitle(const Row& row)
{
    return row.text("account_code") + u' ' + accountTitle(row.text("account_name"));
}

SnapshotRecord currencyRecord(const Row& row)
{
    const QString title = row.boolean("is_balanced") ? TrialBalanceView::tr("%1: debits equal credits")
                                                     : TrialBalanceView::tr("%1: debits and credits differ");
    return {row.text("currency"),
            {title.arg(row.text("currency")), QVariant(), moneyCell(row, "total_debit_minor"),
             moneyCell(row, "total_credit_minor"), QVariant()},
            RowRank::Heading};
}

QVector<SnapshotRecord> accountRecords(const QString& id, const Rows& accounts)
{
    QVector<SnapshotRecord> records;
    for (const Row& row : accounts.mid(0, kMostCodeAccounts)) {
        const QString number = row.asText("account_id");
        const QString title = TrialBalanceView::tr("Account %1").arg(number)
                              + (row.isNull("owner") ? QString() : u" · "_s + row.text("owner").simplified());
        records << SnapshotRecord{u"account/"_s + number, balanceCells(title, row), RowRank::Nested};
    }
    if (accounts.size() > kMostCodeAccounts) {
        QVariantList cells(balanceColumns().size());
        cells.front() = TrialBalanceView::tr("The Accounts page has the others.");
        records << SnapshotRecord{u"more/"_s + id, cells, RowRank::Nested};
    }
    return records;
}

} // namespace

void addTrialBalanceColumns(TableExport& table)
{
    table.columns = balanceColumns();
    table.cells = [](const Row& row) { return balanceCells(codeTitle(row), row); };
    table.useField(u"currency"_s, ColumnKind::Currency, "currency");
}

TrialBalanceView::TrialBalanceView(Session* session)
    : RecordTable({}), m_session(session), m_balances(new SnapshotModel(balanceColumns, this))
{
    setModel(m_balances);
    setFillingColumn(u"account"_s);
    connect(this, &RecordTable::activated, this, &TrialBalanceView::openRow);
    showRows();
}

QString TrialBalanceView::note()
{
    return tr("Debit balances are positive, credit balances negative. Double-click a row to open it.");
}

void TrialBalanceView::showDays(const QString& firstDay, const QString& lastDay, const QString& state)
{
    const QStringList wanted{firstDay, lastDay, state};
    if (std::exchange(m_shown, wanted) == wanted)
        return;
    m_firstDay = firstDay;
    m_lastDay = lastDay;
    m_rows.clear();
    m_accounts.clear();
    read(statement(sql::console::days::balances, {{u":first_day"_s, firstDay}, {u":last_day"_s, lastDay}}),
         [this](const Rows& rows) { m_rows = rows; });
}

void TrialBalanceView::read(const Query& query, const std::function<void(const Rows&)>& keep)
{
    const auto rows = std::make_shared<Rows>();
    m_task = std::make_unique<Task>(*m_session, [rows, query](TaskContext& context) -> Result<void> {
        Result<Rows> got = context.connection().run(query);
        if (!got)
            return got.error();
        *rows = *std::move(got);
        return {};
    });
    connect(m_task.get(), &Task::finished, this, [this, rows, keep](const Result<void>& result) {
        m_task.release()->deleteLater();
        m_error = result ? QString() : taskErrorText(result.error());
        if (result) {
            keep(*rows);
        } else {
            m_rows.clear();
            forget();
        }
        showRows();
        Q_EMIT loaded();
    });
    showRows();
}

void TrialBalanceView::openRow(const QString& id)
{
    if (id.startsWith(u"account/")) {
        Q_EMIT accountWanted(id.section(u'/', 1));
        return;
    }
    if (m_accounts.remove(id)) {
        showRows();
        return;
    }
    const auto code = std::ranges::find(m_rows, id, codeId);
    if (code == m_rows.end())
        return;
    read(statement(sql::console::days::balanceAccounts, {{u":first_day"_s, m_firstDay},
                                                         {u":last_day"_s, m_lastDay},
                                                         {u":code"_s, code->text("account_code")},
                                                         {u":currency"_s, code->text("currency")},
                                                         {u":exponent"_s, qint64{code->int64("exponent")}},
                                                         {u":limit"_s, kMostCodeAccounts + 1}}),
         [this, id](const Rows& rows) { m_accounts[id] = rows; });
}

void TrialBalanceView::showRows()
{
    QVector<SnapshotRecord> records;
    QString currency;
    for (const Row& row : std::as_const(m_rows)) {
        if (std::exchange(currency, row.text("currency")) != row.text("currency"))
            records << currencyRecord(row);
        const QString id = codeId(row);
        const QString mark = m_accounts.contains(id) ? u"▾ "_s : u"▸ "_s;
        records << SnapshotRecord{id, balanceCells(mark + codeTitle(row), row)};
        records << accountRecords(id, m_accounts.value(id));
    }
    m_balances->setRecords(records);
    mainView()->setAccessibleName(tr("Trial balance"));
    const QString text = isLoading()         ? tr("Loading…")
                         : m_error.isEmpty() ? tr("No balances and no entries.")
                                             : tr("Could not load the trial balance.");
    setEmptyText({EmptyText::Kind::NothingYet, text, isLoading() ? QString() : m_error, {}});
}

} // namespace tekil::ui::days
