// A list's filter field, its controls and its views. The last typed filter is restored at the operator's next sign-in.
#pragma once

#include "ui/toolkit/db/filter_syntax.h"
#include "ui/toolkit/db/session.h"
#include "ui/toolkit/lists/saved_views.h"
#include "ui/toolkit/widgets/inputs/field.h"

#include <QHBoxLayout>

namespace tekil::ui {

class FilterPanel;

class FilterBar : public QWidget {
    Q_OBJECT
public:
    FilterBar(Session* session, const QString& listId, FilterSyntax syntax, RecordTable* table);

    QString filter() const { return m_filter; } // the last valid one
    void showFiltered(const QString& filter); // not restored at the next sign-in
    void clear();
    // The database could not run filter(): returns to `previous`, and leaves the text in the field with the reason.
    void reject(const QString& previous, const QString& reason);

    const FilterSyntax& syntax() const { return m_syntax; }
    Field* field() const { return m_field; }
    ViewsButton* views() const { return m_views; }
    Button* panelButton() const { return m_panelButton; } // hidden if the syntax has no controls
    QHBoxLayout* row() const { return m_row; }

Q_SIGNALS:
    void chosen(); // another filter, or a saved view
    void parsed();

private:
    bool parse(const QString& typed); // whether the filter changed
    void choose(const QString& typed);
    void keep() const;
    void showPanel(bool isShown);
    void updatePanel();

    Session* m_session;
    const QString m_listId;
    const FilterSyntax m_syntax;
    Field* m_field;
    ViewsButton* m_views;
    Button* m_panelButton;
    FilterPanel* m_panel = nullptr; // while it is open
    QHBoxLayout* m_row;
    QString m_filter;
};

} // namespace tekil::ui
