// A tab whose list the server gives page by page, narrowed by choices above it. What the rows are is the tab's own.
#pragma once

#include "ui/db/list_source.h"
#include "ui/reconciliation/desk_panel.h"
#include "ui/widgets/tables/record_table.h"

namespace tekil::ui::reconciliation {

class ScopeChips;

class ScopedPanel : public DeskPanel {
    Q_OBJECT
public:
    ~ScopedPanel() override;

    QStringList statusParts() const override;
    void focusContent() override;
    void refresh() override;
    void tick() override;
    void showColumns(const QPoint& at) override;
    QString filter() const override;
    void showFiltered(const QString& filter) override; // one that there is not: all

    RecordTable* table() const { return m_table; }
    KeysetModel* model() const { return m_model; }
    ScopeChips* scopes() const { return m_scopes; }

protected:
    struct List {
        QString stateKey;   // its columns and widths are kept by it
        QString sortedBy;   // the one column that the server sorts by, the latest first
        QStringList scopes; // the first one is all
        QVector<Column> (*columns)();
    };
    ScopedPanel(Session* session, ListSource* source, List list, QWidget* parent);
    void start(); // at the end of the tab's constructor: makes the list, and says everything

    virtual QString title() const = 0;
    virtual EmptyText emptyText() const = 0;
    virtual QString countWords(std::int64_t count, bool isExact) const = 0;
    virtual void sayScopes() = 0;
    virtual void choose(const QString& recordId) = 0; // shows it in the inspector
    virtual void onEmptyAction() { showFiltered(m_list.scopes.front()); }

    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void makeTable();

    Session* m_session;
    ListSource* m_source;
    const List m_list;
    KeysetModel* m_model = nullptr;
    RecordTable* m_table = nullptr;
    ScopeChips* m_scopes;
    QWidget* m_tablePlace;
};

} // namespace tekil::ui::reconciliation
