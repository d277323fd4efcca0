// One tab of the Messages page: the parked or the waiting messages, with their actions.
#pragma once

#include "ui/records/messages/message_actions.h"
#include "ui/records/messages/message_detail.h"
#include "ui/records/messages/message_source.h"
#include "ui/toolkit/lists/list_page.h"

namespace tekil::ui::messages {

class MessagesPanel : public ListPage {
    Q_OBJECT
public:
    MessagesPanel(Session* session, MessageList list);

    QString word() const override { return m_list == MessageList::Parked ? tr("Parked") : tr("Waiting"); }
    QStringList statusParts() const override;
    void tick() override;
    MessageDetail* detail() const { return static_cast<MessageDetail*>(spec().detail); }

private:
    EmptyText emptyText() const override;
    QString countText(std::int64_t count, bool isExact) const override;
    void retranslate() override;
    void refreshRows() override;
    void updateActions() override;
    void trigger(const QString& action) override;
    void run(MessageAction action, const QStringList& ids, const QString& reason = {});

    MessageList m_list;
};

} // namespace tekil::ui::messages
