// Holds list and inspector together: one selection, one filter, one age.
#include "ui/payments/payments_page.h"

#include "core/base/uuid.h"
#include "sql_console.h"
#include "ui/lists/saved_views.h"
#include "ui/records/payments/payment_filter.h"
#include "ui/records/payments/payment_inspector.h"
#include "ui/records/payments/payment_words.h"
#include "ui/widgets/inputs/field.h"
#include "ui/widgets/inputs/term_completer.h"
#include "ui/widgets/tables/amount_sums.h"
#include "ui/widgets/tables/record_table.h"
#include "ui/widgets/tables/record_view.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QCompleter>
#include <QEvent>
#include <QMenu>
#include <QPainter>
#include <QRegularExpression>
#include <QSettings>

#include <utility>

namespace tekil::ui::payments {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr int kSmallWindow = 600;            // rows that may be read again at every ring of the bell
constexpr std::int64_t kFullReadUs = 10'000'000; // a larger window is read again this often
constexpr int kOpenRows = 500;               // open payments of a larger window that are followed one by one
const QString kStateKey = u"payments"_s;
const QString kListHit = u"list "_s; // a hit that is a list: its filter follows

} // namespace

PaymentsPage::PaymentsPage(Session* session, QWidget* parent)
    : DeskPage(parent), m_session(session), m_source(new PaymentSource(session, this)),
      m_inspector(new PaymentInspector(session)), m_title(new Label({}, Face::Title, QFont::Bold)),
      m_scope(new Label({}, Face::Body, QFont::Normal, Ink::Second)), m_columns(new Button({})),
      m_filter(new Field(Field::Kind::Filter, {})),
      m_views(new ViewsButton(
          kStateKey, session->facts().login,
          [this] {
              return SavedView{{}, m_goodFilter, m_table->sortColumn(), m_table->sortOrder(), m_table->chosenColumns()};
          })),
      m_tablePlace(new QWidget)
{
    build();
    connectParts();
    const auto kept = PaymentFilter::parse(keptFilter(kStateKey, session->facts().login), {});
    if (const auto* filter = std::get_if<PaymentFilter>(&kept))
        m_goodFilter = filter->text();
    m_filter->setText(filterFor(m_goodFilter, formatter().language()));
    makeTable();
    retranslate();
    m_model->setQuery({m_goodFilter, u"created"_s, Qt::DescendingOrder});
    onState();
}

PaymentsPage::~PaymentsPage()
{
    delete m_table; // before its model
}

void PaymentsPage::build()
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    auto* head = new QHBoxLayout;
    head->setContentsMargins(px(16), px(12), px(16), 0);
    head->setSpacing(px(12));
    head->addWidget(m_title);
    m_scope->setElided(true);
    head->addWidget(m_scope, 1);
    m_columns->setLineIcon(Icon::Columns);
    head->addWidget(m_columns);
    column->addLayout(head);
    auto* filterRow = new QVBoxLayout;
    filterRow->setContentsMargins(px(16), px(12), px(16), px(12));
    filterRow->setSpacing(px(2));
    auto* filterLine = new QHBoxLayout;
    filterLine->setSpacing(px(8));
    filterLine->addWidget(m_views);
    filterLine->addWidget(m_filter, 1);
    filterRow->addLayout(filterLine);
    filterRow->addWidget(new FieldError(m_filter));
    auto* offers = new TermCompleter(m_filter, filterOffers);
    const auto taken = [this] {
        if (!m_filter->text().endsWith(u':')) // its value comes next
            Q_EMIT m_filter->settled(m_filter->text());
    };
    connect(offers, qOverload<const QString&>(&QCompleter::activated), m_filter, taken, Qt::QueuedConnection);
    column->addLayout(filterRow);
    auto* place = new QVBoxLayout(m_tablePlace);
    place->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_tablePlace, 1);
}

