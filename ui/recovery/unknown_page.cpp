#include "ui/recovery/unknown_page.h"

namespace tekil::ui::recovery {

constexpr int kPaymentsTab = 0, kRefundsTab = 1, kWithdrawalsTab = 2;

UnknownPage::UnknownPage(Session* session)
    : m_payments(new PaymentsPanel(session)), m_refunds(new RefundsPanel(session)),
      m_withdrawals(new WithdrawalsPanel(session))
{
    header().row->insertWidget(1, tabs());
    setTabs({m_payments, m_refunds, m_withdrawals});
    connect(this, &DeskPage::statusChanged, this, &UnknownPage::showCounts);
    connect(session, &Session::changedThrottled, this, &UnknownPage::refreshOtherTabs);
    connect(tabs(), &QTabBar::currentChanged, this, [this] { Q_EMIT inspectorWanted(false); });
}

void UnknownPage::focusFilter()
{
    tabs()->setCurrentIndex(kPaymentsTab);
    m_payments->focusFilter();
}

void UnknownPage::refreshNow()
{
    TabbedPage::refreshNow();
    refreshOtherTabs();
}

void UnknownPage::showFiltered(const QString& filter)
{
    tabs()->setCurrentIndex(filter == u"tab:refunds"       ? kRefundsTab
                            : filter == u"tab:withdrawals" ? kWithdrawalsTab
                                                           : kPaymentsTab);
    current()->showFiltered(filter);
}

void UnknownPage::open(const QString& operationId)
{
    tabs()->setCurrentIndex(kPaymentsTab);
    m_payments->open(operationId);
}

void UnknownPage::showEvent(QShowEvent* event)
{
    TabbedPage::showEvent(event);
    refreshOtherTabs();
}

// Their counts are on the tab bar.
void UnknownPage::refreshOtherTabs()
{
    if (!isVisible())
        return;
    if (current() != m_payments)
        m_payments->readSummary();
    for (const ListPage* list : std::initializer_list<ListPage*>{m_refunds, m_withdrawals})
        if (current() != list)
            list->model()->readAgain();
}

void UnknownPage::showCounts()
{
    const int count = m_payments->reading().isRead ? static_cast<int>(m_payments->reading().all.payments) : -1;
    tabs()->setCount(kPaymentsTab, count);
    tabs()->setCount(kRefundsTab, m_refunds->count());
    tabs()->setCount(kWithdrawalsTab, m_withdrawals->count());
    header().subtitle->setText(
        count > 0 && current() == m_payments ? tr("%n payments awaiting an outcome", nullptr, count) : QString());
}

} // namespace tekil::ui::recovery
