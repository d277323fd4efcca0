// Holds list and account together: one selection, one filter, one age.
#include "ui/ledger/accounts_page.h"

#include "core/base/clock.h"
#include "sql_console.h"
#include "ui/db/problem.h"
#include "ui/ledger/account_detail.h"
#include "ui/ledger/account_words.h"
#include "ui/lists/saved_views.h"
#include "ui/records/overview/books_line.h"
#include "ui/widgets/inputs/controls.h"
#include "ui/widgets/inputs/field.h"
#include "ui/widgets/inputs/term_completer.h"
#include "ui/widgets/tables/record_table.h"
#include "ui/widgets/tables/record_view.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QEvent>
#include <QItemSelectionModel>
#include <QMenu>
#include <QPainter>
#include <QRegularExpression>
#include <QSettings>
#include <QSplitter>

#include <utility>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

using namespace std::chrono_literals;

constexpr int kMaster = 408, kMasterLeast = 320, kMasterMost = 720;
constexpr int kSmallWindow = 600; // rows that may be read again at every ring of the bell
constexpr std::int64_t kFullReadUs = 10'000'000; // a larger window is read again this often
constexpr auto kBooksLeast = 2000ms;
const QString kStateKey = u"accounts"_s;

FindHit hitOf(const Row& row)
{
    FindHit hit;
    hit.id = QString::number(row.int64(0));
    hit.icon = Icon::Accounts;
    hit.amount = formatter().money(row.int64(8), static_cast<int>(row.int64(6)), row.text(5));
    return hit;
}

} // namespace

AccountsPage::AccountsPage(Session* session, QWidget* parent)
    : DeskPage(parent), m_session(session), m_source(new AccountSource(session, this)),
      m_detail(new AccountDetail(session)), m_title(new Label({}, Face::Title, QFont::Bold)),
      m_scope(new Label({}, Face::Body, QFont::Normal, Ink::Second)), m_filter(new Field(Field::Kind::Filter, {})),
      m_views(new ViewsButton(
          kStateKey, session->facts().login,
          [this] {
              return SavedView{{}, m_goodFilter, m_table->sortColumn(), m_table->sortOrder(), m_table->chosenColumns()};
          })),
      m_tablePlace(new QWidget), m_split(new QSplitter(Qt::Horizontal)), m_books(new overview::BooksLine)
{
    build();
    const QString kept = keptFilter(kStateKey, session->facts().login);
    if (std::holds_alternative<AccountFilter>(AccountFilter::parse(kept)))
        m_goodFilter = kept;
    m_filter->setText(m_goodFilter);
    connect(m_session, &Session::changed, this, &AccountsPage::onLive);
    connect(m_session, &Session::stateChanged, this, [this] {
        showScope();
        if (m_session->state().reads())
            onLive();
    });
    connect(m_filter, &Field::settled, this, [this](const QString& text) {
        const QString before = m_goodFilter;
        applyFilter(text);
        if (m_goodFilter == before)
            return;
        m_views->setChosen({});
        keepFilter(kStateKey, m_session->facts().login, m_goodFilter);
    });
    connect(m_views, &ViewsButton::chosen, this, &AccountsPage::showView);
    connect(m_detail, &AccountDetail::statusChanged, this, &DeskPage::statusChanged);
    connect(m_detail, &AccountDetail::paymentWanted, this,
            [this](const QString& operationId) { Q_EMIT recordWanted(u"payments"_s, operationId); });
    connect(m_detail, &AccountDetail::accountWanted, this, [this](qint64 id) {
        Q_EMIT placeLeft();
        open(QString::number(id));
    });
    makeTable();
    retranslate();
}

AccountsPage::~AccountsPage()
{
    delete m_table; // before its model
}

void AccountsPage::build()
{
    auto* whole = new QHBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->setSpacing(0);
    auto* master = new QWidget;
    auto* column = new QVBoxLayout(master);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(px(16), px(12), px(16), 0);
    head->setSpacing(px(12));
    head->addWidget(m_title);
    m_scope->setElided(true);
    head->addWidget(m_scope, 1);
    head->addWidget(m_views);
    column->addLayout(head);
    auto* filterRow = new QVBoxLayout;
    filterRow->setContentsMargins(px(16), px(12), px(16), px(12));
    filterRow->setSpacing(px(2));
    filterRow->addWidget(m_filter);
    filterRow->addWidget(new FieldError(m_filter));
    connect(new TermCompleter(m_filter, accountFilterOffers), &TermCompleter::completed, m_filter, &Field::settled);
    column->addLayout(filterRow);
    auto* place = new QVBoxLayout(m_tablePlace);
    place->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_tablePlace, 1);
    column->addWidget(m_books);
    master->setMinimumWidth(px(kMasterLeast));
    master->setMaximumWidth(px(kMasterMost));
    m_split->setHandleWidth(1);
    m_split->setChildrenCollapsible(false);
    m_split->addWidget(master);
    m_split->addWidget(m_detail);
    m_split->setStretchFactor(0, 0);
    m_split->setStretchFactor(1, 1);
    m_split->setSizes({std::max(1, QSettings().value(u"accounts/width"_s, px(kMaster)).toInt()), px(1000)});
    connect(m_split, &QSplitter::splitterMoved, this,
            [this] { QSettings().setValue(u"accounts/width"_s, m_split->sizes().value(0)); });
    whole->addWidget(m_split);
}

