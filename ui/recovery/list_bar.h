// Above the list of unknown payments: saved views, the words that narrow it, and its order.
#pragma once

#include "ui/db/session.h"
#include "ui/widgets/inputs/controls.h"

#include <QWidget>

namespace tekil::ui {
class Field;
class RecordTable;
class ViewsButton;
struct SavedView;
} // namespace tekil::ui

namespace tekil::ui::recovery {

class ListBar : public QWidget {
    Q_OBJECT
public:
    // The order is the table's own, whether its head or this bar was clicked.
    ListBar(Session* session, RecordTable* table);

    QString filter() const { return m_filter; } // the last that could be read, in no person's notation
    void showFiltered(const QString& filter);   // as if it were typed in
    void clear(); // as by the reader
    void focusFilter();

    Field* field() const { return m_field; }
    ViewsButton* views() const { return m_views; }
    Button* orderButton() const { return m_order; }

Q_SIGNALS:
    void chosen(); // other words, or another order

protected:
    void changeEvent(QEvent* event) override;

private:
    void build();
    void sortBy(const QString& column, Qt::SortOrder order);
    void showView(const SavedView& view);
    bool read(const QString& text); // whether it says something else than before
    void keep() const;
    void showOrder();
    void retranslate();

    Session* m_session;
    RecordTable* m_table;
    Field* m_field;
    ViewsButton* m_views;
    Button* m_order;
    QString m_filter;
};

} // namespace tekil::ui::recovery
