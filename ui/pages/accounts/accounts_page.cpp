#include "ui/pages/accounts/accounts_page.h"

#include "core/base/clock.h"
#include "sql_console.h"
#include "ui/pages/accounts/account_words.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QRegularExpression>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr std::chrono::seconds kBooksLeast{2};

FindHit hitOf(const Row& row)
{
    FindHit hit;
    hit.id = QString::number(row.int64(0));
    hit.icon = Icon::Accounts;
    hit.amount = formatter().money(row.int64(8), static_cast<int>(row.int64(6)), row.text(5));
    return hit;
}

QVector<Column> accountColumns()
{
    QVector<Column> columns{
        {u"account"_s, AccountsPage::tr("No."), ColumnKind::Text, 96, false, true, false},
        {u"owner"_s, AccountsPage::tr("Owner"), ColumnKind::Text, 400},
        {u"reserved"_s, AccountsPage::tr("Reserved"), ColumnKind::Money, 160},
        {u"available"_s, AccountsPage::tr("Available"), ColumnKind::Money, 160, false, false, false},
        {u"currency"_s, {}, ColumnKind::Currency, 44, false, false, false},
    };
    columns[0].whole = true;
    columns[2].dropOrder = 1;
    return columns;
}

class AccountSource : public ListSource {
public:
    using ListSource::ListSource;

private:
    std::optional<QVector<Query>> queriesFor(const PageRequest& request) const override
    {
        const auto parsed = AccountFilter::parse(request.query.filter);
        if (!std::holds_alternative<AccountFilter>(parsed))
            return std::nullopt;
        const AccountFilter& filter = std::get<AccountFilter>(parsed);
        ListQuery list(sql::console::ledger::accounts);
        filter.applyTo(list);
        QVector<Query> queries{paged(list, request, {u":cursor"_s})};
        if (filter.isEmpty() && request.place == PageRequest::Place::Head)
            queries << statement(sql::console::ledger::estimate);
        return queries;
    }

    RecordRow rowOf(const Row& row) const override
    {
        const auto exponent = static_cast<int>(row.int64(6));
        const QString currency = row.text(5);
        RecordRow record;
        record.id = QString::number(row.int64(0));
        record.cursor = record.id;
        QString name = nameOf({row.int64(0), row.text(1), row.text(2), row.text(3), row.text(4)});
        if (row.text(9) == u"closed"_s)
            name = AccountsPage::tr("closed · %1", "an account's owner").arg(name);
        record.cells = {record.id, name,
                        row.int64(7) == 0 ? QVariant() : QVariant::fromValue(Amount{row.int64(7), exponent, currency}),
                        QVariant::fromValue(Amount{row.int64(8), exponent, currency}), currency};
        return record;
    }
};

} // namespace

AccountsPage::AccountsPage(Session* session)
    : ListPage(session, {.id = u"accounts"_s,
                         .columns = accountColumns,
                         .source = new AccountSource(session),
                         .detail = new AccountDetail(session),
                         .sortColumn = u"account"_s,
                         .order = Qt::AscendingOrder,
                         .syntax = accountSyntax(),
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
        return {EmptyText::Kind::NothingYet, tr("No accounts yet."), tr("Open one on the Setup page."), {}};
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
        for (const Row& row : got.rows.front()) {
            FindHit hit = hitOf(row);
            hit.title = tr("Account %1").arg(hit.id);
            hit.detail = kindWord(row.text(2)) + u" · "_s
                         + nameOf({row.int64(0), row.text(1), row.text(2), row.text(3), row.text(4)});
            hit.by = tr("account");
            answer.hits << hit;
        }
        then(answer);
    });
}

void AccountsPage::retranslate()
{
    filterField()->setPlaceholderText(tr("Number, owner, currency"));
    filterField()->setToolTip(tr("account: owner: kind: currency: state:"));
    showBooks();
}

} // namespace tekil::ui::ledger
