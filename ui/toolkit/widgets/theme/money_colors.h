// The colours of available and reserved money, which are the first two of the charts' series colours.
#pragma once

#include "ui/toolkit/widgets/theme/theme.h"

namespace tekil::ui {

inline QColor availableColor()
{
    return currentTheme() == Theme::Light ? QColor(0x54, 0x48, 0xC0) : QColor(0x9C, 0x9C, 0xFC);
}

inline QColor reservedColor()
{
    return currentTheme() == Theme::Light ? QColor(0xCC, 0x78, 0x30) : QColor(0xD8, 0x90, 0x0C);
}

} // namespace tekil::ui
