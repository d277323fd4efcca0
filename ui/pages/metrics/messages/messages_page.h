// The Messages page: a summary of all stages above the messages that wait for delivery. Parked ones are in the inbox.
#pragma once

#include "ui/pages/metrics/messages/message_summary.h"
#include "ui/records/messages/message_detail.h"
#include "ui/records/messages/message_source.h"
#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::messages {

class MessagesPage : public ListPage {
    Q_OBJECT
public:
    explicit MessagesPage(Session* session);

    QString word() const override { return tr("Messages"); }
    Icon icon() const override { return Icon::Messages; }
    void refreshNow() override;
    void showFiltered(const QString& filter) override; // it may begin with "tab:waiting", as alarms name it
    MessageSummary* summary() const { return m_summary; }
    QStringList statusParts() const override;
    void tick() override;
    MessageDetail* detail() const { return static_cast<MessageDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    QString countText(std::int64_t count, bool isExact) const override;
    void refreshRows() override;
    void updateActions() override;
    void trigger(const QString& action) override;
    void showEvent(QShowEvent* event) override;
    void retry(const QStringList& ids);

    MessageSummary* m_summary;
};

} // namespace tekil::ui::messages
