#include "ui/pages/metrics/messages/messages_page.h"

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

constexpr int kParkedTab = 0, kWaitingTab = 1;

MessagesPage::MessagesPage(Session* session)
    : m_session(session), m_summary(new MessageSummary(session)),
      m_parked(new MessagesPanel(session, MessageList::Parked)),
      m_waiting(new MessagesPanel(session, MessageList::Waiting))
{
    static_cast<QVBoxLayout*>(layout())->insertWidget(1, m_summary);
    setTabs({m_parked, m_waiting});
    connect(m_summary, &MessageSummary::listWanted, this, &MessagesPage::showFiltered);
    connect(this, &DeskPage::statusChanged, this, [this] {
        header().subtitle->setText(static_cast<ListPage*>(current())->header().subtitle->text()); // "as of", if stale
    });
    connect(&session->acts(), &Acts::ended, this, [this] {
        if (isVisible())
            m_summary->refresh();
    });
}

void MessagesPage::refreshNow()
{
    TabbedPage::refreshNow();
    m_summary->refresh();
}

void MessagesPage::tick()
{
    TabbedPage::tick();
    if (isVisible() && !m_session->isPaused())
        m_summary->refresh();
}

void MessagesPage::showFiltered(const QString& filter)
{
    if (!filter.startsWith(u"tab:"_s))
        return current()->showFiltered(filter);
    tabs()->setCurrentIndex(filter.startsWith(u"tab:waiting"_s) ? kWaitingTab : kParkedTab);
    current()->showFiltered(filter.section(u' ', 1));
}

void MessagesPage::showEvent(QShowEvent* event)
{
    TabbedPage::showEvent(event);
    m_summary->refresh();
}

} // namespace tekil::ui::messages