void PaymentsPage::connectParts()
{
    connect(m_session, &Session::changed, this, &PaymentsPage::onLive);
    connect(m_session, &Session::stateChanged, this, &PaymentsPage::onState);
    connect(m_filter, &Field::settled, this, [this](const QString& text) {
        const QString before = m_goodFilter;
        applyFilter(text);
        if (m_goodFilter == before)
            return;
        m_views->setChosen({});
        keepFilter(kStateKey, m_session->facts().login, m_goodFilter);
    });
    connect(m_views, &ViewsButton::chosen, this, &PaymentsPage::showView);
    connect(m_columns, &Button::clicked, this, &PaymentsPage::showColumns);
    connect(m_inspector, &PaymentInspector::closeRequested, this, [this] { Q_EMIT inspectorWanted(false); });
    connect(m_inspector, &PaymentInspector::windowRequested, this, &PaymentsPage::openWindow);
    connect(m_inspector, &PaymentInspector::customerWanted, this, [this](const QString& id) {
        Q_EMIT placeLeft();
        showFiltered(u"beside:"_s + id);
    });
    connect(m_inspector, &PaymentInspector::requestWanted, this,
            [this](const QString& id) { Q_EMIT recordWanted(u"approvals"_s, id); });
}

void PaymentsPage::makeTable()
{
    m_model = new KeysetModel(paymentColumns(), m_source, this);
    m_model->setNow(m_session->serverNowUs());
    m_table = new RecordTable(tr("Payments"));
    m_table->setModel(m_model);
    QSettings settings;
    settings.beginGroup(u"tables/"_s + kStateKey);
    const bool untouched = settings.allKeys().isEmpty();
    settings.endGroup();
    m_table->setStateKey(kStateKey);
    if (untouched)
        for (const QString& optional : {u"customer"_s, u"provider"_s, u"account"_s, u"type"_s})
            m_table->setColumnHidden(optional, true);
    m_table->setSort(u"created"_s, Qt::DescendingOrder);
    m_tablePlace->layout()->addWidget(m_table);
    connect(m_source, &PaymentSource::rowsRead, m_model, &KeysetModel::updateRows);
    connect(m_table, &RecordTable::sortRequested, this,
            [this](const QString& column, Qt::SortOrder order) { m_model->setQuery({m_goodFilter, column, order}); });
    connect(m_table, &RecordTable::currentChanged, this, [this](const QString& id) {
        if (!id.isEmpty())
            m_inspector->open(id);
    });
    connect(m_table, &RecordTable::activated, this, [this](const QString& id) {
        m_inspector->open(id);
        Q_EMIT inspectorWanted(true);
    });
    connect(m_table, &RecordTable::windowWanted, this, &PaymentsPage::openWindow);
    connect(m_table, &RecordTable::selectionChanged, this, &DeskPage::statusChanged);
    connect(m_table, &RecordTable::emptyActionRequested, this, [this] {
        clearFilter();
        m_filter->setFocus();
    });
    connect(m_model, &RecordModel::statusChanged, this, [this] {
        showTrailing();
        Q_EMIT statusChanged();
    });
    connect(m_model, &RecordModel::totalChanged, this, [this] {
        showTrailing();
        Q_EMIT statusChanged();
    });
    showEmptyText();
}

QString PaymentsPage::id() const
{
    return u"payments"_s;
}

QString PaymentsPage::word() const
{
    return tr("Payments");
}

QWidget* PaymentsPage::inspector()
{
    return m_inspector;
}

