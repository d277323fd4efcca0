// The order's button says what the list is sorted by, also where no column's head can.
#include "ui/recovery/list_bar.h"

#include "ui/lists/saved_views.h"
#include "ui/records/payments/payment_words.h"
#include "ui/recovery/unknown_filter.h"
#include "ui/recovery/unknown_source.h"
#include "ui/widgets/inputs/field.h"
#include "ui/widgets/inputs/term_completer.h"
#include "ui/widgets/tables/record_table.h"
#include "ui/widgets/text/format.h"

#include <QBoxLayout>
#include <QEvent>
#include <QMenu>

#include <utility>

namespace tekil::ui::recovery {

using namespace Qt::Literals::StringLiterals;

namespace {

const QString kStateKey = u"unknown"_s;

struct ListOrder {
    QString column;
    Qt::SortOrder order;
    QString word;
};

QVector<ListOrder> orders()
{
    return {{kByTime, Qt::AscendingOrder, ListBar::tr("Oldest first")},
            {kByTime, Qt::DescendingOrder, ListBar::tr("Newest first")},
            {kByAmount, Qt::DescendingOrder, ListBar::tr("Largest first")},
            {kByAmount, Qt::AscendingOrder, ListBar::tr("Smallest first")},
            {kByRisk, Qt::DescendingOrder, ListBar::tr("Most money × age first")}};
}

} // namespace

ListBar::ListBar(Session* session, RecordTable* table)
    : m_session(session), m_table(table), m_field(new Field(Field::Kind::Filter, {})),
      m_views(new ViewsButton(
          kStateKey, session->facts().login,
          [this] {
              return SavedView{{}, m_filter, m_table->sortColumn(), m_table->sortOrder(), m_table->chosenColumns()};
          })),
      m_order(new Button({}))
{
    build();
    read(payments::filterFor(keptFilter(kStateKey, session->facts().login), formatter().language()));
    m_field->setError({}); // of words that are none any more nobody needs to know
    retranslate();
    connect(m_field, &Field::settled, this, [this](const QString& text) {
        if (!read(text))
            return;
        m_views->setChosen({});
        keep();
        Q_EMIT chosen();
    });
    connect(m_views, &ViewsButton::chosen, this, &ListBar::showView);
    connect(m_table, &RecordTable::sortRequested, this, &ListBar::sortBy);
}

void ListBar::build()
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(px(16), px(8), px(16), px(8));
    column->setSpacing(px(2));
    auto* line = new QHBoxLayout;
    line->setSpacing(px(8));
    line->addWidget(m_views);
    line->addWidget(m_field, 1);
    line->addWidget(m_order);
    column->addLayout(line);
    column->addWidget(new FieldError(m_field));
    connect(new TermCompleter(m_field, unknownFilterOffers), &TermCompleter::completed, m_field, &Field::settled);
    auto* menu = new QMenu(m_order);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        menu->clear();
        for (const ListOrder& one : orders()) {
            QAction* action = menu->addAction(one.word, this, [this, one] { sortBy(one.column, one.order); });
            action->setCheckable(true);
            action->setChecked(one.column == m_table->sortColumn() && one.order == m_table->sortOrder());
        }
    });
    m_order->setMenu(menu);
}

void ListBar::sortBy(const QString& column, Qt::SortOrder order)
{
    m_table->setSort(column, order);
    m_views->setChosen({});
    showOrder();
    Q_EMIT chosen();
}

void ListBar::showView(const SavedView& view)
{
    applyColumns(*m_table, view);
    m_table->setSort(view.sortColumn, view.order);
    m_field->setText(payments::filterFor(view.filter, formatter().language()));
    read(m_field->text());
    keep();
    showOrder();
    Q_EMIT chosen();
}

void ListBar::showFiltered(const QString& filter)
{
    m_field->setText(payments::filterFor(filter, formatter().language()));
    m_views->setChosen({});
    if (read(m_field->text()))
        Q_EMIT chosen();
}

void ListBar::clear()
{
    m_field->clear();
    Q_EMIT m_field->settled({});
}

void ListBar::focusFilter()
{
    m_field->setFocus(Qt::ShortcutFocusReason);
    m_field->selectAll();
}

bool ListBar::read(const QString& text)
{
    const auto parsed = unknownFilter(text.simplified(),
                                      {m_session->serverNowUs(), formatter().zone(), formatter().language()});
    if (const auto* problem = std::get_if<payments::FilterProblem>(&parsed)) {
        m_field->setError(payments::sentenceOf(*problem));
        return false;
    }
    m_field->setError({});
    const QString before = std::exchange(m_filter, std::get<payments::PaymentFilter>(parsed).text());
    return m_filter != before;
}

void ListBar::keep() const
{
    keepFilter(kStateKey, m_session->facts().login, m_filter);
}

void ListBar::showOrder()
{
    for (const ListOrder& one : orders())
        if (one.column == m_table->sortColumn() && one.order == m_table->sortOrder())
            m_order->setText(one.word);
    m_order->setAccessibleName(tr("Order: %1").arg(m_order->text()));
}

void ListBar::retranslate()
{
    showOrder();
    m_field->setPlaceholderText(
        tr("field:value, for example provider:bank or amount>%1").arg(formatter().amount(100'000, 2)));
    m_field->setAccessibleName(tr("Filter"));
    m_field->setToolTip(tr("invoice: key: merchant: provider: currency: amount> created: id:"));
    if (m_field->error().isEmpty())
        m_field->setText(payments::filterFor(m_filter, formatter().language()));
}

void ListBar::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::LanguageChange)
        retranslate();
}

} // namespace tekil::ui::recovery
