// The colours of available and reserved money, which are the same on a record and on its account.
#pragma once

#include "ui/widgets/theme/theme.h"

namespace tekil::ui {

inline QColor availableColor()
{
    return currentTheme() == Theme::Light ? QColor(0x55, 0x48, 0xB8) : QColor(0xA8, 0x9F, 0xF0);
}

inline QColor reservedColor()
{
    return currentTheme() == Theme::Light ? QColor(0xD9, 0x9A, 0x3D) : QColor(0xE0, 0xA8, 0x55);
}

} // namespace tekil::ui
