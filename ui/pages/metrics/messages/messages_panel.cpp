#include "ui/pages/metrics/messages/messages_panel.h"

#include "ui/records/messages/message_dialogs.h"
#include "ui/records/messages/message_filter.h"
#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

MessagesPanel::MessagesPanel(Session* session, MessageList list)
    : ListPage(session, {.id = list == MessageList::Parked ? u"parked_messages"_s : u"waiting_messages"_s,
                         .columns = list == MessageList::Parked ? parkedColumns : waitingColumns,
                         .source = new MessageSource(session, list),
                         .detail = new MessageDetail(session),
                         .sortColumn = u"next"_s,
                         .order = list == MessageList::Parked ? Qt::DescendingOrder : Qt::AscendingOrder,
                         .syntax = messageFilterSyntax(),
                         .actions = {u"retry"_s, u"retryAll"_s, u"discard"_s},
                         .selectsMany = true,
                         .adjustExport = adjustMessageExport}),
      m_list(list)
{
    addKey(u"R"_s, u"retry"_s);
    acts()->setOffered(u"discard"_s, list == MessageList::Parked);
    start();
}

// The base class would add a sum of money, which messages do not have.
QStringList MessagesPanel::statusParts() const
{
    QStringList parts = ListPage::statusParts().mid(0, 1);
    if (const qsizetype selected = table()->selectedRows().size(); selected > 0)
        parts << tr("Selected: %1").arg(formatter().count(selected));
    return parts;
}

// Deliveries send no change notification, so the list polls.
void MessagesPanel::tick()
{
    ListPage::tick();
    if (!isVisible() || !session()->state().reads() || session()->isPaused())
        return;
    refreshRows();
    if (detail()->isVisible())
        detail()->refresh();
}

void MessagesPanel::refreshRows()
{
    if (takeFullRefresh())
        model()->refresh();
}

EmptyText MessagesPanel::emptyText() const
{
    if (!filter().isEmpty())
        return {EmptyText::Kind::NothingMatches, tr("No message matches %1.").arg(filter()), {}, tr("Clear filter")};
    if (m_list == MessageList::Parked)
        return {EmptyText::Kind::AllDone,
                tr("No parked messages."),
                tr("A message is parked when its automatic retries run out."),
                {}};
    return {EmptyText::Kind::AllDone,
            tr("No waiting messages."),
            tr("Delivered webhooks appear in each payment's timeline."),
            {}};
}

QString MessagesPanel::countText(std::int64_t count, bool isExact) const
{
    return (isExact ? tr("Messages: %1") : tr("Messages: %1 or more")).arg(formatter().count(count));
}

void MessagesPanel::retranslate()
{
    acts()->button(u"retry"_s)->setText(tr("Retry now"));
    acts()->button(u"retryAll"_s)->setText(tr("Retry all matching…"));
    acts()->button(u"discard"_s)->setText(tr("Discard…"));
    filterField()->setPlaceholderText(tr("Filter, for example %1").arg(u"stage:webhook merchant:shop"_s));
}

void MessagesPanel::updateActions()
{
    const qsizetype selected = table()->selectedRows().size();
    QString reason = obstacle();
    acts()->setAllowed(u"retryAll"_s, reason.isEmpty() && model()->rowCount() > 0 && filterField()->error().isEmpty());
    if (reason.isEmpty() && selected > kMostMessages)
        reason = tr("Select at most %1 messages.").arg(formatter().count(kMostMessages));
    for (const QString& action : {u"retry"_s, u"discard"_s})
        acts()->setAllowed(action, reason.isEmpty() && selected > 0);
    if (reason.isEmpty() && selected == 0 && model()->rowCount() > 0)
        reason = tr("No message selected.");
    acts()->setReason(reason);
}

void MessagesPanel::trigger(const QString& action)
{
    const QStringList selected = table()->selectedIds();
    if (action == u"retry"_s) {
        run(MessageAction::Retry, selected);
    } else if (action == u"discard"_s) {
        auto* dialog = new DiscardDialog(this, selected.size());
        connect(dialog, &DiscardDialog::confirmed, this,
                [this, selected](const QString& reason) { run(MessageAction::Discard, selected, reason); });
        dialog->open();
    } else {
        auto* dialog = new RetryAllDialog(session(), this, m_list, filter());
        connect(dialog, &RetryAllDialog::confirmed, this,
                [this](const QStringList& ids) { run(MessageAction::Retry, ids); });
        dialog->open();
    }
}

void MessagesPanel::run(MessageAction action, const QStringList& ids, const QString& reason)
{
    submit(messageAct(action, ids, reason), [this, action](const ActState& state) {
        const ActMessage result = resultOf(action, state);
        showResult(result.kind, result.sentence, result.whatToDo);
        refreshNow();
    });
}

} // namespace tekil::ui::messages
