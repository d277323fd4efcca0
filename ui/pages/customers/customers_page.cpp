#include "ui/pages/customers/customers_page.h"

#include "sql_console.h"
#include "ui/pages/customers/timeline_list.h"
#include "ui/shell/find_box.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui::customers {

using namespace Qt::Literals::StringLiterals;

namespace {

constexpr qint64 kRereadMs = 10'000;

} // namespace

CustomersPage::CustomersPage(Session* session)
    : ListPage(session, {.id = u"customers"_s,
                         .source = new ListSource(session, timelineList([this] { return summary()->recordId(); })),
                         .detail = new CustomerSummary(session),
                         .sortColumn = u"time"_s,
                         .actions = {{u"open"_s, tr("Open record")}},
                         .listWidth = 720}),
      m_search(new FindBox(this))
{
    m_search->setContentsMargins(px(16), px(8), px(16), px(8));
    column()->insertWidget(column()->indexOf(table()), m_search);
    splitter()->widget(0)->setMaximumWidth(QWIDGETSIZE_MAX);
    splitter()->setStretchFactor(0, 1);
    splitter()->setStretchFactor(1, 0);
    summary()->setMinimumWidth(px(340));
    splitter()->setSizes({px(1'000), px(360)});
    connect(table(), &RecordTable::activated, this, &CustomersPage::openRow);
    table()->setFillingColumn(u"event"_s);
    summary()->hide();
    m_sinceRead.start();
    start();
}

void CustomersPage::find(const QString& text, std::function<void(const FindAnswer&)> then)
{
    session()->cancel(m_find);
    const auto report = [then = std::move(then)](const Answer& got) {
        FindAnswer answer;
        if (got.failed())
            answer.problem = problemOf(*got.error).what;
        for (const Row& row : got.rows.value(0))
            answer.hits << FindHit{.id = row.text(0),
                                   .icon = Icon::Person,
                                   .title = tr("Customer %1").arg(row.text(2)),
                                   .amount = {},
                                   .detail = tr("%1 · key history, balances and double charges").arg(row.text(1)),
                                   .by = row.boolean(3) ? tr("customer") : QString()};
        then(answer);
    };
    m_find = session()->ask(Lane::Inspector, {statement(sql::console::customers::find, {{u":text"_s, text.trimmed()}})},
                            this, report);
}

void CustomersPage::open(const QString& anchor)
{
    const bool isOther = anchor != summary()->recordId();
    summary()->open(anchor);
    summary()->setVisible(!anchor.isEmpty());
    m_sinceRead.restart();
    if (!isOther)
        return model()->readAgain();
    model()->startOver({{}, table()->sortColumn(), table()->sortOrder()});
}

void CustomersPage::focusContent()
{
    if (summary()->recordId().isEmpty())
        return focusFilter();
    ListPage::focusContent();
}

void CustomersPage::focusFilter()
{
    m_search->focusFind();
}

void CustomersPage::refreshNow()
{
    m_isOutdated = false;
    m_sinceRead.restart();
    model()->readAgain();
    summary()->read();
}

void CustomersPage::tick()
{
    ListPage::tick();
    if (m_isOutdated && m_sinceRead.hasExpired(kRereadMs) && !summary()->recordId().isEmpty() && isVisible()
        && session()->state().reads() && !session()->isPaused() && !session()->isMinimized() && !table()->isAiming())
        refreshNow();
}

EmptyText CustomersPage::emptyText() const
{
    return {EmptyText::Kind::NothingYet,
            tr("No customer is open."),
            tr("Paste any identifier above: a key, invoice, customer ID, provider reference or refund."),
            {}};
}

QString CustomersPage::countText(std::int64_t count, bool isExact) const
{
    return (isExact ? tr("Rows: %1") : tr("Rows: %1 or more")).arg(formatter().count(count));
}

void CustomersPage::updateActions()
{
    acts()->setAllowed(u"open"_s, !table()->currentId().isEmpty());
}

void CustomersPage::trigger(const QString& /*action*/)
{
    openRow(table()->currentId());
}

void CustomersPage::openRow(const QString& rowId)
{
    const RelatedRecord place = linkedText({}, linkOfRow(rowId));
    Q_EMIT recordWanted(place.page, place.record);
}

} // namespace tekil::ui::customers
