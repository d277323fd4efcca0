// Language, theme and time zone of the whole application; kept in its settings.
#pragma once

#include "ui/toolkit/widgets/text/format.h"
#include "ui/toolkit/widgets/theme/theme.h"

#include <functional>
#include <optional>

namespace tekil::ui {

// What the settings say, else the desktop's language and theme. `language` overrides for this run and is not kept.
void applyAppearance(std::optional<Language> language = std::nullopt);

inline constexpr const char* kHiddenByLock = "hiddenByLock"; // a dialog's property

// An open form would read its amounts and days in the new notation, so it stops a change of language or zone.
bool hasOpenForm();
// Both tell every window, which then makes its pages again.
void setLanguage(Language language);
void toggleZone(); // UTC or the computer's
void toggleTheme();

// What `text` returns when tr() speaks each language. No window changes.
QStringList inEveryLanguage(const std::function<QString()>& text);

} // namespace tekil::ui
