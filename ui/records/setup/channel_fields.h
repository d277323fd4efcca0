// The part of the setup form that adds a notification channel.
#pragma once

#include "ui/shell/setup/setup_form.h"

namespace tekil::ui::setup {

// Shows the fields of the chosen kind of channel.
void showChannelFields(SetupForm& form);

// Moves the chat URL's path or the SMTP login out of `values` and returns it encrypted; empty if there is none.
// Nothing if a field is wrong, which is then marked.
std::optional<QByteArray> takeChannelSecret(SetupForm& form, QJsonObject& values, const std::string& publicKey);

} // namespace tekil::ui::setup
