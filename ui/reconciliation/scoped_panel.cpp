// The list is made anew after a change of language, since the columns' words are the model's.
#include "ui/reconciliation/scoped_panel.h"

#include "ui/lists/scope_chips.h"
#include "ui/widgets/tables/record_view.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QEvent>
#include <QMenu>

namespace tekil::ui::reconciliation {

using namespace Qt::Literals::StringLiterals;

ScopedPanel::ScopedPanel(Session* session, ListSource* source, List list, QWidget* parent)
    : DeskPanel(parent), m_session(session), m_source(source), m_list(std::move(list)),
      m_scopes(new ScopeChips(m_list.scopes)), m_tablePlace(new QWidget)
{
    m_source->setParent(this);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_scopes);
    auto* place = new QVBoxLayout(m_tablePlace);
    place->setContentsMargins(0, 0, 0, 0);
    column->addWidget(m_tablePlace, 1);
    connect(m_scopes, &ScopeChips::scopeChosen, this, &ScopedPanel::showFiltered);
}

ScopedPanel::~ScopedPanel()
{
    delete m_table; // before its model
}

void ScopedPanel::start()
{
    makeTable();
    sayScopes();
}

void ScopedPanel::makeTable()
{
    const PageQuery query = m_model ? m_model->query() : PageQuery{{}, m_list.sortedBy, Qt::DescendingOrder};
    delete m_table;
    delete m_model;
    m_model = new KeysetModel(m_list.columns(), m_source, this);
    m_model->setNow(m_session->serverNowUs());
    m_table = new RecordTable(title());
    m_table->setModel(m_model);
    m_table->setStateKey(m_list.stateKey);
    m_table->setSort(m_list.sortedBy, query.order);
    m_table->mainView()->setSelectionMode(QAbstractItemView::SingleSelection);
    m_tablePlace->layout()->addWidget(m_table);
    connect(m_table, &RecordTable::sortRequested, this, [this](const QString& column, Qt::SortOrder order) {
        m_model->setQuery({m_model->query().filter, column, order});
    });
    connect(m_table, &RecordTable::currentChanged, this, [this](const QString& id) {
        if (!id.isEmpty())
            choose(id);
    });
    connect(m_table, &RecordTable::activated, this, [this](const QString& id) {
        choose(id);
        Q_EMIT inspectorWanted(true);
    });
    connect(m_table, &RecordTable::emptyActionRequested, this, [this] { onEmptyAction(); });
    connect(m_model, &RecordModel::statusChanged, this, &DeskPanel::statusChanged);
    connect(m_model, &RecordModel::totalChanged, this, &DeskPanel::statusChanged);
    m_table->setEmptyText(emptyText());
}

void ScopedPanel::focusContent()
{
    m_table->setFocus(Qt::ShortcutFocusReason);
}

void ScopedPanel::refresh()
{
    if (!isVisible() || !m_session->state().reads())
        return;
    if (m_model->query().filter.isEmpty())
        m_model->setQuery({m_list.scopes.front(), m_list.sortedBy, Qt::DescendingOrder});
    else
        m_model->refresh();
}

void ScopedPanel::tick()
{
    if (m_session->state().reads())
        m_model->setNow(m_session->serverNowUs());
}

void ScopedPanel::showColumns(const QPoint& at)
{
    m_table->columnMenu()->popup(at);
}

QString ScopedPanel::filter() const
{
    return m_scopes->chosen();
}

void ScopedPanel::showFiltered(const QString& filter)
{
    const QString scope = m_list.scopes.contains(filter) ? filter : m_list.scopes.front();
    m_scopes->choose(scope);
    m_table->setEmptyText(emptyText());
    m_model->setQuery({scope, m_list.sortedBy, m_table->sortOrder()});
    Q_EMIT statusChanged();
}

QStringList ScopedPanel::statusParts() const
{
    const auto total = m_model->total();
    const bool isExact = total && total->exact;
    QString part = countWords(isExact ? total->count : m_model->rowCount(), isExact);
    if (!m_session->state().reads() && m_session->dataAsOfUs() > 0)
        part += u", "_s + tr("as of %1").arg(formatter().shortTime(m_session->dataAsOfUs()));
    return {part};
}

void ScopedPanel::changeEvent(QEvent* event)
{
    DeskPanel::changeEvent(event);
    if (event->type() != QEvent::LanguageChange)
        return;
    const PageQuery query = m_model->query();
    const QString chosen = openRecord();
    makeTable();
    m_table->select(chosen); // once it is there
    if (!query.filter.isEmpty())
        m_model->setQuery(query);
    sayScopes();
}

void ScopedPanel::showEvent(QShowEvent* event)
{
    DeskPanel::showEvent(event);
    refresh();
}

} // namespace tekil::ui::reconciliation
