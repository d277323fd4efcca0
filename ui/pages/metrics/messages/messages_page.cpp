#include "ui/pages/metrics/messages/messages_page.h"

#include "ui/records/messages/message_dialogs.h"
#include "ui/toolkit/widgets/text/format.h"

namespace tekil::ui::messages {

using namespace Qt::Literals::StringLiterals;

MessagesPage::MessagesPage(Session* session)
    : ListPage(session, {.id = u"waiting_messages"_s,
                         .source = new MessageSource(session, MessageList::Waiting),
                         .detail = new MessageDetail(session),
                         .pageId = u"messages"_s,
                         .sortColumn = u"next"_s,
                         .order = Qt::AscendingOrder,
                         .actions = {{u"retry"_s, tr("Retry now")}, {u"retryAll"_s, tr("Retry all matching…")}},
                         .selectsMany = true,
                         .adjustExport = adjustMessageExport}),
      m_summary(new MessageSummary(session))
{
    column()->insertWidget(1, m_summary);
    addKey(u"R"_s, u"retry"_s);
    connect(m_summary, &MessageSummary::listWanted, this,
            [this](const QString& filter) { Q_EMIT listWanted(id(), filter); });
    start();
}

void MessagesPage::showFiltered(const QString& filter)
{
    ListPage::showFiltered(filter.startsWith(u"tab:"_s) ? filter.section(u' ', 1) : filter);
}

void MessagesPage::refreshNow()
{
    ListPage::refreshNow();
    m_summary->refresh();
}

void MessagesPage::showEvent(QShowEvent* event)
{
    ListPage::showEvent(event);
    m_summary->refresh();
}

// The base class would add a sum of money, which messages do not have.
QStringList MessagesPage::statusParts() const
{
    QStringList parts = ListPage::statusParts().mid(0, 1);
    if (const qsizetype selected = table()->selectedRows().size(); selected > 0)
        parts << tr("Selected: %1").arg(formatter().count(selected));
    return parts;
}

// Deliveries send no change notification, so the list polls.
void MessagesPage::tick()
{
    ListPage::tick();
    if (!isVisible() || !session()->state().reads() || session()->isPaused())
        return;
    m_summary->refresh();
    refreshRows();
    if (detail()->isVisible())
        detail()->refresh();
}

void MessagesPage::refreshRows()
{
    if (takeFullRefresh())
        model()->refresh();
}

EmptyText MessagesPage::emptyText() const
{
    if (!filter().isEmpty())
        return {EmptyText::Kind::NothingMatches, tr("No message matches %1.").arg(filter()), {}, tr("Clear filter")};
    return {EmptyText::Kind::AllDone,
            tr("No waiting messages."),
            tr("Delivered webhooks appear in each payment's timeline."),
            {}};
}

QString MessagesPage::countText(std::int64_t count, bool isExact) const
{
    return (isExact ? tr("Messages: %1") : tr("Messages: %1 or more")).arg(formatter().count(count));
}

void MessagesPage::updateActions()
{
    const qsizetype selected = table()->selectedRows().size();
    QString reason = obstacle();
    acts()->setAllowed(u"retryAll"_s, reason.isEmpty() && model()->rowCount() > 0 && filterField()->error().isEmpty());
    if (reason.isEmpty() && selected > kMostMessages)
        reason = tr("Select at most %1 messages.").arg(formatter().count(kMostMessages));
    acts()->setAllowed(u"retry"_s, reason.isEmpty() && selected > 0);
    if (reason.isEmpty() && selected == 0 && model()->rowCount() > 0)
        reason = tr("No message selected.");
    acts()->setReason(reason);
}

void MessagesPage::trigger(const QString& action)
{
    if (action == u"retry"_s)
        return retry(table()->selectedIds());
    auto* dialog = new RetryAllDialog(session(), this, MessageList::Waiting, filter());
    connect(dialog, &RetryAllDialog::confirmed, this, &MessagesPage::retry);
    dialog->open();
}

void MessagesPage::retry(const QStringList& ids)
{
    submit(messageAct(MessageAction::Retry, ids), [this](const ActState& state) {
        const ActMessage result = resultOf(MessageAction::Retry, state);
        showResult(result.kind, result.sentence, result.whatToDo);
        refreshNow();
    });
}

} // namespace tekil::ui::messages
