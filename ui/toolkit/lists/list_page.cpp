#include "ui/toolkit/lists/list_page.h"

#include "ui/toolkit/exports/export_dialog.h"
#include "ui/toolkit/lists/cell_filter.h"
#include "ui/toolkit/page/rail_entries.h"
#include "ui/toolkit/texts/act_words.h"
#include "ui/toolkit/widgets/tables/amount_sums.h"
#include "ui/toolkit/widgets/tables/record_view.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QEvent>
#include <QMenu>
#include <QSettings>
#include <QShortcut>

namespace tekil::ui {

using namespace Qt::Literals::StringLiterals;

namespace {

// Whether reading all rows again must wait. An unattended window waits for three of its change intervals.
bool isTooSoon(const Session& session, const KeysetModel& model, std::int64_t lastReadUs)
{
    constexpr int kShortWindow = 600;
    const std::int64_t intervalUs = model.rowCount() > kShortWindow ? 10'000'000 : 1'500'000;
    const std::chrono::microseconds unattended = 3 * session.changeInterval();
    return session.serverNowUs() - lastReadUs <= std::max<std::int64_t>(intervalUs, unattended.count());
}

} // namespace

ListPage::ListPage(Session* session, ListSpec spec)
    : m_session(session), m_spec(std::move(spec)), m_header(this),
      m_model(new KeysetModel(list().columns, m_spec.source, this)), m_table(new RecordTable({})),
      m_result(new MessageBand(MessageBand::Kind::Quiet)), m_actions(new ActionBar)
{
    m_spec.source->setParent(this);
    buildTable();
    buildLayout();
    connectDetail();
    m_update.setSingleShot(true);
    connect(&m_update, &QTimer::timeout, this, &ListPage::updateState);
    const auto changed = m_spec.followsPayments ? &Session::changed : &Session::changedThrottled;
    connect(session, m_spec.reading == ListSpec::Reading::OnWorkChanges ? &Session::workChanged : changed, this,
            &ListPage::refreshIfShown);
    connect(session, &Session::stateChanged, this, &ListPage::updateState);
    connect(m_actions, &ActionBar::triggered, this, [this](const QString& action) {
        focusContent(); // the button is about to be disabled, which would pass its focus to the search field
        trigger(action);
    });
    connect(m_header.exportButton, &Button::clicked, this, &ListPage::exportList);
}

ListPage::~ListPage()
{
    delete m_table; // before its model
}

void ListPage::start()
{
    m_header.title->setText(word());
    m_table->mainView()->setAccessibleName(word());
    m_table->setEmptyText(emptyText());
    updateState();
    if (m_spec.reading != ListSpec::Reading::FromFirstShow)
        requery();
}

void ListPage::buildTable()
{
    m_model->setNow(m_session->serverNowUs());
    m_table->setModel(m_model);
    m_table->setStateKey(m_spec.id);
    if (!m_table->hasStoredState())
        for (const QString& hidden : m_spec.hiddenColumns)
            m_table->setColumnHidden(hidden, true);
    m_table->setSort(m_spec.sortColumn, m_spec.order);
    if (!m_spec.selectsMany)
        m_table->mainView()->setSelectionMode(QAbstractItemView::SingleSelection);
    addShortcut(u"N"_s, [this] { m_table->mainView()->step(1); });
    addShortcut(u"Shift+N"_s, [this] { m_table->mainView()->step(-1); });

    connect(m_table, &RecordTable::sortRequested, this, [this] {
        if (m_filterBar)
            views()->setChosen({});
        requery();
    });
    connect(m_table, &RecordTable::aimEnded, this, [this] {
        if (m_missed)
            refreshIfShown();
    });
    connect(m_table, &RecordTable::rowMenuFilled, this, &ListPage::extendRowMenu);
    connect(m_table, &RecordTable::emptyActionRequested, this, &ListPage::onEmptyAction);
    connect(m_table, &RecordTable::selectionChanged, this, &ListPage::updateSoon);
    connect(m_model, &RecordModel::statusChanged, this, &ListPage::updateState);
    connect(m_model, &RecordModel::dataChanged, this, &ListPage::updateSoon);
    connect(m_model, &RecordModel::rowsInserted, this, &ListPage::updateSoon);
}

void ListPage::buildLayout()
{
    QWidget* side = this;
    if (m_spec.listWidth > 0) {
        side = new QWidget;
        side->setMinimumWidth(px(320));
        side->setMaximumWidth(px(720));
        m_splitter = new QSplitter;
        m_splitter->setHandleWidth(1);
        m_splitter->setChildrenCollapsible(false);
        m_splitter->addWidget(side);
        m_splitter->addWidget(m_spec.detail);
        m_splitter->setStretchFactor(1, 1);
        const QString setting = m_spec.id + u"/width"_s;
        m_splitter->setSizes({std::max(1, QSettings().value(setting, px(m_spec.listWidth)).toInt()), px(1000)});
        connect(m_splitter, &QSplitter::splitterMoved, this,
                [this, setting] { QSettings().setValue(setting, m_splitter->sizes().value(0)); });
        auto* whole = new QVBoxLayout(this);
        whole->setContentsMargins(0, 0, 0, 0);
        whole->setSpacing(0);
        if (sharesRailEntry(ListPage::id())) // its tabs need the whole width
            whole->addWidget(m_header.widget);
        whole->addWidget(m_splitter, 1);
        m_header.columns->hide();
    }
    m_column = new QVBoxLayout(side);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(0);
    if (!m_header.widget->parent())
        m_column->addWidget(m_header.widget);
    buildFilters();
    m_column->addWidget(m_table, 1);
    m_column->addWidget(m_result);
    m_column->addWidget(m_actions);
    m_result->hide();
    m_actions->setHidden(m_spec.actions.isEmpty());
    for (const auto& [action, label] : m_spec.actions)
        m_actions->add(action, label);
}

void ListPage::buildFilters()
{
    if (!list().scopes.isEmpty()) {
        m_scopes = new ScopeChips(list().scopes);
        m_scopes->setAccessibleName(tr("Rows to show"));
        m_column->addWidget(m_scopes);
        connect(m_scopes, &ScopeChips::scopeChosen, this, [this](const QString& scope) {
            showFiltered(m_filterBar ? QString(scope + u' ' + m_filterBar->filter()) : scope);
        });
    }
    if (!list().filter)
        return;
    m_filterBar = new FilterBar(m_session, m_spec.id, *list().filter, m_table);
    m_column->addWidget(m_filterBar);
    m_filterBar->row()->insertWidget(m_filterBar->row()->indexOf(filterField()) + 1, m_table->newRowsButton());
    connect(m_filterBar, &FilterBar::chosen, this, &ListPage::requery);
    connect(m_filterBar, &FilterBar::parsed, this, &ListPage::updateSoon);
    connect(m_model, &KeysetModel::filterFailed, this, [this](const QString& shown, const PageFailure& failure) {
        const QString typed = m_scopes ? shown.section(u' ', 1) : shown;
        if (typed != m_filterBar->filter() && !failure.code.isEmpty()) // a search that the operator stopped has no code
            m_filterBar->reject(typed, u"%1 (%2)"_s.arg(failure.what, failure.code));
    });
}

void ListPage::connectDetail()
{
    connect(m_table, &RecordTable::currentChanged, this, [this](const QString& id) {
        if (!id.isEmpty())
            showRecord(id);
        // A row that only returns to the list does not reopen a closed panel.
        if (std::exchange(m_currentId, id) != id && !id.isEmpty() && isVisible())
            showInspector(true);
        updateActions();
    });
    connect(m_table, &RecordTable::selectionChanged, this, [this](const QStringList& ids) {
        if (ids.isEmpty() && !m_table->isSelectionAway())
            showInspector(false);
    });
    for (const RecordView* view : {m_table->mainView(), m_table->frozenView()})
        connect(view, &QAbstractItemView::clicked, this, [this] { // the current row may be clicked again
            if (m_splitter || showsInspector() || m_table->selectedRows().isEmpty())
                return;
            showRecord(m_table->currentId());
            showInspector(true);
        });
    connect(m_table, &RecordTable::activated, this, [this](const QString& id) {
        showRecord(id);
        showInspector(true);
    });
    const DetailView* detail = m_spec.detail;
    connect(m_table, &RecordTable::windowWanted, detail,
            [this] { m_spec.detail->openInWindow(m_spec.detail->recordId()); });
    connect(detail, &DetailView::changed, this, &ListPage::updateState);
    connect(detail, &DetailView::closeRequested, this, [this] { Q_EMIT inspectorWanted(false); });
    connect(detail, &DetailView::recordWanted, this, &DeskPage::recordWanted);
    connect(detail, &DetailView::listWanted, this, &DeskPage::listWanted);
    connect(detail, &DetailView::windowOpened, this, &DeskPage::windowOpened);
}

QString ListPage::termOf(int row, int column) const
{
    if (!list().filter)
        return {};
    return termOfCell(*list().filter, m_model->columns().at(column), m_model->raw(row, column),
                      m_session->serverNowUs());
}

// An action's entry follows its button, which may wait for the selected record to be read.
void ListPage::extendRowMenu(QMenu* menu, int row, int column)
{
    if (m_filterBar) {
        const QString term = termOf(row, column);
        const auto narrow = [this, term] {
            const QString terms = withTerm(m_filterBar->filter(), term);
            showFiltered(m_scopes ? QString(m_scopes->chosen() + u' ' + terms) : terms);
        };
        menu->addAction(tr("Filter by this value"), this, narrow)->setEnabled(!term.isEmpty());
    }
    menu->addSeparator();
    updateActions();
    for (Button* button : m_actions->findChildren<Button*>(Qt::FindDirectChildrenOnly)) {
        QAction* entry = menu->addAction(QString(), button, &Button::click);
        const auto follow = [entry, button] {
            entry->setText(button->text());
            entry->setVisible(button->isVisible());
            entry->setEnabled(button->isEnabled());
        };
        follow();
        connect(this, &DeskPage::statusChanged, entry, follow);
    }
}

void ListPage::showInspector(bool shown)
{
    if (!m_splitter && shown != showsInspector())
        Q_EMIT inspectorWanted(shown);
}

QString ListPage::filter() const
{
    QStringList parts{m_scopes ? m_scopes->chosen() : QString(), m_filterBar ? m_filterBar->filter() : QString()};
    parts.removeAll(QString());
    return parts.join(u' ');
}

void ListPage::showFiltered(const QString& filter)
{
    const QString scope = filter.section(u' ', 0, 0);
    if (m_scopes)
        m_scopes->choose(m_scopes->chip(scope) ? scope : list().scopes.front().first);
    if (m_filterBar)
        m_filterBar->showFiltered(m_scopes ? filter.section(u' ', 1) : filter);
    if (m_scopes)
        requery();
}

bool ListPage::clearFilter()
{
    if (!m_filterBar || (m_filterBar->filter().isEmpty() && filterField()->error().isEmpty()))
        return false;
    m_filterBar->clear();
    return true;
}

void ListPage::onEmptyAction()
{
    if (clearFilter())
        focusFilter();
    else
        showFiltered({});
}

void ListPage::focusFilter()
{
    if (!m_filterBar)
        return;
    filterField()->setFocus(Qt::ShortcutFocusReason);
    filterField()->selectAll();
}

void ListPage::focusContent()
{
    m_table->setFocus(Qt::ShortcutFocusReason);
}

void ListPage::showColumnsBelow(const QWidget* anchor)
{
    m_table->columnMenu()->popup(anchor->mapToGlobal(QPoint(0, anchor->height())));
}

void ListPage::exportList()
{
    std::optional<TableExport> rows = listExport(id(), word(), *m_spec.source, m_model->query());
    if (!rows || (m_filterBar && !filterField()->error().isEmpty()))
        return focusFilter();
    if (m_spec.adjustExport)
        m_spec.adjustExport(*rows);
    exportCsv(this, *m_session, *rows);
}

void ListPage::open(const QString& recordId)
{
    m_table->select(recordId);
    showRecord(recordId);
    if (!m_splitter)
        Q_EMIT inspectorWanted(true);
}

void ListPage::goTo(const PagePlace& place)
{
    if (place.filter != filter())
        showFiltered(place.filter);
    DeskPage::goTo(place);
}

void ListPage::requery()
{
    if (std::exchange(m_started, true) && filter() != m_model->query().filter) {
        showInspector(false); // it reopens if the new list has the selected row too
        m_currentId.clear();
    }
    m_table->setEmptyText(emptyText());
    m_model->setQuery({filter(), m_table->sortColumn(), m_table->sortOrder()});
}

void ListPage::refreshIfShown()
{
    m_missed = !m_started || !m_session->state().reads()
               || (!isVisible() && m_spec.reading != ListSpec::Reading::OnWorkChanges);
    m_missed = m_missed || m_table->isAiming(); // rows that leave or arrive in the middle would move the target
    if (m_missed)
        return;
    m_model->setNow(m_session->serverNowUs());
    refreshRows();
}

void ListPage::refreshNow()
{
    m_fullRefreshUs = 0;
    if (!m_started || m_model->hasFailed())
        requery();
    refreshRows();
    m_spec.detail->refresh();
}

bool ListPage::takeFullRefresh()
{
    m_isFullRefreshDue = isTooSoon(*m_session, *m_model, m_fullRefreshUs);
    if (m_isFullRefreshDue)
        return false;
    m_fullRefreshUs = m_session->serverNowUs();
    return true;
}

void ListPage::tick()
{
    if (m_session->state().reads())
        m_model->setNow(m_session->serverNowUs());
    if (m_isFullRefreshDue && !isTooSoon(*m_session, *m_model, m_fullRefreshUs) && isVisible() && !m_session->isPaused()
        && !m_session->isMinimized())
        refreshIfShown();
    m_spec.detail->tick();
}

void ListPage::addShortcut(const QString& key, const std::function<void()>& handler)
{
    new QShortcut(QKeySequence(key), m_table, handler, Qt::WidgetWithChildrenShortcut);
}

void ListPage::addKey(const QString& key, const QString& action)
{
    m_actions->button(action)->setKeyCap(key);
    m_actions->button(action)->setShortcut({});
    addShortcut(key, [this, action] {
        updateActions(); // the list may have changed in this turn of the event loop
        if (m_actions->button(action)->isEnabled())
            trigger(action);
    });
}

bool ListPage::isSending() const
{
    const ActState* sent = m_session->acts().find(m_sentId);
    return sent && !sent->isOver();
}

QString ListPage::obstacle() const
{
    if (QString role = whyNot(m_session->facts().role, u"operations"_s); !role.isEmpty())
        return role;
    if (isSending())
        return tr("The previous action is still in progress.");
    return m_session->state().reads() ? QString() : tr("Not connected. Actions are unavailable.");
}

void ListPage::submit(const Act& act, std::function<void(const ActState&)> then)
{
    if (isSending())
        return;
    m_result->hide();
    m_sentId = m_session->acts().submit(act, this, [this, then = std::move(then)](const ActState& state) {
        if (state.isOver() && !state.maySendAgain()) {
            const ActMessage message = messageOf(state);
            showResult(message.kind, message.sentence, message.whatToDo);
            then(state);
        }
        updateActions();
    });
    updateActions();
}

void ListPage::showResult(MessageBand::Kind kind, const QString& sentence, const QString& nextStep)
{
    m_result->showResult(kind, sentence, nextStep);
}

QString ListPage::staleText() const
{
    const bool isStale = !m_session->state().reads() && m_session->dataAsOfUs() > 0;
    return isStale ? tr("as of %1").arg(formatter().shortTime(m_session->dataAsOfUs())) : QString();
}

QStringList ListPage::statusParts() const
{
    if (const QString notRead = notReadWords(*m_model); !notRead.isEmpty())
        return {notRead};
    const RecordTotal total = m_model->total().value_or(RecordTotal());
    QStringList parts{countText(total.exact ? total.count : m_model->rowCount(), total.exact)};
    if (!staleText().isEmpty())
        parts.front() += u", "_s + staleText();
    if (const QVector<int> rows = m_table->selectedRows(); m_spec.selectsMany && !rows.isEmpty())
        parts << tr("%1 selected: %2").arg(formatter().count(rows.size()), sumOf(*m_model, rows).text());
    return parts;
}

QString ListPage::countText(std::int64_t count, bool isExact) const
{
    return (isExact ? tr("%1: %2", "a list, its rows") : tr("%1: %2 or more")).arg(word(), formatter().count(count));
}

void ListPage::updateState()
{
    m_header.subtitle->setText(staleText().isEmpty() ? subtitle() : staleText());
    if (m_filterBar) {
        const QString matches = m_model->status().kind == RecordStatus::Kind::Loading ? tr("searching") : matchText();
        filterField()->setTrailing(m_filterBar->filter().isEmpty() || !filterField()->error().isEmpty() ? QString()
                                                                                                        : matches);
    }
    updateActions();
    Q_EMIT statusChanged();
}

void ListPage::showEvent(QShowEvent* event)
{
    DeskPage::showEvent(event);
    if (!m_started)
        requery();
    if (m_missed || !m_session->isPaused())
        refreshIfShown();
}

} // namespace tekil::ui
