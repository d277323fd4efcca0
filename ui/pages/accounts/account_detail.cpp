// What is shown belongs to one account: where another is chosen, nothing of the one before stays under its name.
#include "ui/pages/accounts/account_detail.h"

#include "core/base/clock.h"
#include "sql_console.h"
#include "ui/pages/accounts/account_menu.h"
#include "ui/pages/accounts/account_words.h"
#include "ui/pages/accounts/balance_block.h"
#include "ui/pages/accounts/balance_chart.h"
#include "ui/pages/accounts/entry_list.h"
#include "ui/pages/accounts/reservation_model.h"
#include "ui/records/transfers/record_link.h"
#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/exports/export_dialog.h"
#include "ui/toolkit/widgets/inputs/controls.h"
#include "ui/toolkit/widgets/inputs/field.h"
#include "ui/toolkit/widgets/panels/entries_block.h"
#include "ui/toolkit/widgets/panels/message_band.h"
#include "ui/toolkit/widgets/tables/record_table.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QBoxLayout>
#include <QEvent>

namespace tekil::ui::ledger {

using namespace Qt::Literals::StringLiterals;

namespace {

using namespace std::chrono_literals;

constexpr auto kLeast = 1000ms; // the doorbell rings more often than an account needs to be read
constexpr int kSmallWindow = 600; // entries that may be read again every second; more of them seldom
constexpr auto kReadAll = 10s;
constexpr int kRows = 4; // of reservations, before they scroll

std::optional<Amount> amountAt(const RecordModel& model, int row, int column)
{
    const QVariant raw = model.raw(row, column);
    return raw.isValid() ? std::optional(raw.value<Amount>()) : std::nullopt;
}

} // namespace

AccountDetail::AccountDetail(Session* session, QWidget* parent)
    : RecordPane(parent), m_session(session), m_source(new ListSource(session, entryList(), this)),
      m_tablePlace(new QWidget), m_holdsPlace(new QWidget), m_legsPanel(nullptr),
      m_id(new Label({}, Face::Title, QFont::Bold)), m_headline(new Label({}, Face::Body, QFont::Normal, Ink::Second)),
      m_marks(new Label({}, Face::Second, QFont::DemiBold)),
      m_holdsTitle(new Label(tr("Active reservations"), Face::Body, QFont::Bold)),
      m_holdsScope(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_ledgerTitle(new Label(tr("Ledger"), Face::Body, QFont::Bold)),
      m_ledgerScope(new Label({}, Face::Second, QFont::Normal, Ink::Second)),
      m_failure(new MessageBand(MessageBand::Kind::Failed)), m_result(new MessageBand(MessageBand::Kind::Quiet)),
      m_changes(new AccountMenu(session, m_result)), m_balance(new BalanceBlock),
      m_period(new charts::RangeBox(session)), m_chart(new BalanceChart(session, m_period)), m_check(new CheckLine),
      m_asOf(new Field(Field::Kind::Filter, {})), m_legs(new EntriesBlock), m_toPayment(new Button({})),
      m_toOther(new Button({})), m_export(new Button(tr("Export"))), m_statement(new Button(tr("Statement"))),
      m_back(new IconButton(Icon::ChevronLeft, tr("All accounts")))
{
    m_period->setSeconds(30 * 86'400);
    build();
    makeTables();
    m_later.setSingleShot(true);
    connect(&m_later, &QTimer::timeout, this, &AccountDetail::refresh);
    connect(m_asOf, &Field::settled, this, &AccountDetail::applyAsOf);
    connect(m_export, &Button::clicked, this, &AccountDetail::exportEntries);
    connect(m_back, &IconButton::clicked, this, &DetailView::closeRequested);
    connect(m_statement, &Button::clicked, this,
            [this] { Q_EMIT listWanted(u"reports"_s, u"statement %1"_s.arg(m_wanted)); });
    connect(m_chart, &BalanceChart::historyRead, this, &AccountDetail::showAsOf);
    connect(m_toPayment, &Button::clicked, this, [this] { Q_EMIT recordWanted(u"record"_s, m_payment); });
    connect(m_toOther, &Button::clicked, this,
            [this] { Q_EMIT recordWanted(u"accounts"_s, QString::number(m_other)); });
    setAccessibleName(tr("Account"));
    m_holds->mainView()->setAccessibleName(tr("Reservations"));
    m_table->mainView()->setAccessibleName(tr("Ledger"));
    m_asOf->setPlaceholderText(tr("as of 2026-03-04 14:00"));
    m_asOf->setAccessibleName(tr("As of"));
    m_asOf->setToolTip(tr("A date, with an optional time: 2026-03-04 14:00, today, yesterday"));
    showNothing(tr("No account selected."), tr("Select one in the list, or search with Ctrl+K."));
}

AccountDetail::~AccountDetail()
{
    delete m_table; // before their models
    delete m_holds;
}

QLayout* AccountDetail::buildHead()
{
    auto* head = new QHBoxLayout;
    head->setContentsMargins(px(8), px(12), px(16), px(8));
    head->setSpacing(px(8));
    m_headline->setElided(true);
    m_asOf->setFixedWidth(px(250));
    m_export->setLineIcon(Icon::Export);
    for (QWidget* part : QWidgetList{m_back, m_id, m_headline, m_marks, m_period, m_statement, m_changes})
        head->addWidget(part, part == m_headline ? 1 : 0);
    return head;
}

void AccountDetail::build()
{
    QVBoxLayout* column = body();
    const auto titleRow = [column](Label* title, Label* scope) {
        auto* line = new QHBoxLayout;
        line->setContentsMargins(px(16), px(6), px(16), px(4));
        line->setSpacing(px(8));
        scope->setElided(true);
        line->addWidget(title);
        line->addWidget(scope, 1);
        column->addLayout(line);
        return line;
    };
    column->addLayout(buildHead());
    for (MessageBand* band : {m_failure, m_result}) {
        column->addWidget(band);
        band->hide();
    }
    auto* money = new QHBoxLayout;
    money->addWidget(m_balance);
    money->addWidget(m_chart, 1);
    m_chart->setMinimumHeight(px(176));
    m_chart->setMaximumHeight(px(320));
    column->addLayout(money, 2);
    titleRow(m_holdsTitle, m_holdsScope);
    column->addWidget(m_holdsPlace);
    QHBoxLayout* ledger = titleRow(m_ledgerTitle, m_ledgerScope);
    for (QWidget* part : QWidgetList{m_check, m_asOf, m_export})
        ledger->addWidget(part);
    auto* why = new FieldError(m_asOf);
    why->setFixedWidth(px(360));
    column->addWidget(why, 0, Qt::AlignRight);
    for (QWidget* place : {m_holdsPlace, m_tablePlace})
        (new QVBoxLayout(place))->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_tablePlace, 3);
    m_legsPanel = buildLegs();
    column->addWidget(m_legsPanel);
}

QWidget* AccountDetail::buildLegs()
{
    auto* panel = new QWidget;
    panel->setAutoFillBackground(true);
    panel->setBackgroundRole(QPalette::AlternateBase);
    auto* row = new QHBoxLayout(panel);
    row->setContentsMargins(px(16), px(8), px(16), px(8));
    row->setSpacing(px(24));
    row->addWidget(m_legs, 1, Qt::AlignTop);
    auto* acts = new QVBoxLayout;
    acts->setSpacing(px(6));
    acts->addWidget(m_toPayment);
    acts->addWidget(m_toOther);
    acts->addStretch(1);
    row->addLayout(acts);
    panel->hide();
    return panel;
}

void AccountDetail::makeTables()
{
    m_model = new KeysetModel(m_source->list().columns, m_source, this);
    m_model->setNow(m_session->serverNowUs());
    m_table = new RecordTable(tr("Ledger"));
    m_table->setModel(m_model);
    m_table->setFillingColumn(u"other"_s);
    m_table->setStateKey(u"ledger"_s);
    m_table->setSort(u"time"_s, Qt::DescendingOrder);
    m_table->mainView()->setSelectionMode(QAbstractItemView::SingleSelection);
    m_tablePlace->layout()->addWidget(m_table);
    m_held = new ReservationModel(this);
    m_held->setNow(m_session->serverNowUs());
    m_holds = new RecordTable(tr("Reservations"));
    m_holds->setModel(m_held);
    m_holds->setFillingColumn(u"reason"_s);
    m_holds->setStateKey(u"reservations"_s);
    m_holds->mainView()->setMinimumHeight(1); // its place is as high as its rows
    m_holdsPlace->layout()->addWidget(m_holds);
    connect(m_table, &RecordTable::sortRequested, this,
            [this](const QString& by, Qt::SortOrder way) { m_model->setQuery({m_model->query().filter, by, way}); });
    connect(m_table, &RecordTable::currentChanged, this, &AccountDetail::readLegs);
    connect(m_table, &RecordTable::activated, this, [this](const QString& id) {
        if (const QString link = m_model->raw(m_model->rowOf(id), kLinkCell).toString(); !link.isEmpty())
            Q_EMIT recordWanted(u"record"_s, link);
    });
    connect(m_table, &RecordTable::emptyActionRequested, this, [this] {
        m_asOf->clear();
        applyAsOf({});
        m_asOf->setFocus();
    });
    connect(m_holds, &RecordTable::activated, this, [this](const QString& id) {
        const QString link = m_held->holderOf(id);
        Q_EMIT recordWanted(u"record"_s, link);
    });
    for (const auto signal : {&RecordModel::statusChanged, &RecordModel::totalChanged})
        connect(m_model, signal, this, [this] {
            showAsOf();
            Q_EMIT changed();
        });
    showEmptyText();
}

void AccountDetail::exportEntries()
{
    std::optional<TableExport> list = listExport(u"account_entries"_s, m_ledgerTitle->text(), *m_source,
                                                 m_model->query());
    if (!list || !m_asOf->error().isEmpty())
        return m_asOf->setFocus();
    list->filter = (u"account:%1 "_s.arg(m_wanted) + m_asOf->text()).trimmed();
    list->withoutTotal = {u"balance"_s};
    exportCsv(this, *m_session, *list);
}

void AccountDetail::open(std::int64_t accountId)
{
    if (accountId == m_wanted)
        return;
    m_wanted = accountId;
    m_record.reset();
    m_result->hide();
    m_changes->setAccount({});
    hideLegs();
    showNothing(tr("Loading account %1").arg(accountId), {});
    const LedgerScope scope{m_wanted, m_untilUs};
    m_model->startOver({scope.text(), m_table->sortColumn(), m_table->sortOrder()});
    ask();
}

void AccountDetail::refresh()
{
    if (m_wanted == 0 || !m_session->state().reads())
        return;
    const auto since = bootTime() - m_askedAt;
    if (m_asking || since < kLeast) {
        if (!m_later.isActive())
            m_later.start(since < kLeast ? std::chrono::ceil<std::chrono::milliseconds>(kLeast - since) : kLeast);
        return;
    }
    ask();
    m_model->setNow(m_session->serverNowUs());
    const bool small = m_model->rowCount() <= kSmallWindow;
    if (!small && bootTime() - m_readAllAt < kReadAll)
        return m_model->growHead();
    m_readAllAt = bootTime();
    m_model->refresh();
}

void AccountDetail::ask()
{
    m_session->cancel(m_request);
    m_askedAt = bootTime();
    m_asking = true;
    m_request = m_session->ask(Lane::Inspector, recordQueries(m_wanted) << AccountMenu::query(m_wanted), this,
                               [this, wanted = m_wanted](const Answer& got) { answer(wanted, got); });
}

void AccountDetail::answer(std::int64_t accountId, const Answer& got)
{
    if (accountId != m_wanted)
        return;
    m_asking = false;
    if (got.failed()) {
        if (got.error->code == ErrorCode::DatabaseUnavailable)
            return; // the window says so, and it is read again when the connection is back
        const Problem problem = problemOf(*got.error);
        if (!m_record)
            return showNothing(problem.what, problem.whatToDo + u' ' + problem.code);
        m_failure->setText(problem.what, problem.whatToDo + u' ' + problem.code);
        m_failure->show();
        return;
    }
    m_failure->hide();
    std::optional<AccountRecord> read = recordOf(got.rows);
    if (!read) {
        m_record.reset();
        return showNothing(tr("Account %1 not found.").arg(accountId), tr("Press Esc for the list of accounts."));
    }
    m_record = std::move(read);
    m_changes->setAccount(got.rows.back());
    showRecord();
}

void AccountDetail::showNothing(const QString& what, const QString& wayOut)
{
    showNotice(what, wayOut);
    Q_EMIT changed();
}

void AccountDetail::showRecord()
{
    showBody();
    m_id->setText(tr("Account %1").arg(m_record->id));
    m_headline->setText(headlineOf(*m_record));
    m_headline->setToolTip(m_headline->text());
    m_marks->setText(marksOf(*m_record));
    m_marks->setVisible(!m_marks->text().isEmpty());
    m_balance->setAccount(*m_record);
    m_chart->follow(*m_record);
    m_check->setAccount(*m_record);
    showHolds();
    showAsOf();
    Q_EMIT changed();
}

void AccountDetail::showHolds()
{
    m_held->setNow(m_session->serverNowUs());
    m_held->setAccount(*m_record);
    m_holdsScope->setText(holdsOf(*m_record));
    const int rows = std::min(m_held->rowCount(), kRows);
    m_holdsPlace->setVisible(rows > 0);
    m_holdsPlace->setFixedHeight(px(28) * (rows + 1) + 1);
}

// The balance of the first row is that of the moment: nothing up to it was left out.
void AccountDetail::showAsOf()
{
    if (!m_record)
        return;
    const bool newest = m_model->query().order == Qt::DescendingOrder;
    const QString order = newest ? tr("newest first") : tr("oldest first");
    if (m_untilUs == 0)
        return m_ledgerScope->setText(m_chart->totalsText());
    const QString moment = formatter().full(m_untilUs);
    if (m_model->status().kind != RecordStatus::Kind::Ready || !newest || !m_model->atHead())
        return m_ledgerScope->setText(tr("before %1, %2").arg(moment, order));
    std::int64_t balance = 0;
    if (m_model->rowCount() > 0)
        balance = amountAt(*m_model, 0, m_model->columnOf(u"balance"_s))->minor;
    m_ledgerScope->setText(
        tr("before %1: balance %2").arg(moment, formatter().money(balance, m_record->exponent, m_record->currency)));
}

void AccountDetail::showEmptyText()
{
    if (m_untilUs == 0)
        return m_table->setEmptyText(
            {EmptyText::Kind::NothingYet, tr("This account has no entries."), tr("The balance is zero."), {}});
    m_table->setEmptyText({EmptyText::Kind::NothingMatches,
                           tr("No entries before %1.").arg(formatter().full(m_untilUs)),
                           tr("The balance was zero at that time."), tr("Show all entries")});
}

void AccountDetail::applyAsOf(const QString& text)
{
    const auto moment = asOf(text, m_session->serverNowUs(), formatter().zone());
    if (const auto* problem = std::get_if<AsOfProblem>(&moment))
        return m_asOf->setError(sentenceOf(*problem));
    m_asOf->setError({});
    const std::int64_t until = std::get<std::int64_t>(moment);
    if (until == m_untilUs)
        return;
    m_untilUs = until;
    hideLegs();
    showEmptyText();
    if (m_wanted != 0)
        m_model->startOver({LedgerScope{m_wanted, m_untilUs}.text(), m_table->sortColumn(), m_table->sortOrder()});
    showAsOf();
}

void AccountDetail::readLegs(const QString& entryId)
{
    if (entryId.isEmpty() || entryId == m_entry)
        return;
    m_session->cancel(m_legsRequest);
    m_legsRequest = m_session->ask(
        Lane::Inspector, {statement(sql::console::ledger::legs, {{u":transaction_id"_s, entryId.section(u'/', 0, 0)}})},
        this, [this, entryId](const Answer& got) {
            // What belongs to another row, or could not be read, must not stand under this one.
            if (m_table->currentId() != entryId)
                return;
            if (got.failed() || got.rows.front().isEmpty())
                return hideLegs();
            m_entry = entryId;
            showLegs(got.rows.front());
        });
}

void AccountDetail::showLegs(const Rows& rows)
{
    QVector<EntryLine> lines;
    QVector<qint64> others;
    for (const Row& row : rows) {
        lines << EntryLine{QString::number(row.int64(1)),
                           row.text(2).isEmpty() ? u"–"_s : row.text(2),
                           {row.int64(4), static_cast<int>(row.int64(6)), row.text(5)}};
        if (row.int64(1) != m_wanted && !others.contains(row.int64(1)))
            others << row.int64(1);
    }
    m_legs->setEntries(lines, tr("posted by %1").arg(rows.front().text(7)));
    m_payment = m_model->raw(m_model->rowOf(m_entry), kLinkCell).toString();
    m_toPayment->setText(transfers::openLinkText(m_payment));
    m_toPayment->setVisible(!m_payment.isEmpty());
    m_other = others.size() == 1 ? others.front() : 0;
    m_toOther->setText(tr("View account %1").arg(m_other));
    m_toOther->setVisible(m_other != 0);
    m_legsPanel->show();
}

void AccountDetail::hideLegs()
{
    m_session->cancel(m_legsRequest);
    m_entry.clear();
    m_legsPanel->hide();
}

void AccountDetail::tick()
{
    if (!m_session->state().reads())
        return;
    m_held->setNow(m_session->serverNowUs());
    m_holds->mainView()->viewport()->update(); // a reason has its age
}

QString AccountDetail::statusPart() const
{
    if (!m_record)
        return {};
    const QString shown = formatter().count(m_model->rowCount());
    const auto total = m_model->total();
    if (m_untilUs != 0)
        return total && total->exact ? tr("Entries: %1").arg(shown) : tr("Entries: %1 or more").arg(shown);
    if (m_record->check.minor.isEmpty())
        return tr("Entries: %1 or more").arg(shown);
    return tr("Entries: %1 of %2").arg(shown, formatter().count(m_record->check.entries));
}

} // namespace tekil::ui::ledger
