// One at a time, the one whose end is not known first, then problems, then the oldest. A success expires.
#include "ui/shell/act_band.h"

#include "ui/toolkit/texts/act_words.h"

#include <algorithm>

namespace tekil::ui {

ActBand::ActBand(Session* session, QWidget* parent)
    : MessageBand(Kind::Unknown, parent), m_acts(&session->acts()), m_again(addButton({})), m_dismiss(addButton({}))
{
    connect(m_acts, &Acts::changed, this, &ActBand::showNext);
    connect(m_again, &Button::clicked, this, [this] { m_acts->sendAgain(m_shown); });
    connect(m_dismiss, &Button::clicked, this, [this] { m_acts->dismiss(m_shown); });
    showNext();
}

void ActBand::showNext()
{
    const QVector<ActState> all = m_acts->unsettled();
    setVisible(!all.isEmpty());
    if (all.isEmpty())
        return expiry()->stop();
    const auto rank = [](const ActState& one) { return !one.isOver() ? 0 : isSuccess(messageOf(one).kind) ? 2 : 1; };
    const ActState& shown = *std::ranges::min_element(all, {}, rank);
    if (rank(shown) < 2)
        expiry()->stop();
    else if (shown.id != m_shown || !expiry()->isActive())
        expiry()->start();
    m_shown = shown.id;
    const ActMessage message = messageOf(shown);
    setKind(message.kind);
    setText(message.sentence, message.whatToDo);
    m_again->setText(tr("Resend"));
    m_again->setVisible(shown.maySendAgain());
    m_dismiss->setText(tr("Dismiss"));
    m_dismiss->setVisible(shown.isOver());
}

} // namespace tekil::ui