void AccountsPage::makeTable()
{
    m_model = new KeysetModel(accountColumns(), m_source, this);
    m_table = new RecordTable(tr("Accounts"));
    m_table->setModel(m_model);
    m_table->setStateKey(kStateKey);
    m_table->setSort(u"account"_s, Qt::AscendingOrder);
    m_table->mainView()->setSelectionMode(QAbstractItemView::SingleSelection);
    m_tablePlace->layout()->addWidget(m_table);
    connect(m_table, &RecordTable::sortRequested, this,
            [this](const QString& column, Qt::SortOrder order) { m_model->setQuery({m_goodFilter, column, order}); });
    connect(m_table, &RecordTable::currentChanged, this, [this](const QString& id) {
        if (!id.isEmpty() && !m_filling)
            m_detail->open(id.toLongLong());
    });
    connect(m_table, &RecordTable::activated, this, [this](const QString& id) {
        m_detail->open(id.toLongLong());
        m_detail->ledger()->setFocus(Qt::OtherFocusReason);
    });
    connect(m_table, &RecordTable::emptyActionRequested, this, [this] {
        clearFilter();
        m_filter->setFocus();
    });
    for (const auto signal : {&RecordModel::statusChanged, &RecordModel::totalChanged})
        connect(m_model, signal, this, [this] {
            showTrailing();
            Q_EMIT statusChanged();
        });
    // The account that is open keeps its place in the list, and where none is the first one opens.
    connect(m_model, &QAbstractItemModel::rowsAboutToBeInserted, m_table, [this] { m_filling = true; });
    connect(m_model, &QAbstractItemModel::rowsInserted, m_table, [this] {
        m_filling = false;
        const QString opened = QString::number(m_detail->accountId());
        if (m_detail->accountId() == 0)
            m_table->select(m_model->recordId(0));
        else if (m_table->currentId() != opened)
            m_table->select(opened);
    });
    showEmptyText();
}

QString AccountsPage::id() const
{
    return u"accounts"_s;
}

QString AccountsPage::word() const
{
    return tr("Accounts");
}

