// Pictures of a window for eyes to judge, into build/<preset>/screens: light and dark, at 100 and 200 %.
#pragma once

#include <QString>
#include <QWidget>

namespace tekil::test {

// "overview-unknown" gives overview-unknown-light-100.png and three more, if TEKIL_SCREENS is set.
void shootScreens(QWidget& window, const QString& name);

} // namespace tekil::test
