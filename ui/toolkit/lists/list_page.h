// The base of every list page: filter, saved views, table, detail view, actions, and the empty, error and stale states.
// A page declares a ListSpec and its texts, and calls start() at the end of its constructor.
#pragma once

#include "ui/toolkit/db/list_source.h"
#include "ui/toolkit/lists/detail_view.h"
#include "ui/toolkit/lists/filter_bar.h"
#include "ui/toolkit/lists/page_header.h"
#include "ui/toolkit/lists/scope_chips.h"
#include "ui/toolkit/widgets/inputs/action_bar.h"
#include "ui/toolkit/widgets/tables/record_table.h"

#include <QSplitter>

namespace tekil::ui {

struct TableExport;

struct ListSpec {
    // OnWorkChanges: from sign-in, also while hidden, but only after Session::workChanged.
    enum class Reading : std::uint8_t { FromFirstShow, FromSignIn, OnWorkChanges };

    QString id; // of its stored columns and views, and of the page unless pageId is set
    ListSource* source; // the page takes ownership
    DetailView* detail; // likewise
    QString pageId = {};
    QString sortColumn = {};
    Qt::SortOrder order = Qt::DescendingOrder;
    QVector<std::pair<QString, QString>> actions = {}; // each button below the table: its id and label
    QStringList hiddenColumns = {}; // until the operator chooses
    bool selectsMany = false;
    int listWidth = 0; // if set, the detail view takes the rest of the page instead of the window's inspector
    Reading reading = Reading::FromFirstShow;
    bool followsPayments = false; // reads after Session::changed, not only after changedThrottled
    std::function<void(TableExport&)> adjustExport = {}; // replaces cells that are only for display
};

class ListPage : public DeskPage {
    Q_OBJECT
public:
    ~ListPage() override;

    QString id() const override { return m_spec.pageId.isEmpty() ? m_spec.id : m_spec.pageId; }
    QWidget* inspector() override { return m_splitter ? nullptr : m_spec.detail; }
    QStringList statusParts() const override;
    void focusContent() override;
    void focusFilter() override;
    void refreshNow() override;
    void showColumns() override
    {
        showColumnsBelow(m_header.columns->isVisible() ? m_header.columns : m_header.widget);
    }
    void showFiltered(const QString& filter) override;
    bool clearFilter() override;
    PagePlace place() const override { return {filter(), m_spec.detail->recordId()}; }
    void goTo(const PagePlace& place) override;
    void tick() override;
    void open(const QString& recordId) override;

    void showColumnsBelow(const QWidget* anchor);
    void exportList(); // all rows that match the filter
    QString filter() const;
    // The term that finds the rows with this cell's value; empty if there is none. See cell_filter.h for the default.
    virtual QString termOf(int row, int column) const;
    const PageHeader& header() const { return m_header; }
    RecordTable* table() const { return m_table; }
    KeysetModel* model() const { return m_model; }
    FilterBar* filterBar() const { return m_filterBar; } // null without a syntax
    Field* filterField() const { return m_filterBar->field(); }
    ViewsButton* views() const { return m_filterBar->views(); }
    ScopeChips* scopes() const { return m_scopes; }
    ActionBar* acts() const { return m_actions; }
    MessageBand* resultBand() const { return m_result; }

protected:
    ListPage(Session* session, ListSpec spec);
    void start();

    virtual EmptyText emptyText() const = 0;
    virtual QString countText(std::int64_t count, bool isExact) const; // for the status line
    virtual QString subtitle() const { return {}; }
    virtual QString matchText() const { return {}; } // at the end of the filter field

    virtual void requery(); // the filter or the order has changed
    virtual void refreshRows() { m_model->readAgain(); } // the database may have changed
    virtual void showRecord(const QString& id) { m_spec.detail->open(id); }
    virtual void onEmptyAction();
    virtual void updateActions() {}
    virtual void trigger(const QString& /*action*/) {}

    // Single letters work only while the table has the focus, so that typing never triggers an action.
    void addKey(const QString& key, const QString& action);
    // Why nothing can be done now: the role, the connection, or an action under way. Otherwise empty.
    QString obstacle() const;
    // Sends one action at a time. `then` gets its final state; the window itself reports one that is in doubt.
    void submit(const Act& act, std::function<void(const ActState&)> then);
    void showResult(MessageBand::Kind kind, const QString& sentence, const QString& nextStep = {});
    void updateSoon() { m_update.start(0); }
    // For lists that follow payments: a window is read whole every 1.5 s at most, and a long one every 10 s.
    bool takeFullRefresh();

    Session* session() const { return m_session; }
    const ListSpec& spec() const { return m_spec; }
    const ListDeclaration& list() const { return m_spec.source->list(); }
    QVBoxLayout* column() const { return m_column; } // header, filter, table, result, actions
    QSplitter* splitter() const { return m_splitter; }

    void showEvent(QShowEvent* event) override;

private:
    void buildLayout();
    void buildTable();
    void buildFilters();
    void connectDetail();
    void extendRowMenu(QMenu* menu, int row, int column);
    void showInspector(bool shown);
    void addShortcut(const QString& key, const std::function<void()>& handler);
    void refreshIfShown();
    void updateState();
    QString staleText() const;
    bool isSending() const;

    Session* m_session;
    const ListSpec m_spec;
    PageHeader m_header;
    KeysetModel* m_model;
    RecordTable* m_table;
    MessageBand* m_result;
    ActionBar* m_actions;
    QVBoxLayout* m_column = nullptr;
    QSplitter* m_splitter = nullptr;
    FilterBar* m_filterBar = nullptr;
    ScopeChips* m_scopes = nullptr;
    QTimer m_update; // a refresh reports each changed cell; the state follows once
    QString m_sentId, m_currentId;
    std::int64_t m_fullRefreshUs = 0;
    bool m_isFullRefreshDue = false; // it was put off; a tick catches up, even if nothing else changes
    bool m_started = false;
    bool m_missed = true; // a refresh was skipped while hidden
};

} // namespace tekil::ui