void PaymentsPage::focusFilter()
{
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void PaymentsPage::focusContent()
{
    m_table->setFocus(Qt::ShortcutFocusReason);
}

void PaymentsPage::refreshNow()
{
    m_model->readAgain();
    m_inspector->refresh();
}

void PaymentsPage::showColumns()
{
    m_table->columnMenu()->popup(m_columns->mapToGlobal(QPoint(0, m_columns->height())));
}

void PaymentsPage::showFiltered(const QString& filter)
{
    const QString written = filterFor(filter, formatter().language());
    m_filter->setText(written);
    m_views->setChosen({});
    applyFilter(written);
}

void PaymentsPage::showView(const SavedView& view)
{
    tekil::ui::applyColumns(*m_table, view);
    m_table->setSort(view.sortColumn, view.order);
    showFiltered(view.filter);
    keepFilter(kStateKey, m_session->facts().login, m_goodFilter);
    if (m_model->query().sortColumn != view.sortColumn || m_model->query().order != view.order)
        m_model->setQuery({m_goodFilter, view.sortColumn, view.order});
}

bool PaymentsPage::clearFilter()
{
    if (m_goodFilter.isEmpty())
        return false;
    showFiltered({});
    keepFilter(kStateKey, m_session->facts().login, {});
    return true;
}

PagePlace PaymentsPage::place() const
{
    return {m_goodFilter, m_inspector->operationId()};
}

void PaymentsPage::goTo(const PagePlace& place)
{
    if (place.filter != m_goodFilter)
        showFiltered(place.filter);
    if (!place.record.isEmpty())
        open(place.record);
}

void PaymentsPage::tick()
{
    if (m_session->state().reads())
        m_model->setNow(m_session->serverNowUs());
    m_inspector->tick();
    showScope();
}

void PaymentsPage::open(const QString& recordId)
{
    if (recordId.startsWith(kListHit)) {
        showFiltered(recordId.mid(kListHit.size()));
        return Q_EMIT inspectorWanted(true);
    }
    m_table->select(recordId);
    m_inspector->open(recordId);
    Q_EMIT inspectorWanted(true);
}

void PaymentsPage::openWindow(const QString& operationId)
{
    PaymentInspector* window = PaymentInspector::openWindow(m_session, operationId);
    connect(window, &PaymentInspector::customerWanted, this,
            [this](const QString& id) { Q_EMIT listWanted(this->id(), u"beside:"_s + id); });
    connect(window, &PaymentInspector::requestWanted, this,
            [this](const QString& id) { Q_EMIT recordWanted(u"approvals"_s, id); });
    Q_EMIT windowOpened(window);
}

void PaymentsPage::applyFilter(const QString& text)
{
    const auto parsed = PaymentFilter::parse(text.simplified(),
                                             {m_session->serverNowUs(), formatter().zone(), formatter().language()});
    if (const auto* problem = std::get_if<FilterProblem>(&parsed)) {
        m_filter->setError(sentenceOf(*problem));
        m_filter->setTrailing({});
        return;
    }
    const QString filter = std::get<PaymentFilter>(parsed).text();
    m_filter->setError({});
    showTrailing();
    if (filter == m_goodFilter)
        return;
    m_goodFilter = filter;
    showEmptyText();
    showScope();
    m_model->setQuery({filter, m_model->query().sortColumn, m_model->query().order});
}

void PaymentsPage::showEvent(QShowEvent* event)
{
    DeskPage::showEvent(event);
    if (std::exchange(m_missed, false))
        onLive();
}

void PaymentsPage::onLive()
{
    m_missed = !isVisible();
    if (m_missed)
        return;
    m_model->setNow(m_session->serverNowUs());
    const std::int64_t now = m_session->serverNowUs();
    if (m_model->rowCount() <= kSmallWindow || now - m_fullReadUs > kFullReadUs) {
        m_fullReadUs = now;
        return m_model->refresh();
    }
    m_model->growHead();
    QStringList open;
    const int state = m_model->columnOf(u"state"_s);
    for (int row = 0; row < m_model->rowCount() && open.size() < kOpenRows; ++row) {
        const auto shape = m_model->raw(row, state).value<Shape>();
        if (shape == Shape::Processing || shape == Shape::Unknown)
            open << m_model->recordId(row);
    }
    m_source->readAgain(open);
}

void PaymentsPage::onState()
{
    showScope();
    showTrailing();
    Q_EMIT statusChanged();
}

void PaymentsPage::showScope()
{
    const ConnectionState& state = m_session->state();
    const bool old = !state.reads() && state.kind != ConnectionState::Kind::Connecting;
    m_scope->setText(old                      ? tr("as of %1").arg(formatter().shortTime(m_session->dataAsOfUs()))
                     : m_goodFilter.isEmpty() ? tr("newest first")
                                              : QString());
}

void PaymentsPage::showEmptyText()
{
    if (m_goodFilter.isEmpty())
        return m_table->setEmptyText({EmptyText::Kind::NothingYet,
                                      tr("There are no payments yet."),
                                      tr("They appear here as soon as a merchant sends one."),
                                      {}});
    if (m_goodFilter.compare(u"state:unknown"_s, Qt::CaseInsensitive) == 0)
        return m_table->setEmptyText({EmptyText::Kind::AllDone, tr("No unknown payments."),
                                      tr("Every payment has a known outcome."), tr("Clear filter")});
    m_table->setEmptyText({EmptyText::Kind::NothingMatches,
                           tr("No payment matches %1.").arg(filterFor(m_goodFilter, formatter().language())),
                           tr("Clear the filter with Esc to see all."), tr("Clear filter")});
}

void PaymentsPage::showTrailing()
{
    const auto total = m_model->total();
    if (m_goodFilter.isEmpty() || !m_filter->error().isEmpty())
        return m_filter->setTrailing({});
    if (m_model->status().kind == RecordStatus::Kind::Loading)
        return m_filter->setTrailing(tr("searching"));
    m_filter->setTrailing(total && total->exact ? tr("%1 match").arg(formatter().count(total->count))
                                                : tr("more than %1 match").arg(formatter().count(m_model->rowCount())));
}

QStringList PaymentsPage::statusParts() const
{
    if (const QString notRead = notReadWords(*m_model); !notRead.isEmpty())
        return {notRead};
    QStringList parts;
    const Formatter& words = formatter();
    const auto total = m_model->total();
    const QString shown = words.count(m_model->rowCount());
    if (total && total->exact && total->count <= m_model->rowCount())
        parts << tr("%n payments", nullptr, m_model->rowCount());
    else if (total)
        parts << tr("%1 of %2%3 payments").arg(shown, total->exact ? QString() : u"~"_s, words.count(total->count));
    else
        parts << tr("%1 payments and more").arg(shown);
    if (!m_session->state().reads() && m_session->dataAsOfUs() > 0)
        parts.front() += u", "_s + tr("as of %1").arg(words.shortTime(m_session->dataAsOfUs()));
    const QVector<int> selected = m_table->selectedRows();
    if (!selected.isEmpty())
        parts << tr("%1 selected: %2").arg(words.count(selected.size()), sumOf(*m_model, selected).text());
    return parts;
}

FindHit PaymentsPage::hitOf(const Row& row, const QString& by)
{
    const std::optional<PaymentState> state = paymentStateFromName(row.text(1).toStdString());
    FindHit hit;
    hit.id = row.text(0);
    hit.shape = state ? shapeOf(*state) : Shape::Processing;
    hit.title = tr("Invoice %1").arg(row.text(6));
    hit.amount = formatter().money(row.int64(2), static_cast<int>(row.int64(4)), row.text(3));
    hit.detail = row.text(8) + u" · "_s + row.text(7) + u" · "_s + formatter().full(row.int64(5));
    hit.by = by;
    return hit;
}

// What a word that is no name of the payment itself has to do with it.
QString PaymentsPage::knownAs(const QString& code)
{
    return code == u"refund"_s        ? tr("refund")
           : code == u"refused_key"_s ? tr("had paid it when this key came")
                                      : tr("reference");
}

void PaymentsPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    m_session->cancel(m_find);
    const QString wanted = text.trimmed();
    QVector<Query> queries;
    QStringList by;
    if (Uuid::fromText(wanted.toStdString())) {
        queries += kept({statement(sql::console::payments::findOperation, {{u":operation_id"_s, wanted}})});
        by << tr("operation");
    }
    queries += kept({statement(sql::console::payments::findKey, {{u":key"_s, wanted}})});
    queries << statement(sql::console::payments::findInvoice,
                         {{u":prefix"_s, likeEscaped(wanted) + u'%'}, {u":exact"_s, wanted}});
    queries += kept({statement(sql::console::payments::findCustomer, {{u":customer"_s, wanted}})});
    by << tr("key") << tr("invoice") << tr("customer");
    m_find = m_session->ask(Lane::Inspector, queries, this, [this, wanted, by, then](const Answer& got) {
        FindAnswer answer;
        if (got.failed()) {
            const Problem problem = problemOf(*got.error);
            answer.problem = problem.what;
            return then(answer);
        }
        QStringList known;
        for (int i = 0; i < got.rows.size(); ++i)
            for (const Row& row : got.rows.at(i)) {
                if (known.contains(row.text(0)))
                    continue;
                known << row.text(0);
                answer.hits << hitOf(row, by.at(i));
            }
        answer.hits += amountHits(wanted);
        if (answer.hits.isEmpty())
            return findReference(wanted, then);
        then(answer);
    });
}

