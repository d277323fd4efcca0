#include "ui/lists/filter_bar.h"

#include "ui/widgets/inputs/term_completer.h"
#include "ui/widgets/tables/record_table.h"

namespace tekil::ui {

FilterBar::FilterBar(Session* session, const QString& listId, FilterSyntax syntax, RecordTable* table)
    : m_session(session), m_listId(listId), m_syntax(syntax), m_field(new Field(Field::Kind::Filter, {})),
      m_row(new QHBoxLayout)
{
    m_views = new ViewsButton(listId, session->facts().login, [this, table] {
        return SavedView{{}, m_filter, table->sortColumn(), table->sortOrder(), table->chosenColumns()};
    });
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(px(16), px(6), px(16), px(10));
    column->setSpacing(px(2));
    m_row->setSpacing(px(8));
    m_row->addWidget(m_views);
    m_row->addWidget(m_field, 1);
    column->addLayout(m_row);
    column->addWidget(new FieldError(m_field));
    parse(syntax.display(keptFilter(listId, session->facts().login)));
    m_field->setError({}); // a stored filter that is no longer valid is dropped

    connect(new TermCompleter(m_field, syntax.completions), &TermCompleter::completed, m_field, &Field::settled);
    connect(m_field, &Field::settled, this, [this](const QString& text) {
        if (!parse(text))
            return;
        m_views->setChosen({});
        keep();
        Q_EMIT chosen();
    });
    connect(m_views, &ViewsButton::chosen, this, [this, table](const SavedView& view) {
        applyColumns(*table, view);
        table->setSort(view.sortColumn, view.order);
        m_field->setText(m_syntax.display(view.filter));
        parse(m_field->text());
        keep();
        Q_EMIT chosen();
    });
}

void FilterBar::showFiltered(const QString& filter)
{
    m_field->setText(m_syntax.display(filter));
    m_views->setChosen({});
    if (parse(m_field->text()))
        Q_EMIT chosen();
}

void FilterBar::clear()
{
    showFiltered({});
    keep();
}

void FilterBar::retranslate()
{
    m_field->setAccessibleName(tr("Filter"));
    if (m_field->error().isEmpty())
        m_field->setText(m_syntax.display(m_filter));
}

bool FilterBar::parse(const QString& typed)
{
    const ParsedFilter result = m_syntax.parse(typed.simplified(), m_session->serverNowUs());
    m_field->setError(result.error);
    Q_EMIT parsed();
    return result.error.isEmpty() && std::exchange(m_filter, result.filter) != result.filter;
}

void FilterBar::keep() const
{
    keepFilter(m_listId, m_session->facts().login, m_filter);
}

} // namespace tekil::ui
