#include "ui/pages/accounts/accounts_page.h"

#include "core/base/clock.h"
#include "sql_console.h"
#include "ui/pages/accounts/account_list.h"
#include "ui/pages/accounts/account_words.h"
#include "ui/records/setup/setup_forms.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/exports/export_dialog.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QRegularExpression>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::chrono::seconds kBooksLeast{2};

} // namespace

AccountsPage::AccountsPage(Session* session)
    : ListPage(session, {.id = u"accounts"_s,
                         .source = new ListSource(session, accountList()),
                         .detail = new AccountDetail(session),
                         .sortColumn = u"account"_s,
                         .order = Qt::AscendingOrder,
                         .actions = {{u"account.add"_s, setup::setupNoun(u"account"_s).actions.front().button},
                                     {u"settings"_s, tr("Export with status and kind")}},
                         .listWidth = 448,
                         .followsPayments = true}),
      m_books(new overview::BooksLine)
{
    header().row->addWidget(views());
    column()->addWidget(m_books);
    splitter()->widget(0)->setMaximumWidth(QWIDGETSIZE_MAX);
    table()->setFillingColumn(u"owner"_s);
    detail()->hide();
    // Through the window, which remembers the list for Back.
    const auto openRow = [this](const QString& id) { Q_EMIT recordWanted(u"accounts"_s, id); };
    connect(table(), &RecordTable::activated, this, openRow);
    for (const RecordView* view : {table()->mainView(), table()->frozenView()})
        connect(view, &QAbstractItemView::clicked, this,
                [this, openRow](const QModelIndex& index) { openRow(model()->recordId(index.row())); });
    connect(detail(), &DetailView::closeRequested, this, [openRow] { openRow({}); });
    connect(detail(), &DetailView::changed, this, [this] {
        if (hasFocus()) // the ledger is hidden until the account is read
            focusContent();
    });
    start();
}

void AccountsPage::open(const QString& accountId)
{
    const bool wasAccount = showsAccount();
    splitter()->widget(0)->setVisible(accountId.isEmpty());
    detail()->setHidden(accountId.isEmpty());
    if (!accountId.isEmpty()) {
        table()->select(accountId);
        detail()->open(accountId);
    }
    if (wasAccount != showsAccount())
        refreshRows();
    if (isVisible())
        focusContent();
    Q_EMIT statusChanged();
}

PagePlace AccountsPage::place() const
{
    return {filter(), showsAccount() ? detail()->recordId() : QString()};
}

void AccountsPage::goTo(const PagePlace& place)
{
    if (place.filter != filter())
        showFiltered(place.filter);
    open(place.record);
}

void AccountsPage::showFiltered(const QString& filter)
{
    open({});
    ListPage::showFiltered(filter);
}

bool AccountsPage::clearFilter()
{
    if (!showsAccount())
        return ListPage::clearFilter();
    Q_EMIT detail()->closeRequested();
    return true;
}

void AccountsPage::focusContent()
{
    if (!showsAccount())
        return ListPage::focusContent();
    (detail()->ledger()->isVisible() ? static_cast<QWidget*>(detail()->ledger()) : this)
        ->setFocus(Qt::ShortcutFocusReason);
}

void AccountsPage::focusFilter()
{
    open({});
    ListPage::focusFilter();
}

void AccountsPage::updateActions()
{
    acts()->setObstacle(u"account.add"_s, setup::setupObstacle(*session()));
}

void AccountsPage::trigger(const QString& action)
{
    if (action == u"account.add")
        return setup::openSetupForm(session(), setup::setupNoun(u"account"_s).actions.front(), {}, resultBand(),
                                    [this] { refreshNow(); });
    TableExport table{.title = word(), .query = statement(sql::console::setup::accounts, {{u":limit"_s, 1}})};
    setup::useEntryColumns(table, u"account"_s);
    exportCsv(this, *session(), table);
}

void AccountsPage::tick()
{
    ListPage::tick();
    showBooks();
}

void AccountsPage::refreshRows()
{
    if (showsAccount())
        return detail()->refresh();
    if (takeFullRefresh())
        model()->refresh();
    readBooks();
}

void AccountsPage::readBooks()
{
    if (bootTime() - m_booksAt < kBooksLeast || !session()->state().reads())
        return;
    m_booksAt = bootTime();
    session()->ask(Lane::Read, overview::booksQueries(), this, [this](const Answer& got) {
        if (got.failed())
            return;
        m_reading = overview::booksOf(got.rows, session()->serverNowUs());
        showBooks();
    });
}

// Its age goes on while data is current, and stands still while it is not.
void AccountsPage::showBooks()
{
    if (m_reading && isVisible())
        m_books->setReading(*m_reading, session()->state().reads() ? session()->serverNowUs() : m_reading->serverNowUs);
}

EmptyText AccountsPage::emptyText() const
{
    if (filter().isEmpty())
        return {EmptyText::Kind::NothingYet, tr("No accounts yet."), tr("An admin or finance operator opens one."), {}};
    return {EmptyText::Kind::NothingMatches, tr("No account matches %1.").arg(filter()),
            tr("Press Esc to clear the filter."), tr("Clear filter")};
}

QString AccountsPage::matchText() const
{
    const auto total = model()->total();
    return total && total->exact ? formatter().count(total->count)
                                 : tr("more than %1").arg(formatter().count(model()->rowCount()));
}

QString AccountsPage::countText(std::int64_t /*count*/, bool isExact) const
{
    const auto total = model()->total();
    const QString shown = formatter().count(model()->rowCount());
    return total ? tr("%1 of %2%3 accounts").arg(shown, isExact ? QString() : u"~"_s, formatter().count(total->count))
                 : tr("%1 or more accounts").arg(shown);
}

QStringList AccountsPage::statusParts() const
{
    return showsAccount() ? QStringList{detail()->statusPart()} : ListPage::statusParts();
}

void AccountsPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    session()->cancel(m_find);
    static const QRegularExpression number(u"\\A[0-9]{1,18}\\z"_s);
    const QString wanted = text.trimmed();
    if (!number.match(wanted).hasMatch())
        return then({}); // an account is found by its number, a name only by the page's own filter
    const QVector<Query> queries{statement(sql::console::ledger::findAccount, {{u":number"_s, wanted.toLongLong()}})};
    m_find = session()->ask(Lane::Inspector, queries, this, [then](const Answer& got) {
        FindAnswer answer;
        if (got.failed()) {
            answer.problem = problemOf(*got.error).what;
            return then(answer);
        }
        for (const Row& row : got.rows.front())
            answer.hits << FindHit{.id = row.asText("account_id"),
                                   .icon = Icon::Accounts,
                                   .title = tr("Account %1").arg(row.int64("account_id")),
                                   .amount = formatter().money(row.int64("available_minor"),
                                                               static_cast<int>(row.int64("exponent")),
                                                               row.text("currency")),
                                   .detail = kindWord(row.text("kind")) + u" · "_s + ownerOf(row),
                                   .by = tr("account")};
        then(answer);
    });
}

} // namespace tekil::ui::ledger