// A customer on the telephone knows what was paid and when, and no id. A bare number is an invoice first.
QVector<FindHit> PaymentsPage::amountHits(const QString& text) const
{
    static const QRegularExpression bare(u"\\A[0-9]*\\z"_s);
    const QString filter = filterOfAmount(text, {m_session->serverNowUs(), formatter().zone(), formatter().language()});
    if (filter.isEmpty() || bare.match(text).hasMatch())
        return {};
    FindHit hit;
    hit.id = kListHit + filter;
    hit.icon = Icon::Payments;
    hit.title = tr("Payments of %1", "an amount, as it was typed").arg(text);
    hit.detail = filterFor(filter, formatter().language());
    hit.by = tr("amount");
    return {hit};
}

// Asked only where nothing else was found: it takes longer than the others together.
void PaymentsPage::findReference(const QString& text, std::function<void(const FindAnswer&)> then)
{
    m_find = m_session->ask(Lane::Inspector,
                            {statement(sql::console::payments::findReference, {{u":reference"_s, text}})}, this,
                            [then](const Answer& got) {
                                FindAnswer answer;
                                if (got.failed())
                                    answer.problem = problemOf(*got.error).what;
                                else
                                    for (const Row& row : got.rows.front())
                                        answer.hits << hitOf(row, knownAs(row.text(9)));
                                then(answer);
                            });
}

void PaymentsPage::retranslate()
{
    m_title->setText(tr("Payments"));
    m_table->mainView()->setAccessibleName(tr("Payments"));
    m_columns->setText(tr("Columns"));
    m_filter->setPlaceholderText(
        tr("field:value, for example state:unknown or amount>%1").arg(formatter().amount(100'000, 2)));
    m_filter->setAccessibleName(tr("Filter"));
    m_filter->setToolTip(
        tr("state: invoice: key: merchant: account: amount> created: id: currency: type: provider: customer: "
           "reference: case:"));
    if (m_filter->error().isEmpty())
        m_filter->setText(filterFor(m_goodFilter, formatter().language()));
    showScope();
    showTrailing();
    showEmptyText();
}

void PaymentsPage::changeEvent(QEvent* event)
{
    DeskPage::changeEvent(event);
    if (event->type() != QEvent::LanguageChange)
        return;
    m_model->relabel(paymentColumns());
    retranslate();
    Q_EMIT statusChanged();
}

void PaymentsPage::paintEvent(QPaintEvent*)
{
    QPainter(this).fillRect(rect(), tokensFor(this).base);
}

} // namespace tekil::ui::payments