void AccountsPage::focusFilter()
{
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void AccountsPage::focusContent()
{
    m_table->setFocus(Qt::ShortcutFocusReason);
}

void AccountsPage::refreshNow()
{
    m_model->readAgain();
    m_detail->refresh();
    readBooks();
}

void AccountsPage::showColumns()
{
    m_table->columnMenu()->popup(m_table->mapToGlobal(QPoint(px(16), px(28))));
}

void AccountsPage::showFiltered(const QString& filter)
{
    m_views->setChosen({});
    m_filter->setText(filter);
    applyFilter(filter);
}

void AccountsPage::open(const QString& recordId)
{
    m_table->select(recordId);
    m_detail->open(recordId.toLongLong());
    Q_EMIT inspectorWanted(true);
}

void AccountsPage::showView(const SavedView& view)
{
    tekil::ui::applyColumns(*m_table, view);
    m_table->setSort(view.sortColumn, view.order);
    showFiltered(view.filter);
    keepFilter(kStateKey, m_session->facts().login, m_goodFilter);
    if (m_model->query().sortColumn != view.sortColumn || m_model->query().order != view.order)
        m_model->setQuery({m_goodFilter, view.sortColumn, view.order});
}

bool AccountsPage::clearFilter()
{
    if (m_goodFilter.isEmpty())
        return false;
    showFiltered({});
    keepFilter(kStateKey, m_session->facts().login, {});
    return true;
}

PagePlace AccountsPage::place() const
{
    return {m_goodFilter, m_detail->accountId() == 0 ? QString() : QString::number(m_detail->accountId())};
}

void AccountsPage::goTo(const PagePlace& place)
{
    if (place.filter != m_goodFilter)
        showFiltered(place.filter);
    if (!place.record.isEmpty())
        open(place.record);
}

void AccountsPage::tick()
{
    m_detail->tick();
    showScope();
    showBooks();
}

void AccountsPage::applyFilter(const QString& text)
{
    const QString filter = text.simplified();
    const auto parsed = AccountFilter::parse(filter);
    if (const auto* problem = std::get_if<AccountFilterProblem>(&parsed)) {
        m_filter->setError(sentenceOf(*problem));
        m_filter->setTrailing({});
        return;
    }
    m_filter->setError({});
    showTrailing();
    if (filter == m_goodFilter)
        return;
    m_goodFilter = filter;
    showEmptyText();
    m_started = true;
    m_model->setQuery({filter, m_model->query().sortColumn, m_model->query().order});
}

void AccountsPage::showEvent(QShowEvent* event)
{
    DeskPage::showEvent(event);
    if (!std::exchange(m_started, true))
        m_model->setQuery({m_goodFilter, u"account"_s, Qt::AscendingOrder});
    if (std::exchange(m_missed, false))
        onLive();
    readBooks();
}

void AccountsPage::onLive()
{
    m_missed = !isVisible();
    if (m_missed || !m_started)
        return;
    const std::int64_t now = m_session->serverNowUs();
    if (m_model->rowCount() <= kSmallWindow || now - m_fullReadUs > kFullReadUs) {
        m_fullReadUs = now;
        m_model->refresh();
    }
    m_detail->refresh();
    readBooks();
}

void AccountsPage::readBooks()
{
    if (bootTime() - m_booksAt < kBooksLeast || !m_session->state().reads())
        return;
    m_booksAt = bootTime();
    m_session->ask(Lane::Read, overview::booksQueries(), this, [this](const Answer& got) {
        if (got.failed())
            return;
        m_reading = overview::booksOf(got.rows, m_session->serverNowUs());
        showBooks();
    });
}

// Its age goes on while data is current, and stands still while it is not.
void AccountsPage::showBooks()
{
    if (m_reading && isVisible())
        m_books->setReading(*m_reading, m_session->state().reads() ? m_session->serverNowUs() : m_reading->serverNowUs);
}

void AccountsPage::showScope()
{
    const ConnectionState& state = m_session->state();
    const bool old = !state.reads() && state.kind != ConnectionState::Kind::Connecting;
    m_scope->setText(
        tr("as of %1", "a time, or now").arg(old ? formatter().shortTime(m_session->dataAsOfUs()) : tr("now")));
}

void AccountsPage::showEmptyText()
{
    if (m_goodFilter.isEmpty())
        return m_table->setEmptyText({EmptyText::Kind::NothingYet,
                                      tr("There are no accounts yet."),
                                      tr("One is opened with tekild admin account open."),
                                      {}});
    m_table->setEmptyText({EmptyText::Kind::NothingMatches, tr("No account matches %1.").arg(m_goodFilter),
                           tr("Clear the filter with Esc to see all."), tr("Clear filter")});
}

void AccountsPage::showTrailing()
{
    const auto total = m_model->total();
    if (m_goodFilter.isEmpty() || !m_filter->error().isEmpty())
        return m_filter->setTrailing({});
    if (m_model->status().kind == RecordStatus::Kind::Loading)
        return m_filter->setTrailing(tr("searching"));
    m_filter->setTrailing(total && total->exact ? formatter().count(total->count)
                                                : tr("more than %1").arg(formatter().count(m_model->rowCount())));
}

QStringList AccountsPage::statusParts() const
{
    if (const QString notRead = notReadWords(*m_model); !notRead.isEmpty())
        return {notRead};
    QStringList parts;
    const Formatter& words = formatter();
    const auto total = m_model->total();
    const QString shown = words.count(m_model->rowCount());
    if (total)
        parts << tr("%1 of %2%3 accounts").arg(shown, total->exact ? QString() : u"~"_s, words.count(total->count));
    else
        parts << tr("%1 accounts and more").arg(shown);
    if (const QString ledger = m_detail->statusPart(); !ledger.isEmpty())
        parts << ledger;
    return parts;
}

void AccountsPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    m_session->cancel(m_find);
    static const QRegularExpression number(u"\\A[0-9]{1,18}\\z"_s);
    const QString wanted = text.trimmed();
    if (!number.match(wanted).hasMatch())
        return then({}); // an account is found by its number, a name only by the page's own filter
    const QVector<Query> queries{statement(sql::console::ledger::findAccount, {{u":number"_s, wanted.toLongLong()}})};
    m_find = m_session->ask(Lane::Inspector, queries, this, [then](const Answer& got) {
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
    m_title->setText(tr("Accounts"));
    m_table->mainView()->setAccessibleName(tr("Accounts"));
    m_filter->setPlaceholderText(tr("Number, owner, currency"));
    m_filter->setAccessibleName(tr("Filter"));
    m_filter->setToolTip(tr("account: owner: kind: currency: state:"));
    showScope();
    showTrailing();
    showEmptyText();
}

void AccountsPage::changeEvent(QEvent* event)
{
    DeskPage::changeEvent(event);
    if (event->type() != QEvent::LanguageChange)
        return;
    m_model->relabel(accountColumns());
    if (m_started)
        m_model->refresh(); // a closed account's row says so in words
    retranslate();
    showBooks();
    Q_EMIT statusChanged();
}

void AccountsPage::paintEvent(QPaintEvent*)
{
    QPainter(this).fillRect(rect(), tokensFor(this).base);
}

} // namespace tekil::ui::ledger
