// Retrying and discarding messages: the action to submit, and the text for its result.
#pragma once

#include "ui/toolkit/texts/act_words.h"

namespace tekil::ui::messages {

enum class MessageAction : std::uint8_t { Retry, Discard };

// The limits of console.work_on_messages.
inline constexpr int kMostMessages = 5'000;
inline constexpr int kLongestReason = 500;

Act messageAct(MessageAction action, const QStringList& ids, const QString& reason = {});
ActMessage resultOf(MessageAction action, const ActState& state);

} // namespace tekil::ui::messages
