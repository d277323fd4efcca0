// The Messages page: a summary of all stages above the lists of parked and waiting messages.
#pragma once

#include "ui/pages/metrics/messages/message_summary.h"
#include "ui/pages/metrics/messages/messages_panel.h"
#include "ui/toolkit/lists/tabbed_page.h"

namespace tekil::ui::messages {

class MessagesPage : public TabbedPage {
    Q_OBJECT
public:
    explicit MessagesPage(Session* session);

    QString id() const override { return QStringLiteral("messages"); }
    QString word() const override { return tr("Messages"); }
    Icon icon() const override { return Icon::Messages; }
    void refreshNow() override;
    void tick() override;
    void open(const QString& messageId) override { current()->open(messageId); }
    // A leading "tab:parked" or "tab:waiting" chooses the list.
    void showFiltered(const QString& filter) override;

    MessageSummary* summary() const { return m_summary; }
    MessagesPanel* parked() const { return m_parked; }
    MessagesPanel* waiting() const { return m_waiting; }

protected:
    void showEvent(QShowEvent* event) override;

private:
    Session* m_session;
    MessageSummary* m_summary;
    MessagesPanel *m_parked, *m_waiting;
};

} // namespace tekil::ui::messages
