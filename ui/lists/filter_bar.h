// A list's filter field and saved views. The last typed filter is restored at the operator's next sign-in.
#pragma once

#include "ui/db/session.h"
#include "ui/lists/saved_views.h"
#include "ui/widgets/inputs/field.h"

#include <QHBoxLayout>

namespace tekil::ui {

struct ParsedFilter {
    QString filter; // in a notation that does not depend on the language
    QString error = {};
};

struct FilterSyntax {
    ParsedFilter (*parse)(const QString& typed, std::int64_t nowUs);
    QStringList (*completions)();
    QString (*display)(const QString& filter) = [](const QString& filter) { return filter; };
};

class FilterBar : public QWidget {
    Q_OBJECT
public:
    FilterBar(Session* session, const QString& listId, FilterSyntax syntax, RecordTable* table);

    QString filter() const { return m_filter; } // the last valid one
    void showFiltered(const QString& filter); // not restored at the next sign-in
    void clear();
    void retranslate();

    Field* field() const { return m_field; }
    ViewsButton* views() const { return m_views; }
    QHBoxLayout* row() const { return m_row; }

Q_SIGNALS:
    void chosen(); // another filter, or a saved view
    void parsed();

private:
    bool parse(const QString& typed); // whether the filter changed
    void keep() const;

    Session* m_session;
    const QString m_listId;
    const FilterSyntax m_syntax;
    Field* m_field;
    ViewsButton* m_views;
    QHBoxLayout* m_row;
    QString m_filter;
};

} // namespace tekil::ui
