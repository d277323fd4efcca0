#include "ui/records/messages/message_dialogs.h"

#include "ui/records/actions/reason_dialog.h"
#include "ui/records/messages/message_actions.h"
#include "ui/toolkit/db/problem.h"
#include "ui/toolkit/widgets/text/format.h"

#include <QPlainTextEdit>
#include <QVBoxLayout>

namespace tekil::ui::messages {

RetryAllDialog::RetryAllDialog(Session* session, QWidget* over, MessageList list, const QString& filter)
    : FormDialog(over), m_count(new Label(tr("Counting messages…"), Face::Body))
{
    setHeading(list == MessageList::Parked ? tr("Retry parked messages") : tr("Retry waiting messages"),
               filter.isEmpty() ? tr("No filter") : filter);
    auto* effect = new Label(list == MessageList::Parked
                                 ? tr("Each message becomes due now and gets a new retry budget.")
                                 : tr("Each message becomes due now. Messages that are already due are not counted."),
                             Face::Second, QFont::Normal, Ink::Second);
    for (Label* label : {m_count, effect}) {
        label->setWordWrap(true);
        body()->addWidget(label);
    }
    actButton()->setText(tr("Retry"));
    actButton()->setEnabled(false);
    connect(actButton(), &Button::clicked, this, [this] {
        Q_EMIT confirmed(m_ids);
        accept();
    });
    session->ask(Lane::Inspector, {retryableQuery(list, filter, kMostMessages + 1)}, this,
                 [this](const Answer& answer) {
                     showMatches(answer);
                     grow();
                 });
}

void RetryAllDialog::showMatches(const Answer& answer)
{
    if (answer.error) {
        const Problem problem = problemOf(*answer.error);
        return m_count->setText(problem.what + u' ' + problem.whatToDo);
    }
    const Rows& rows = answer.rows.front();
    for (const Row& row : rows.mid(0, kMostMessages))
        m_ids << row.text(0);
    const QString count = formatter().count(m_ids.size());
    m_count->setText(
        rows.size() > kMostMessages
            ? tr("More than %1 messages match. This retries the first %1; repeat it for the rest.").arg(count)
            : tr("Matching messages: %1").arg(count));
    actButton()->setText(tr("Retry %1", "a number of messages").arg(count));
    actButton()->setEnabled(!m_ids.isEmpty());
}

DiscardDialog::DiscardDialog(QWidget* over, qsizetype messages)
    : FormDialog(over), m_reason(actions::linesField(3)), m_row(new FormRow(tr("Reason"), m_reason))
{
    const QString count = formatter().count(messages);
    setHeading(tr("Discard parked messages"), tr("Selected: %1").arg(count));
    auto* effect = new Label(tr("A discarded message is never delivered and cannot be restored. Later messages of its "
                                "payment or withdrawal are then sent. No money moves."),
                             Face::Body);
    effect->setWordWrap(true);
    body()->addWidget(effect);
    body()->addWidget(m_row);
    actButton()->setText(tr("Discard %1", "a number of messages").arg(count));
    connect(actButton(), &Button::clicked, this, &DiscardDialog::finish);
    m_reason->setFocus();
}

void DiscardDialog::finish()
{
    const QString reason = m_reason->toPlainText().trimmed();
    if (reason.isEmpty() || reason.size() > kLongestReason) {
        m_row->setNote(FieldNote::Kind::Wrong, tr("Enter a reason of at most %1 characters.").arg(kLongestReason));
        return m_reason->setFocus();
    }
    Q_EMIT confirmed(reason);
    accept();
}

} // namespace tekil::ui::messages
