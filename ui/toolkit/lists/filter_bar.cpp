#include "ui/toolkit/lists/filter_bar.h"

#include "ui/toolkit/db/filter.h"
#include "ui/toolkit/lists/filter_panel.h"
#include "ui/toolkit/widgets/inputs/term_completer.h"
#include "ui/toolkit/widgets/tables/record_table.h"

namespace tekil::ui {

namespace {

QString displayed(const QString& filter)
{
    return filterFor(filter, formatter().language());
}

} // namespace

FilterBar::FilterBar(Session* session, const QString& listId, FilterSyntax syntax, RecordTable* table)
    : m_session(session), m_listId(listId), m_syntax(std::move(syntax)), m_field(new Field(Field::Kind::Filter, {})),
      m_panelButton(new Button(tr("Filters"))), m_row(new QHBoxLayout)
{
    m_views = new ViewsButton(listId, session->facts().login, [this, table] {
        return SavedView{{}, m_filter, table->sortColumn(), table->sortOrder(), table->chosenColumns()};
    });
    m_views->setPresets(m_syntax.presets);
    m_field->setAccessibleName(tr("Filter"));
    m_field->setPlaceholderText(m_syntax.hint);
    QStringList fields = m_syntax.completions();
    fields.removeIf([](const QString& offer) { return !offer.endsWith(u':'); });
    m_field->setToolTip(fields.join(u' '));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(px(16), px(6), px(16), px(10));
    column->setSpacing(px(2));
    m_row->setSpacing(px(8));
    m_row->addWidget(m_views);
    m_row->addWidget(m_field, 1);
    m_row->addWidget(m_panelButton);
    column->addLayout(m_row);
    m_panelButton->setCheckable(true);
    m_panelButton->setLineIcon(Icon::ChevronDown);
    if (controlsOf(m_syntax).isEmpty())
        m_panelButton->hide();
    connect(m_panelButton, &Button::toggled, this, &FilterBar::showPanel);
    column->addWidget(new FieldError(m_field));
    parse(displayed(keptFilter(listId, session->facts().login)));
    m_field->setText(displayed(m_filter));
    m_field->setError({}); // a stored filter that is no longer valid is dropped

    connect(new TermCompleter(m_field, [this] { return m_syntax.completions(); }), &TermCompleter::completed, m_field,
            &Field::settled);
    connect(m_field, &Field::settled, this, &FilterBar::choose);
    connect(m_views, &ViewsButton::chosen, this, [this, table](const SavedView& view) {
        applyColumns(*table, view);
        table->setSort(view.sortColumn, view.order);
        m_field->setText(displayed(view.filter));
        parse(m_field->text());
        keep();
        Q_EMIT chosen();
    });
}

void FilterBar::choose(const QString& typed)
{
    if (!parse(typed))
        return;
    m_views->setChosen({});
    keep();
    Q_EMIT chosen();
}

void FilterBar::reject(const QString& previous, const QString& reason)
{
    m_filter = previous;
    m_field->setError(tr("%1 This filter was not applied.").arg(reason));
    m_views->setChosen({});
    keep();
    Q_EMIT chosen();
}

void FilterBar::showPanel(bool isShown)
{
    delete std::exchange(m_panel, nullptr);
    m_panelButton->setLineIcon(isShown ? Icon::ChevronUp : Icon::ChevronDown);
    if (!isShown)
        return;
    m_panel = new FilterPanel(m_session, controlsOf(m_syntax));
    layout()->addWidget(m_panel);
    updatePanel();
    connect(m_panel, &FilterPanel::edited, this, [this](const QString& text) {
        m_field->setText(text);
        choose(text);
    });
}

void FilterBar::updatePanel()
{
    if (m_panel)
        m_panel->setText(displayed(m_filter));
}

void FilterBar::showFiltered(const QString& filter)
{
    m_field->setText(displayed(filter));
    m_views->setChosen({});
    if (parse(m_field->text()))
        Q_EMIT chosen();
}

void FilterBar::clear()
{
    showFiltered({});
    keep();
}

bool FilterBar::parse(const QString& typed)
{
    const Filter result = Filter::parse(m_syntax, typed.simplified(),
                                        {m_session->serverNowUs(), formatter().zone(), formatter().language()});
    m_field->setError(result.error);
    Q_EMIT parsed();
    if (!result.error.isEmpty())
        return false;
    const bool isNew = std::exchange(m_filter, result.text) != result.text;
    updatePanel();
    return isNew;
}

void FilterBar::keep() const
{
    keepFilter(m_listId, m_session->facts().login, m_filter);
}

} // namespace tekil::ui
